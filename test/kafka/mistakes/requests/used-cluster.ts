/** The cluster of docs/production.md with an application's topics, messages and offsets, and what its clients see. */
import { setTimeout } from 'node:timers/promises';
import type { AuditEntry } from '../../../../src/schema/audit.ts';
import type { ClientProcess } from '../../real/load/client-process.ts';
import type { ProductionNodes } from '../../real/production/production-nodes.ts';
import { clientFile, startJava, Tools } from './tools.ts';
import { TOPIC_NAMES, TOPICS } from './topics.ts';

type Observer = ClientProcess<
  Record<'useTransactions' | 'fill' | 'settle' | 'problems' | 'metadata', readonly string[]>
>;

/** Brokers act on a retention at once, and not within five minutes. */
const QUICK_BROKER = [
  'log.retention.check.interval.ms=200',
  'log.initial.task.delay.ms=0',
  'log.cleaner.backoff.ms=1000',
  'transaction.state.log.num.partitions=3',
];
/** A broker with a test's small heap cannot hold as many partitions as the unit's limit allows. */
const OPEN_FILES = 1024;
const RECOVERY_TIMEOUT_MS = 45_000;
const DEFAULTS = 'quorate configs alter --broker-defaults --yes';

export class UsedCluster {
  readonly tools: Tools;
  readonly #observer: Observer;
  /** The metadata before any mistake. */
  #expected: readonly string[] = [];

  /** Starts the nodes and the clients. Call {@link prepare} next. */
  static async start(nodes: ProductionNodes, isProtected: boolean): Promise<UsedCluster> {
    nodes.edit('server.properties', (text) => `${text}${QUICK_BROKER.join('\n')}\n`);
    if (!isProtected)
      nodes.edit('server.properties', (text) => text.replace(/^quorate.policies.protectedTopics=.*/m, ''));
    nodes.openFiles = OPEN_FILES;
    await nodes.startAll();
    const files = (['app', 'operator', 'admin'] as const).map((login) => clientFile(nodes, login));
    return new UsedCluster(await Tools.start(nodes), await startJava(nodes, 'Observer', files));
  }

  private constructor(tools: Tools, observer: Observer) {
    this.tools = tools;
    this.#observer = observer;
  }

  async prepare(isProtected: boolean): Promise<void> {
    await this.#succeed(
      'quorate users add operator --mechanism SCRAM-SHA-512 --password-file FILE',
      'password-of-operator',
    );
    await this.#succeed(
      'quorate acls add --allow-principal User:operator --operation All --cluster --topic * --group *',
    );
    for (const name of TOPIC_NAMES)
      await this.#succeed(
        `quorate acls add --allow-principal User:app --producer --consumer --topic ${name} --group app`,
      );
    if (isProtected) await this.#succeed(`${DEFAULTS} --add-config quorate.protected.topics=[${TOPIC_NAMES}]`);
    await this.#untilNone('transactions', () => this.#observer.execute('useTransactions'));
    await this.refill();
    await this.#untilNone('the limit of open files', async () => {
      const { output } = await this.tools.send(
        `quorate topics create --topic events --partitions ${OPEN_FILES} --dry-run`,
      );
      return output.includes('open files') ? [] : [output];
    });
    this.#expected = await this.#observer.execute('metadata');
  }

  /** Replaces the application's topics by new ones with messages. */
  async refill(): Promise<void> {
    await this.withoutProtection(() =>
      this.#succeed(`quorate topics delete --topic ${TOPIC_NAMES.join('|')} --if-exists --yes`),
    );
    for (const { name, partitions, configs } of TOPICS)
      await this.#succeed(
        `quorate topics create --topic ${name} --partitions ${partitions} --config ${configs.join(' --config ')}`,
      );
    const topics = TOPICS.map(
      ({ name, partitions, ageDays, configs }) =>
        `${name}:${partitions}:${ageDays}:${configs.includes('cleanup.policy=compact')}`,
    );
    await this.#untilNone('the brokers', () => this.#observer.execute('settle'));
    await this.#untilNone('new messages', () => this.#observer.execute('fill', ...topics));
    await this.#untilNone('the clients', () => this.#observer.execute('problems'));
  }

  /** The way out that the refusals name. */
  async withoutProtection<T>(action: () => Promise<T>): Promise<T> {
    await this.#succeed(`${DEFAULTS} --add-config quorate.unprotected.topics=*`);
    const result = await action();
    await this.#succeed(`${DEFAULTS} --delete-config quorate.unprotected.topics`);
    return result;
  }

  /** What is wrong for clients, after the brokers have acted on all changes. */
  async problems(): Promise<readonly string[]> {
    const unsettled = await this.#observer.execute('settle');
    return [...(await this.#observer.execute('problems')), ...unsettled];
  }

  /** What stays wrong for clients, or different in the metadata, although the cluster has had time to recover. */
  lastingProblems(): Promise<readonly string[]> {
    return lasting(async () => {
      const problems = await this.#observer.execute('problems');
      return problems.length > 0 ? problems : this.#differences();
    });
  }

  /** What has changed in the metadata for good. */
  lastingDifferences(): Promise<readonly string[]> {
    return lasting(() => this.#differences());
  }

  /** The entries of `quorate audit`, except for the observer's own topic. */
  async auditSince(wallMs: number): Promise<readonly AuditEntry[]> {
    const json = await this.#succeed(`quorate audit --since ${new Date(wallMs).toISOString()} --json`);
    const { entries }: { entries: readonly AuditEntry[] } = JSON.parse(json.slice(json.indexOf('{')));
    return entries.filter(({ resource }) => resource !== 'topic clock');
  }

  stop(): void {
    this.tools.stop();
    this.#observer.stop();
  }

  async #differences(): Promise<readonly string[]> {
    const now = await this.#observer.execute('metadata');
    const added = now.filter((line) => !this.#expected.includes(line)).map((line) => `now: ${line}`);
    return [...added, ...this.#expected.filter((line) => !now.includes(line)).map((line) => `no longer: ${line}`)];
  }

  async #untilNone(what: string, find: () => Promise<readonly string[]>): Promise<void> {
    const problems = await lasting(find, 2 * RECOVERY_TIMEOUT_MS);
    if (problems.length > 0) throw new Error(`waited without success for ${what}: ${problems.join('; ')}`);
  }

  async #succeed(line: string, file?: string): Promise<string> {
    const { code, output } = await this.tools.send(line, file);
    if (code !== 0) throw new Error(`"${line}" ended with ${code}: ${output}`);
    return output;
  }
}

export function isLoss(problem: string): boolean {
  return problem.startsWith('lost');
}

/** Looks again until there is no problem, something is lost, or the time is up. */
async function lasting(
  find: () => Promise<readonly string[]>,
  timeoutMs = RECOVERY_TIMEOUT_MS,
): Promise<readonly string[]> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const problems = await find();
    if (problems.length === 0 || problems.some(isLoss) || performance.now() > deadline) return problems;
    await setTimeout(100);
  }
}
