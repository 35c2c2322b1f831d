/** The nodes of the run, and what happens to them in each round. */
import { must } from '../../src/base/assert.ts';
import { isFailure } from '../../src/base/error.ts';
import { randomUuid } from '../../src/base/uuid.ts';
import { AdminClient } from '../../src/client/admin-client.ts';
import { systemRandom } from '../../src/client/system-random.ts';
import { freePortBlock } from '../e2e/cluster.ts';
import { writeFakeRelease } from '../node/supervisor/broker/fake-release.ts';
import {
  churnTopics,
  churnUser,
  createTopics,
  expandIsrs,
  LASTING_TOPIC,
  limitKeptTopics,
  MOVED_TOPIC,
  moveReplicas,
} from './changes.ts';
import { CLIENTS, leaveEarly } from './clients.ts';
import { LogPosition } from './log-position.ts';
import { MockIncarnation } from './mock-incarnation.ts';
import { sum } from './resources.ts';
import { ServerProcess } from './server-process.ts';
import { BROKER_SCRIPT, SupervisedMock } from './supervised-mock.ts';
import { retry, waitFor } from './wait.ts';

/** Of nodes 1 to 4. Those with a broker live through the whole run. */
const ROLES = [['broker', 'controller'], ['broker', 'controller'], ['controller'], ['broker']] as const;
const PORTS_PER_NODE = 3;
/** Rounds between the rarer events. They are primes, so that each event meets every node in every role. */
const EVERY = { shutdown: 7, job: 11, newBroker: 13, pause: 47, silence: 59 };
const FIRST_NEW_BROKER_ID = 1_000;

export class AgingCluster {
  readonly #nodes: readonly ServerProcess[];
  readonly #voters: readonly ServerProcess[];
  readonly #bootstrap: readonly string[];
  readonly #brokers: readonly SupervisedMock[];
  readonly #admin: AdminClient;
  readonly #sparePort: number;
  readonly #counts = { jobs: 0, clients: 0, 'brokers added and removed': 0, 'paused leaders': 0, 'silent brokers': 0 };

  static async create(root: string, onFailure: (error: Error) => void): Promise<AgingCluster> {
    writeFakeRelease(root, BROKER_SCRIPT);
    return new AgingCluster(root, await freePortBlock(1 + PORTS_PER_NODE * ROLES.length), onFailure);
  }

  private constructor(root: string, firstPort: number, onFailure: (error: Error) => void) {
    const portOf = (id: number): number => firstPort + PORTS_PER_NODE * id;
    const voters = [1, 2, 3].map((id) => `${id}@127.0.0.1:${portOf(id)}`).join();
    this.#sparePort = firstPort;
    this.#nodes = ROLES.map((roles, index) => {
      const id = index + 1;
      const ports = { controller: portOf(id), broker: portOf(id) - 1, http: portOf(id) - 2 };
      return new ServerProcess({ id, roles, ports, voters, root, onFailure });
    });
    this.#voters = this.#nodes.filter(({ options }) => options.roles.includes('controller'));
    this.#bootstrap = this.#voters.map(({ address }) => address);
    this.#brokers = this.lastingNodes.map((node) => new SupervisedMock(node, this.#bootstrap));
    this.#admin = AdminClient.connect({ bootstrap: this.#bootstrap });
  }

  get lastingNodes(): readonly ServerProcess[] {
    return this.#nodes.filter(({ options }) => options.roles.includes('broker'));
  }

  async start(): Promise<void> {
    for (const node of this.#nodes) node.start();
    await Promise.all(this.#brokers.map((broker) => broker.start()));
    await retry('the limit of kept topics', () => limitKeptTopics(this.#admin));
    await retry('the first topic', () => createTopics(this.#admin, [LASTING_TOPIC], 60));
    await retry('the second topic', () => createTopics(this.#admin, [MOVED_TOPIC], 3));
  }

  async runRound(round: number): Promise<void> {
    const admin = this.#admin;
    const isDue = (event: keyof typeof EVERY): boolean => round % EVERY[event] === 0;
    const broker = inShiftingTurn(this.#brokers, round);
    await Promise.all([
      retry('new topics', () => churnTopics(admin, round)),
      retry('a new user', () => churnUser(admin, round)),
      this.#runClients(round),
    ]);
    if (isDue('job')) {
      const brokerIds = this.lastingNodes.map(({ id }) => id);
      this.#counts.jobs = await retry('a move job', () => moveReplicas(admin, brokerIds));
    }
    if (isDue('newBroker')) await this.addAndRemoveBroker();
    if (isDue('silence')) await this.#silence(broker);
    await broker.restart(isDue('shutdown') ? 'shutdown' : 'crash');
    await (isDue('pause') ? this.#pauseLeader() : retry('a hand-over', () => this.#handOver(round)));
    await waitFor(() => expandIsrs(admin), 'all replicas to be in sync');
  }

  /** Kills the node that has no broker. Returns its processor time from the next start until it is ready. */
  async measureStartMs(): Promise<number> {
    const node = must(this.#voters.at(-1), 'there are voters');
    await node.kill();
    node.start();
    await waitFor(
      async () => (await fetch(`${node.url}/readyz`, { method: 'HEAD' })).ok,
      `node ${node.id} to be ready`,
    );
    return node.request({ kind: 'processorMs' });
  }

  /** What has happened so far. */
  async counts(): Promise<Readonly<Record<string, number>>> {
    const { highWatermark, leaderEpoch } = await retry('a leader', () => this.#admin.describeQuorum());
    const logged = (event: string): number => sum(this.#nodes.map((node) => node.count(event)));
    return {
      records: highWatermark ?? 0,
      elections: leaderEpoch,
      'restarts of brokers': logged('kafka-broker-ended'),
      snapshots: logged('snapshot-taken'),
      'trims of the log': logged('log-trimmed'),
      backups: logged('backup-saved'),
      ...this.#counts,
    };
  }

  /** Sends the signals before it returns, so it also works in an exit handler. */
  async kill(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => node.kill()));
  }

  async #runClients(round: number): Promise<void> {
    const node = inShiftingTurn(this.#voters, round);
    const relay = inTurn(this.#brokers, round).bootstrapServers.slice(-1);
    const clients = [
      ...Object.entries(CLIENTS).map(([name, run]) => retry(`a client of ${name}`, () => run(node, round))),
      ...relay.map((address) => retry('a client of the relay', () => leaveEarly(address, round))),
    ];
    this.#counts.clients += (await Promise.all(clients)).length;
  }

  /** A leader has more open files. So the round decides who leads, and the samples of all quarters are alike. */
  async #handOver(round: number): Promise<void> {
    const { leaderId } = await this.#admin.describeQuorum();
    const { id } = inTurn(this.#voters, round);
    if (id !== leaderId) await this.#admin.transferLeadership(id);
  }

  async #pauseLeader(): Promise<void> {
    const { leaderId } = await retry('a leader', () => this.#admin.describeQuorum());
    const { pid, address } = inTurn(this.#voters, leaderId - 1);
    const others = AdminClient.connect({ bootstrap: this.#bootstrap.filter((other) => other !== address) });
    process.kill(pid, 'SIGSTOP');
    await waitFor(async () => (await others.describeQuorum()).leaderId !== leaderId, 'the next leader');
    process.kill(pid, 'SIGCONT');
    await others.close();
    this.#counts['paused leaders']++;
  }

  async #silence({ incarnation, node }: SupervisedMock): Promise<void> {
    const count = (): number => sum(this.#nodes.map((each) => each.count('probe-delayed')));
    const before = count();
    incarnation.silence();
    await waitFor(() => count() > before, `the probes to miss broker ${node.id}`);
    this.#counts['silent brokers']++;
  }

  /** The broker has no log yet, so it fetches a snapshot. */
  async addAndRemoveBroker(): Promise<void> {
    const brokerId = FIRST_NEW_BROKER_ID + this.#counts['brokers added and removed'];
    const broker = new MockIncarnation({
      brokerId,
      port: this.#sparePort,
      directoryId: randomUuid(systemRandom),
      controllers: this.#bootstrap,
      position: new LogPosition(brokerId),
      previousBrokerEpoch: -1,
    });
    await broker.untilServing();
    await broker.shutDown();
    broker.end();
    await retry(`broker ${brokerId} to be unregistered`, async () => {
      const { brokers } = await this.#admin.describeBrokers([brokerId]);
      if (!brokers.every(isFailure)) await this.#admin.unregisterBroker(brokerId);
    });
    this.#counts['brokers added and removed']++;
  }
}

/** Shifts against the turns of the leaders, so that each node is met as a leader and as a follower. */
function inShiftingTurn<T>(items: readonly T[], turn: number): T {
  return inTurn(items, turn + Math.floor(turn / items.length));
}

function inTurn<T>(items: readonly T[], turn: number): T {
  return must(items[turn % items.length], 'there are items');
}
