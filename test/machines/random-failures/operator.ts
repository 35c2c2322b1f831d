/** Runs `quorate` on the clients' machine, as an operator would. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assertNever } from '../../../src/base/assert.ts';
import { EXIT_CODES } from '../../../src/cli/exit-codes.ts';
import { NEWEST_QUORATE_VERSION } from '../../../src/metadata/features.ts';
import type { BrokerDescription, MoveJobDescription } from '../../../src/schema/commands/commands.ts';
import { type Outcome, run } from '../../e2e/program.ts';
import { addressOf, NODE_IDS } from '../addresses.ts';
import type { Machines } from '../machines.ts';
import { LISTENER_PORTS } from '../node-properties.ts';
import type { NodesByRole } from './faults.ts';
import type { Operation } from './schedule.ts';

const CONTROLLERS = NODE_IDS.map((node) => `${addressOf(node)}:${LISTENER_PORTS.CONTROLLER}`).join();
/** Without a measurement, the job starts while the faults of its episode last. */
const AS_JOB = '--throttle 1MiB --measure 0 --no-follow --yes';

/** An entry of `brokers list`. */
export type ListedBroker = Omit<BrokerDescription, 'brokerId' | 'brokerEpoch'> & { readonly id: number };

export class Operator {
  readonly #machines: Machines;
  readonly #report: (line: string) => void;
  #pairsFactor = 2;
  #plans = 0;

  constructor(machines: Machines, report: (line: string) => void) {
    this.#machines = machines;
    this.#report = report;
  }

  /** The first job or demotion would raise the level itself, and fail if a controller is down just then. */
  async raiseVersion(): Promise<void> {
    await this.#tryChange(`features upgrade --feature quorate.version=${NEWEST_QUORATE_VERSION}`);
  }

  /** Returns whether the command succeeded. Among failures, the cluster may well reject it or not respond. */
  async tryOperation({ kind, role }: Operation, nodes: NodesByRole): Promise<boolean> {
    switch (kind) {
      case 'demote':
        return this.#tryChange(`brokers demote ${nodes[role]} --wait 0 --yes`);
      case 'replication-factor':
        this.#pairsFactor = this.#pairsFactor === 2 ? 3 : 2;
        return this.#tryChange(`topics alter --topic pairs --replication-factor ${this.#pairsFactor} ${AS_JOB}`);
      case 'reassign':
        return this.#tryChange(`partitions reassign execute --reassignment-json-file ${this.#plan(nodes[role])} --yes`);
      case 'rebalance':
        return this.#tryChange(`partitions rebalance ${AS_JOB}`);
      case 'transfer-leader':
        return this.#tryChange('quorum transfer-leader');
      default:
        return assertNever(kind);
    }
  }

  /** Promotes the brokers that `isChosen` picks, if the controllers respond. */
  async promote(isChosen: (broker: ListedBroker) => boolean): Promise<void> {
    const ids = (await this.#list<ListedBroker>('brokers list'))?.filter(isChosen).map(({ id }) => id) ?? [];
    if (ids.length > 0) await this.#tryChange(`brokers promote ${ids.join(' ')} --wait 0`);
  }

  /** Why the cluster is not at rest; null: it is healthy, no broker is sick or demoted, and no job runs. */
  async problem(): Promise<string | null> {
    const health = await this.#run('cluster health');
    if (health.code !== EXIT_CODES.ok) return `${health.stdout}${health.stderr}`.trim();
    const [brokers, jobs] = [
      await this.#list<ListedBroker>('brokers list'),
      await this.#list<MoveJobDescription>('jobs list'),
    ];
    if (brokers === null || jobs === null) return 'the controllers do not respond';
    const marked = brokers.find(({ sickness, demotion }) => sickness !== undefined || demotion !== undefined);
    if (marked !== undefined) return `a broker is sick or demoted: ${JSON.stringify(marked)}`;
    const running = jobs.find(({ state }) => state === 'RUNNING');
    return running === undefined ? null : `a job still runs: ${JSON.stringify(running)}`;
  }

  /** Puts `single` and the leaders of `pairs` on one node, which also gives a later rebalance some work. */
  #plan(node: number): string {
    const replicas = [node, ...NODE_IDS.filter((other) => other !== node)].slice(0, this.#pairsFactor);
    const pairs = [0, 1, 2].map((partition) => ({ topic: 'pairs', partition, replicas }));
    const file = join(this.#machines.dir, `plan-${++this.#plans}.json`);
    writeFileSync(
      file,
      JSON.stringify({ partitions: [...pairs, { topic: 'single', partition: 0, replicas: [node] }] }),
    );
    return file;
  }

  async #tryChange(line: string): Promise<boolean> {
    const { code, stdout, stderr } = await this.#run(line);
    const result = code === EXIT_CODES.ok ? stdout.trim().split('\n').at(-1) : `exit code ${code}: ${stderr.trim()}`;
    this.#report(`quorate ${line}: ${result}`);
    return code === EXIT_CODES.ok;
  }

  /** null: the controllers do not respond. */
  async #list<T>(line: string): Promise<readonly T[] | null> {
    const { code, stdout } = await this.#run(`${line} --json`);
    return code === EXIT_CODES.ok ? JSON.parse(stdout) : null;
  }

  #run(line: string): Promise<Outcome> {
    const args = [...line.split(' '), '--bootstrap-controller', CONTROLLERS, '--timeout', '10'];
    return run(args, { wrapper: this.#machines.wrapper('clients') });
  }
}
