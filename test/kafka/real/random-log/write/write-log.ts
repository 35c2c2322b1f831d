/** Lets Kafka's controllers write a log: sends them random requests in rounds, and restarts them now and then. */

import { ZERO_UUID } from '../../../../../src/base/uuid.ts';
import { MAX_REPLICAS } from '../../../../../src/metadata/partitions/isr-mask.ts';
import { TIMEOUT_MS } from '../../../../e2e/until.ts';
import { type RunPlan, type RunReport, VOTER_IDS } from '../run-plan.ts';
import { BROKER_REQUESTS } from './broker-requests.ts';
import { ClusterView } from './cluster-view.ts';
import { CONFIG_REQUESTS, OWN_QUOTAS } from './config-requests.ts';
import { Controllers } from './controllers.ts';
import { missingRecords, Outcomes } from './coverage.ts';
import { Dice } from './dice.ts';
import { CONNECTIONS, LeaderClient, unlessDisconnected } from './leader-client.ts';
import { type RequestKind, type Scene, TIMEOUT } from './request-kind.ts';
import { ScriptedBroker } from './scripted-broker.ts';
import { SECURITY_REQUESTS } from './security-requests.ts';
import { TOPIC_REQUESTS } from './topic-requests.ts';

const REQUESTS = { ...BROKER_REQUESTS, ...TOPIC_REQUESTS, ...CONFIG_REQUESTS, ...SECURITY_REQUESTS };
/** Two of them have the id of a controller, as combined nodes do. */
const BROKER_IDS = [0, 1, 2, 4, 5, 1001, 2 ** 31 - 1];
const REQUESTS_PER_RESTART = 5_000;
/** Enough for every voter to take a snapshot. */
const LAST_REQUESTS = 600;
/** Timing decides what succeeds. So a run goes on for at most this many requests until it has covered everything. */
const EXTRA_REQUESTS = 10_000;
const WIDE_TOPIC = 'wide';

/** Leaves the files of the stopped voters in the directory of the plan. */
export async function writeLog(plan: RunPlan): Promise<RunReport> {
  const controllers = await Controllers.format(plan);
  try {
    for (const id of VOTER_IDS) controllers.start(id);
    return await new Run(plan, controllers, await LeaderClient.find(controllers)).run();
  } finally {
    await controllers.killAll();
  }
}

class Run implements Scene {
  readonly plan: RunPlan;
  readonly dice: Dice;
  readonly view = new ClusterView();
  readonly brokers = BROKER_IDS.map((id) => new ScriptedBroker(id));
  readonly tokens: Scene['tokens'] = [];
  kafka: LeaderClient;
  readonly #controllers: Controllers;
  readonly #outcomes = new Outcomes();
  readonly #kinds: readonly (readonly [string, RequestKind])[];
  /** Each kind as often as its weight says. */
  readonly #lots: readonly (readonly [string, RequestKind])[];

  constructor(plan: RunPlan, controllers: Controllers, kafka: LeaderClient) {
    this.plan = plan;
    this.dice = new Dice(plan.seed, plan.release);
    this.kafka = kafka;
    this.#controllers = controllers;
    this.#kinds = Object.entries(REQUESTS).filter(([, { release = plan.release }]) => release === plan.release);
    this.#lots = this.#kinds.flatMap((kind) => Array.from({ length: kind[1].weight }, () => kind));
  }

  get progress(): number {
    return Math.min(1, this.#outcomes.total / this.plan.requests);
  }

  async run(): Promise<RunReport> {
    await this.#insist('lift the quotas of the test', () => this.kafka.send('AlterClientQuotas', OWN_QUOTAS));
    const restarts = Math.max(2, Math.floor(this.plan.requests / REQUESTS_PER_RESTART));
    for (let restart = 0; restart < restarts; restart++) {
      await this.#sendUntil((this.plan.requests * (restart + 1)) / (restarts + 1));
      await this.#restartController(restart);
    }
    await this.#sendUntil(this.plan.requests);
    await this.#waitForVoters();
    // Last, because Kafka changes no feature while a controller is not registered.
    if (this.plan.release === '4.4.0')
      await this.#insist('unregister a controller', () =>
        this.kafka.send('UnregisterController', { controllerId: this.#follower() }),
      );
    const limit = this.#outcomes.total + EXTRA_REQUESTS;
    while (this.#missing().length > 0 && this.#outcomes.total < limit) await this.#sendRound();
    const wideTopicEnd = await this.#createAndDeleteWideTopic();
    await this.#sendUntil(this.#outcomes.total + LAST_REQUESTS);
    await this.#waitForVoters();
    this.kafka.close();
    const { total: requests, byKind: outcomes } = this.#outcomes;
    return { requests, outcomes, records: this.view.records, missing: this.#missing(), restarts, wideTopicEnd };
  }

  #missing(): string[] {
    const kinds = this.#kinds.filter(([name, kind]) => !kind.mayNeverSucceed && !this.#outcomes.hasSucceeded(name));
    return [...kinds.map(([name]) => name), ...missingRecords(this.plan, this.view.records)];
  }

  async #sendUntil(total: number): Promise<void> {
    while (this.#outcomes.total < total) await this.#sendRound();
  }

  /** Sends some requests at once. They may contradict each other, as those of several clients do. */
  async #sendRound(): Promise<void> {
    const sent: Promise<void>[] = [];
    for (const size = this.dice.between(1, 1.5 * CONNECTIONS); sent.length < size;) {
      const [name, kind] = this.dice.pick(this.#lots);
      const response = kind.send(this);
      if (response !== undefined) sent.push(this.#count(name, response));
    }
    await Promise.all(sent);
    await this.#keepUp();
  }

  async #count(kind: string, response: Promise<object | null>): Promise<void> {
    this.#outcomes.count(kind, await unlessDisconnected(response));
  }

  /** Sends the heartbeats that are due, reads the new records, and finds the next leader if this one is gone. */
  async #keepUp(): Promise<void> {
    this.#controllers.checkRunning();
    const due = this.brokers.filter(({ needsHeartbeat }) => needsHeartbeat);
    await Promise.all([...due.map((broker) => unlessDisconnected(broker.heartbeat(this.kafka))), this.#fetch()]);
  }

  async #fetch(): Promise<void> {
    for (;;) {
      const batches = this.kafka.isConnected ? await unlessDisconnected(this.kafka.fetch(this.view.end)) : null;
      for (const batch of batches ?? []) this.view.add(batch);
      if (batches !== null) return;
      this.kafka.close();
      this.kafka = await LeaderClient.find(this.#controllers);
    }
  }

  /** In turn it kills the leader, stops a follower, stops the leader, and kills a follower. Requests are under way. */
  async #restartController(restart: number): Promise<void> {
    await this.#waitForVoters();
    const id = restart % 2 === 0 ? this.kafka.id : this.#follower();
    const signal = restart % 4 === 0 || restart % 4 === 3 ? 'SIGKILL' : 'SIGTERM';
    await Promise.all([this.#sendRound(), this.#controllers.stop(id, signal)]);
    this.#controllers.start(id);
    await this.#sendRound();
  }

  #follower(): number {
    return this.dice.pick(VOTER_IDS.filter((id) => id !== this.kafka.id));
  }

  /** Requests go on meanwhile. */
  async #waitForVoters(): Promise<void> {
    const { offset } = this.view.end;
    await this.#repeatUntil('all voters have the log', async () => {
      if (await unlessDisconnected(this.kafka.haveAllVoters(offset))) return true;
      await this.#sendRound();
      return false;
    });
  }

  /** Sends a request until it succeeds, or until `isDone` finds that one without a response did. */
  async #insist(
    kind: string,
    send: () => Promise<object>,
    isDone = () => this.#outcomes.hasSucceeded(kind),
  ): Promise<void> {
    await this.#repeatUntil(`Kafka accepts "${kind}"`, async () => {
      await this.#count(kind, send());
      await this.#keepUp();
      return isDone();
    });
  }

  /** Unlike `until`, it passes errors on. */
  async #repeatUntil(what: string, attempt: () => Promise<boolean>): Promise<void> {
    const deadline = performance.now() + TIMEOUT_MS;
    while (!(await attempt()))
      if (performance.now() > deadline)
        throw new Error(`timed out waiting until ${what}: ${JSON.stringify(this.#outcomes.byKind)}`);
  }

  /** Returns an offset at which the topic exists. It comes late, because its many brokers stay registered. */
  async #createAndDeleteWideTopic(): Promise<number> {
    const extra = Array.from({ length: MAX_REPLICAS + 1 }, (_, index) => new ScriptedBroker(100 + index));
    const exists = (): boolean => this.view.topics.some(({ name }) => name === WIDE_TOPIC);
    const assignments = [{ partitionIndex: 0, brokerIds: extra.map(({ id }) => id) }];
    const topics = [{ name: WIDE_TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
    const create = async (): Promise<object> => {
      const stopped = extra.filter(({ phase }) => phase === 'stopped');
      await Promise.all(stopped.map((broker) => unlessDisconnected(broker.register(this))));
      await extra[0]?.heartbeat(this.kafka);
      return this.kafka.send('CreateTopics', { ...TIMEOUT, topics });
    };
    await this.#insist('create a topic with too many replicas', create, exists);
    const { offset } = this.view.end;
    const remove = (): Promise<object> =>
      this.kafka.send('DeleteTopics', { ...TIMEOUT, topics: [{ name: WIDE_TOPIC, topicId: ZERO_UUID }] });
    await this.#insist('delete a topic with too many replicas', remove, () => !exists());
    return offset;
  }
}
