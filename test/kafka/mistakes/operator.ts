/** Edits the files of a cluster under load, and restarts it. Every method throws at an outcome that is not allowed. */
import assert from 'node:assert/strict';
import { idsOf, nodesAt, type RestartJob } from '../../../src/metadata/restart-job.ts';
import type { LoadProcess, Responses } from '../real/load/load-process.ts';
import { FILE_NAMES } from '../real/production/manual-files.ts';
import type { ProductionNodes } from '../real/production/production-nodes.ts';
import { checkAccess } from './check-access.ts';
import { changedText, type LineChange } from './line-change.ts';

const REFUSED = 10;
const MAX_DRY_RUNS = 3;

export interface RestartEnd {
  readonly kind: 'complete' | 'ended' | 'refused';
  /** Empty if it is complete. */
  readonly why: string;
}

export class Operator {
  readonly #nodes: ProductionNodes;
  readonly #load: LoadProcess;

  constructor(nodes: ProductionNodes, load: LoadProcess) {
    this.#nodes = nodes;
    this.#load = load;
  }

  /** Gives all nodes the files of the manual with these changes, and no others. */
  write(changes: readonly LineChange[]): void {
    for (const name of FILE_NAMES)
      this.#nodes.edit(name, (_, id) => this.#nodes.localized(id, changedText(name, changes)));
  }

  /** Returns why the restart is refused; null: it is not. */
  async dryRun(): Promise<string | null> {
    // One node's refusal is enough, and costs a third of the CPU time.
    return (await this.#dryRun('--id 1')) ?? this.#dryRun('');
  }

  async #dryRun(options: string, attempt = 1): Promise<string | null> {
    const before = this.#starts();
    const { code, stdout, stderr } = await this.#nodes.quorate(`cluster restart --dry-run --json ${options}`);
    assert.deepEqual(this.#starts(), before, 'a node has restarted in a dry run');
    if (code === 0) return null;
    assert.equal(code, REFUSED, `the dry run has failed: ${stderr}`);
    const [problem]: readonly string[] = JSON.parse(stdout).problems;
    if (problem !== undefined) return problem;
    // It only waits for the cluster, which says nothing about the files.
    assert.ok(attempt < MAX_DRY_RUNS, `the dry run waits for a healthy cluster: ${stdout}`);
    await this.#nodes.untilHealthy();
    return this.#dryRun(options, attempt + 1);
  }

  /** If the job ends at the first node, it repairs that node. */
  async restart(): Promise<RestartEnd> {
    const before = this.#starts();
    const { code, stdout, stderr } = await this.#nodes.quorate('cluster restart --yes');
    if (code === REFUSED && !/^Restart \d+ /m.test(stdout)) {
      assert.deepEqual(this.#starts(), before, 'a node has restarted without a job');
      return { kind: 'refused', why: stdout };
    }
    const job: RestartJob = JSON.parse(await this.#succeed('cluster restart --status --json'));
    const after = this.#starts();
    const restarted = this.#nodes.ids.filter((_, index) => after[index] !== before[index]);
    const output = `${job.state}, with new brokers on [${restarted}]:\n${stdout}${stderr}`;
    if (code === 0) assert.ok(job.state === 'COMPLETED' && restarted.length === after.length, output);
    else {
      assert.ok(job.state === 'FAILED' && nodesAt(job, 'DONE').length === 0 && restarted.length <= 1, output);
      await this.#repair(job);
    }
    await this.verify();
    return { kind: code === 0 ? 'complete' : 'ended', why: job.problem };
  }

  /** Returns to the files of the manual, which a restart may refuse: to undo a change can be a mistake too. */
  async resetByHand(): Promise<void> {
    this.write([]);
    for (const id of this.#nodes.ids) {
      await this.#nodes.stop(id, 'SIGTERM');
      this.#nodes.startByQuorate(id);
      await this.#nodes.untilHealthy();
    }
  }

  /** Checks what clients and operators see. Returns the totals of the load. */
  async verify(): Promise<Responses['audit']> {
    await this.#nodes.untilHealthy();
    const totals = await this.#load.execute('audit');
    const { lost, failed, failedNewClients } = totals;
    assert.equal(lost + failed + failedNewClients, 0, `${JSON.stringify(totals)}\n${this.#load.errors}`);
    await checkAccess(this.#nodes);
    return totals;
  }

  async #repair(job: RestartJob): Promise<void> {
    await this.#succeed('cluster health', [0, REFUSED]);
    // The controller says this only to a caller who may cancel.
    const { stderr } = await this.#nodes.quorate('cluster restart --cancel');
    assert.match(stderr, /no rolling restart runs/);
    this.write([]);
    await this.#succeed(`cluster restart --yes --id ${idsOf(nodesAt(job, 'CURRENT'))}`);
  }

  /** How often each node has started its broker. */
  #starts(): readonly number[] {
    return this.#nodes.ids.map((id) => this.#nodes.log(id).split('kafka-broker-started').length - 1);
  }

  async #succeed(args: string, codes: readonly (number | null)[] = [0]): Promise<string> {
    const { code, stdout, stderr } = await this.#nodes.quorate(args);
    assert.ok(codes.includes(code), `quorate ${args} ended with ${code}:\n${stdout}${stderr}`);
    return stdout;
  }
}
