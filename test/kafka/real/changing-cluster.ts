/** Combined nodes that are started, added and removed as the manual says. It prints each command and its output. */
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { succeeded } from '../../../src/base/error.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import type { PartitionDescription } from '../../../src/schema/commands/commands.ts';
import { quorate } from '../../e2e/cluster.ts';
import { type Outcome, Program } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { CombinedNodes } from './combined-nodes.ts';

const CLUSTER_ID = 'vPeOCWypqUOSepEvx0cbog';
const FIRST_IDS = [1, 2, 3];
const MAX_NODES = 4;
const VOTERS = 'controller.quorum.voters';

export interface NamedPartition extends PartitionDescription {
  /** Such as `orders-0`. */
  readonly name: string;
  readonly topic: string;
}

export class ChangingCluster {
  readonly nodes: CombinedNodes;
  readonly admin: AdminClient;
  readonly #commands: Program[] = [];
  #ids: readonly number[] = FIRST_IDS;

  /** Writes the files. `lines` go into each. */
  static async create(lines: readonly string[] = []): Promise<ChangingCluster> {
    return new ChangingCluster(await CombinedNodes.create(() => lines, MAX_NODES));
  }

  private constructor(nodes: CombinedNodes) {
    this.nodes = nodes;
    this.admin = AdminClient.connect({ bootstrap: FIRST_IDS.map((id) => nodes.controller(id)) });
    for (const id of nodes.ids) this.configure(id, 'controller.quorum.bootstrap.servers', null);
    this.#list(FIRST_IDS);
  }

  get ids(): readonly number[] {
    return this.#ids;
  }

  get brokers(): string[] {
    return this.nodes.brokers.filter((_, at) => this.#ids.includes(at + 1));
  }

  async format(): Promise<void> {
    await Promise.all(this.#ids.map((id) => this.#format(id)));
  }

  async start(): Promise<void> {
    for (const id of this.#ids) this.nodes.startByQuorate(id);
    await this.#untilActive();
  }

  /** The first three steps of "Add a node", and the last. */
  async add(id: number): Promise<void> {
    this.#list([...this.#ids, id]);
    await this.#format(id, '--no-initial-controllers');
    this.nodes.startByQuorate(id);
    await this.#untilActive();
    await this.succeed(`quorum add-controller --controller-id ${id}`);
  }

  /** Takes the node's address out of the files of the others. */
  forget(id: number): void {
    this.#list(this.#ids.filter((other) => other !== id));
  }

  /** Changes a line of a node's file. `value` null: removes it. */
  configure(id: number, key: string, value: string | null): void {
    const lines = readFileSync(this.nodes.file(id), 'utf8').split('\n');
    const kept = lines.filter((line) => line !== '' && !line.startsWith(`${key}=`));
    writeFileSync(this.nodes.file(id), `${[...kept, ...(value === null ? [] : [`${key}=${value}`])].join('\n')}\n`);
  }

  /** Starts a command with the file of the newest node. */
  launch(line: string): Program {
    const command = Program.quorate([...line.split(' '), '-c', this.nodes.file(Math.max(...this.#ids))]);
    this.#commands.push(command);
    const startMs = performance.now();
    void command.ended.then(({ code, signal }) => {
      const seconds = ((performance.now() - startMs) / 1_000).toFixed(1);
      console.log(`$ quorate ${line}\n${command.stderr}${command.stdout}(${code ?? signal} after ${seconds} s)`);
    });
    return command;
  }

  async run(line: string): Promise<Outcome> {
    const command = this.launch(line);
    const { code } = await command.ended;
    return { code, stdout: command.stdout, stderr: command.stderr };
  }

  /** Returns the output, and throws if the command fails. */
  async succeed(line: string): Promise<string> {
    const { code, stdout, stderr } = await this.run(line);
    if (code !== 0) throw new Error(`quorate ${line} ended with ${code}:\n${stderr}${stdout}`);
    return stdout;
  }

  /** Those of all topics. */
  async partitions(): Promise<readonly NamedPartition[]> {
    const names = (await this.admin.listTopics()).topics.map(({ name }) => ({ name }));
    const { topics } = await this.admin.describeTopics(names);
    return topics
      .map(succeeded)
      .flatMap(({ name: topic, partitions }) =>
        partitions.map((partition) => ({ ...partition, topic, name: `${topic}-${partition.partition}` })),
      );
  }

  logDir(id: number): string {
    return join(dirname(this.nodes.file(id)), `node-${id}`, 'kraft-combined-logs');
  }

  /** The size of a replica on a node's disk; null: it is not there. */
  logBytes(id: number, partition: string): number | null {
    const dir = join(this.logDir(id), partition);
    try {
      const segments = readdirSync(dir).filter((file) => file.endsWith('.log'));
      return segments.reduce((sum, file) => sum + statSync(join(dir, file)).size, 0);
    } catch (thrown) {
      if ((thrown as NodeJS.ErrnoException).code === 'ENOENT') return null;
      throw thrown;
    }
  }

  async destroy(): Promise<void> {
    await Promise.all(this.#commands.map((command) => command.stop('SIGKILL')));
    await this.admin.close();
    await this.nodes.destroy();
  }

  #list(ids: readonly number[]): void {
    this.#ids = ids;
    for (const id of ids)
      this.configure(id, VOTERS, ids.map((voter) => `${voter}@${this.nodes.controller(voter)}`).join());
  }

  #format(id: number, ...flags: readonly string[]): Promise<string> {
    return quorate('storage', 'format', '-t', CLUSTER_ID, '-c', this.nodes.file(id), ...flags);
  }

  async #untilActive(): Promise<void> {
    const areActive = async (): Promise<boolean> => {
      const { brokers } = await this.admin.execute({ kind: 'DescribeBrokers', brokerIds: this.#ids });
      return brokers.map(succeeded).every(({ fenced }) => !fenced);
    };
    await until(areActive, `brokers ${this.#ids.join(', ')}`, 120_000);
  }
}
