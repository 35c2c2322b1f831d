/** Keeps the nodes running that should run, and waits until the cluster has come to rest after an event. */
import { isDeepStrictEqual } from 'node:util';
import { pause } from '../../e2e/until.ts';
import { Client, type Partition, type View } from './client.ts';
import { canServe } from './history.ts';
import type { Message } from './ledger.ts';
import type { Nodes } from './nodes.ts';

const POLL_MS = 100;
/** Long enough for a busy machine. */
export const REST_TIMEOUT_MS = 60_000;
/** A cluster that has not come to rest once will hardly do so at the next step. */
const SHORT_TIMEOUT_MS = 10_000;

/** No ledger knows this message. */
const FILLER: Message = { id: 'filler', key: 'filler', isTombstone: false };

export class Cluster {
  readonly nodes: Nodes;
  readonly client: Client = new Client();
  /**
   * Topics in which a follower is in sync, but has missed that the start of the log has moved. That happens to Kafka's
   * brokers by chance when a follower returns and has nothing to fetch. Deleted messages are back once it leads.
   */
  readonly staleStarts = new Set<string>();
  readonly #note: (text: string) => void;
  /** The nodes that should run. */
  readonly #wanted = new Set<number>();
  /** Those that have ended by themselves since the cluster was last at rest. */
  readonly #restarted = new Set<number>();
  #absent: readonly number[] = [];
  #view: View = { brokers: [], partitions: new Map() };
  #isAtRest = true;

  constructor(nodes: Nodes, note: (text: string) => void) {
    this.nodes = nodes;
    this.#note = note;
  }

  get running(): readonly number[] {
    return [...this.#wanted].filter((id) => !this.#absent.includes(id)).sort((a, b) => a - b);
  }

  get canServe(): boolean {
    return canServe(this.nodes.layout, this.running);
  }

  /** The partitions, as the brokers saw them last. */
  get partitions(): ReadonlyMap<string, Partition> {
    return this.#view.partitions;
  }

  /** The running brokers that have served clients when the cluster was last looked at. */
  get serving(): readonly number[] {
    return this.#view.brokers.filter((id) => this.running.includes(id));
  }

  /** The port for requests that any broker can take; null: there is no broker or no quorum. */
  get adminPort(): number | null {
    const [broker] = this.serving;
    return broker === undefined || !this.canServe ? null : this.nodes.brokerPort(broker);
  }

  /** The topics that each serving broker leads, by the broker's port. */
  byLeader(topics: readonly string[]): ReadonlyMap<number, readonly string[]> {
    const led = this.serving.map((id) => ({ id, own: topics.filter((t) => this.partitions.get(t)?.leader === id) }));
    return new Map(led.filter(({ own }) => own.length > 0).map(({ id, own }) => [this.nodes.brokerPort(id), own]));
  }

  start(ids: readonly number[]): void {
    for (const id of ids) {
      if (!this.nodes.isRunning(id)) this.nodes.start(id);
      this.#wanted.add(id);
      this.#restarted.delete(id);
    }
  }

  async kill(ids: readonly number[]): Promise<void> {
    this.#forget(ids);
    await Promise.all(ids.map((id) => this.nodes.kill(id)));
  }

  async stop(ids: readonly number[]): Promise<void> {
    this.#forget(ids);
    const wasInTime = await Promise.all(ids.map((id) => this.nodes.stop(id)));
    const late = ids.filter((_, index) => !wasInTime[index]);
    if (late.length > 0) this.#note(`nodes ${late} did not stop in time, and were killed`);
  }

  /** During the action, these nodes get no requests and are not started again. */
  async without(ids: readonly number[], action: () => Promise<void>): Promise<void> {
    this.#absent = ids;
    await action();
    this.#absent = [];
  }

  /**
   * Waits until the running nodes have caught up and the others are fenced. It also elects the preferred leaders, so
   * that the next event meets the same leaders on both engines. `isDone`: a further condition.
   */
  async settle(isDone: (view: View) => boolean = () => true, timeoutMs?: number): Promise<void> {
    let problem: string | null = null;
    const isAtRest = async (): Promise<boolean> => {
      this.#restartEndedNodes();
      problem = this.canServe ? await this.#problem(isDone) : null;
      return problem === null;
    };
    this.#isAtRest = await eventually(isAtRest, timeoutMs ?? (this.#isAtRest ? REST_TIMEOUT_MS : SHORT_TIMEOUT_MS));
    if (this.#isAtRest) this.#restarted.clear();
    else this.#note(`the cluster did not come to rest: ${problem}`);
  }

  /** Learns the current leaders, without waiting. */
  async look(): Promise<void> {
    await this.#problem(() => true);
  }

  /** Why the cluster is not at rest; null: it is. */
  async #problem(isDone: (view: View) => boolean): Promise<string | null> {
    const brokers = this.running.filter((id) => this.nodes.layout.brokers.includes(id));
    const views = await Promise.all(brokers.map((id) => this.client.view(this.nodes.brokerPort(id))));
    const view = views.find((each) => each !== null) ?? null;
    if (view === null) return 'no broker responds';
    this.#view = view;
    if (views.includes(null)) return `broker ${brokers[views.indexOf(null)]} does not respond`;
    if (!isDeepStrictEqual(view.brokers, brokers)) return `brokers ${brokers} run, but ${view.brokers} are listed`;
    if (views.some((other) => !isDeepStrictEqual(other, view))) return 'the brokers have different metadata';
    const logProblem = await this.#logProblem(view);
    if (logProblem !== null) return logProblem;
    const port = this.nodes.brokerPort(brokers[0] ?? 0);
    const partitions = [...view.partitions];
    const lagging = partitions.filter(([, partition]) => isCatchingUp(partition, brokers));
    if (lagging.length > 0) return `${lagging.map(([name]) => name)} lack a leader or a replica in sync`;
    const misled = partitions.filter(([, { leader, replicas, isr }]) => {
      const [preferred = -1] = replicas;
      return leader >= 0 && leader !== preferred && isr.includes(preferred);
    });
    if (misled.length > 0) {
      const names = misled.map(([name]) => name);
      const isHandled = await this.client.elect(port, 'preferred', names);
      return isHandled ? `${names} lack their preferred leaders` : 'no controller is active';
    }
    return isDone(view) ? this.#quorumProblem(port) : 'the brokers do not show the last change';
  }

  /** Also sends a message to each topic with a stale start, because the follower learns the start with it. */
  async #logProblem({ brokers, partitions }: View): Promise<string | null> {
    const names = [...partitions.keys()];
    const starts = await Promise.all(brokers.map((id) => this.client.logStarts(this.nodes.brokerPort(id), names)));
    let problem: string | null = null;
    for (const [topic, { leader, replicas, isr }] of partitions) {
      if (!brokers.includes(leader)) continue;
      const startAt = (id: number): bigint | undefined => starts[brokers.indexOf(id)]?.get(topic);
      const start = startAt(leader) ?? 0n;
      if (isr.some((id) => startAt(id) === undefined)) problem = `a replica of ${topic} has not opened its log`;
      else if (isr.some((id) => (startAt(id) ?? start) < start)) {
        problem = `a follower of ${topic} has missed a deletion`;
        this.staleStarts.add(topic);
        await this.client.produce(this.nodes.brokerPort(leader), [{ topic, timestampMs: 1, messages: [FILLER] }], 1);
      } else if (replicas.every((id) => startAt(id) === start)) this.staleStarts.delete(topic);
    }
    return problem;
  }

  async #quorumProblem(port: number): Promise<string | null> {
    const quorum = await this.client.quorum(port);
    if (quorum === null || quorum.highWatermark < 0) return 'no controller is active';
    const upToDate = quorum.currentVoters.filter(({ logEndOffset }) => logEndOffset >= quorum.highWatermark);
    const controllers = this.running.filter((id) => this.nodes.layout.controllers.includes(id));
    const behind = controllers.filter((id) => !upToDate.some(({ replicaId }) => replicaId === id));
    return behind.length === 0 ? null : `controllers ${behind} are no voters that have caught up`;
  }

  /** Does what a service manager does, but gives up on a node that ends again. */
  #restartEndedNodes(): void {
    for (const id of this.running.filter((each) => !this.nodes.isRunning(each))) {
      this.#forget([id]);
      if (this.#restarted.has(id)) this.#note(`node ${id} does not start`);
      else {
        this.#note(`node ${id} has ended by itself`);
        this.start([id]);
        this.#restarted.add(id);
      }
    }
  }

  #forget(ids: readonly number[]): void {
    for (const id of ids) this.#wanted.delete(id);
    this.#view = { ...this.#view, brokers: this.#view.brokers.filter((id) => !ids.includes(id)) };
  }
}

/** A partition may stay without a leader while one of its replicas is down, or its disk is. */
function isCatchingUp({ leader, replicas, isr, offline }: Partition, brokers: readonly number[]): boolean {
  const running = replicas.filter((id) => brokers.includes(id) && !offline.includes(id)).sort();
  return leader < 0 ? running.length === replicas.length : !isDeepStrictEqual(isr, running);
}

/** Returns whether the condition came true in time. Here a timeout is an observation, and not an error. */
export async function eventually(condition: () => boolean | Promise<boolean>, timeoutMs: number): Promise<boolean> {
  const deadline = performance.now() + timeoutMs;
  while (!(await condition())) {
    if (performance.now() > deadline) return false;
    await pause(POLL_MS);
  }
  return true;
}
