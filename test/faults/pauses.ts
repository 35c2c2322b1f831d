/**
 * Tests what a suspended machine does to a cluster: a process is paused for 15 to 36 s while it works, and then
 * continues. Others have closed its connections by then, and it learns of that all at once. Afterwards, everything must
 * work as before.
 */
import { readFileSync } from 'node:fs';
import type { CheckedProcess } from '../../src/checker/cluster/checked-process.ts';
import { type BrokerValues, type Controller, FaultCluster } from '../../src/checker/cluster/fault-cluster.ts';
import { Draw } from '../../src/checker/faults/draw.ts';
import type { RunOptions } from '../../src/checker/run.ts';
import { AdminClient } from '../../src/client/admin-client.ts';
import { createTopic } from '../e2e/paper-broker.ts';
import { pause, until } from '../e2e/until.ts';
import { logBrokerOf } from './brokers.ts';
import { Findings } from './invariants.ts';
import type { RunOutcome, Scenario } from './scenario.ts';

/** Long timeouts: many clusters share the machine, and the test is not about fast elections. */
const TIMERS = {
  ...{ fetchTimeoutMs: 4_000, brokerSessionTimeoutMs: 9_000, brokerHeartbeatIntervalMs: 1_800 },
  ...{ electionTimeoutMs: 2_000, electionJitterMs: 2_000, flushBoundMs: 2_000 },
};
const BROKERS = 2;
/** In this range, probes of connections time out, and operating systems notice dead peers. */
const SHORTEST_PAUSE_MS = 15_000;
const LONGEST_PAUSE_MS = 36_000;
const START_MS = 90_000;
/** Time limit for the process to answer after a pause, and for the cluster to accept writes. */
const RECOVER_MS = 60_000;
const WATCH_MS = 5_000;
/** Maximum share of one processor. A process in an endless loop uses all of it, an idle one a few hundredths. */
const MAX_CPU = 0.25;
/** Maximum growth of memory. Some growth is normal, for caches and garbage. */
const MAX_GROWTH_MB = 100;
const TOPIC_PACE_MS = 500;
/** Unit of the times in /proc, the same on every Linux. */
const TICKS_PER_SECOND = 100;

export const PAUSES: Scenario = { run, runs: 5, minutes: 2, sideBySide: true };

function run(options: RunOptions): Promise<RunOutcome> {
  const command = ({ id, bootstrap, listener, dir }: BrokerValues): readonly string[] => [
    ...[...logBrokerOf(options), 'run', '--id', id, '--bootstrap', bootstrap],
    ...['--replica-lag-ms', '2000', '--listener', listener, '--dir', dir],
  ];
  const setUp = {
    brokers: { count: BROKERS, command, areProxied: false },
    config: { timers: TIMERS },
    isProxied: false,
  };
  return FaultCluster.with(options, setUp, async (cluster) => {
    const admin = AdminClient.connect({ bootstrap: cluster.bootstrap, timeoutMs: 5_000 });
    const pauses = new Pauses(options, cluster, admin);
    try {
      const checked = await pauses.run();
      // SIGTERM must end every process. It is reported if one has to be killed.
      await Promise.all(cluster.processes.map((process) => process.stop('SIGTERM')));
      pauses.findings.addEnds(cluster.ends);
      return { summary: `${checked} pauses`, violations: pauses.findings.violations };
    } finally {
      await admin.close();
    }
  });
}

class Pauses {
  readonly findings: Findings = new Findings();
  readonly #options: RunOptions;
  readonly #draw: Draw;
  readonly #cluster: FaultCluster;
  readonly #admin: AdminClient;
  #topics = 0;
  #creating = true;

  constructor(options: RunOptions, cluster: FaultCluster, admin: AdminClient) {
    this.#options = options;
    this.#cluster = cluster;
    this.#admin = admin;
    this.#draw = new Draw(options.seed, 'pauses');
  }

  /** Returns the number of pauses. */
  async run(): Promise<number> {
    const { minutes, nowMs } = this.#options;
    await until(() => this.#create(1), 'a first topic', START_MS);
    const creating = this.#keepCreating();
    const endMs = nowMs() + minutes * 60_000;
    let turn = 0;
    do await this.#pauseOnce(turn++);
    while (nowMs() < endMs);
    this.#creating = false;
    await creating;
    return turn;
  }

  /** Pauses the leader and the followers in turn, every second time together with a broker. */
  async #pauseOnce(turn: number): Promise<void> {
    let leader: Controller | null = null;
    const isLed = async (): Promise<boolean> => {
      leader = await this.#cluster.leader();
      return leader !== null;
    };
    await until(isLed, 'a leader', START_MS);
    const isLeader = turn % 2 === 0;
    const struck = this.#draw.pick(this.#cluster.controllers.filter((one) => (one === leader) === isLeader));
    const still = [struck.process, ...(turn % 4 < 2 ? [] : this.#cluster.brokers.slice(0, 1))];
    const forMs = this.#draw.between(SHORTEST_PAUSE_MS, LONGEST_PAUSE_MS);
    const before = this.#loads();
    const names = still.map(({ name }) => name).join(' and ');
    this.#options.report(`${names} (${isLeader ? 'leader' : 'follower'}) stands still for ${forMs} ms`);
    for (const process of still) process.pause();
    await pause(forMs);
    for (const process of still) process.resume();
    await this.#check(struck, before, `after a pause of ${names} of ${forMs} ms`);
  }

  async #check({ address, process: { name } }: Controller, before: Loads, when: string): Promise<void> {
    const expected = async (what: string, condition: () => Promise<boolean>): Promise<void> => {
      await until(condition, what, RECOVER_MS).catch((thrown: unknown) => {
        this.findings.add('progress after faults', `${thrown} ${when}`);
      });
    };
    await expected(`${name} to answer`, async () => (await this.#admin.describeCluster({ address })).epoch > 0);
    await expected('a topic', () => this.#create(1));
    const from = this.#loads();
    await pause(WATCH_MS);
    for (const [process, { cpuMs, memoryMb }] of this.#loads()) {
      const share = (cpuMs - (from.get(process)?.cpuMs ?? cpuMs)) / WATCH_MS;
      const growthMb = memoryMb - (before.get(process)?.memoryMb ?? memoryMb);
      const load = `${(share * 100).toFixed(1)} % of a processor, ${growthMb.toFixed(0)} MB more than before`;
      this.#options.report(`  ${process.name}: ${load}`);
      if (share <= MAX_CPU && growthMb <= MAX_GROWTH_MB) continue;
      this.findings.add('rest after a pause', `${process.name} takes ${load} ${when}`);
      // Restart the process, so that the cluster works before the next pause. SIGTERM must be enough to stop it.
      await process.stop('SIGTERM');
      process.start();
    }
  }

  async #keepCreating(): Promise<void> {
    while (this.#creating) {
      // This may fail during the pause. It must work afterwards.
      await this.#create(1 + this.#draw.below(2)).catch(() => {});
      await pause(TOPIC_PACE_MS);
    }
  }

  async #create(replicationFactor: number): Promise<boolean> {
    await createTopic(this.#admin, `topic-${this.#topics++}`, 3, replicationFactor);
    return true;
  }

  #loads(): Loads {
    return new Map(
      this.#cluster.processes.flatMap((process) =>
        process.pid === undefined ? [] : [[process, loadOf(process.pid)] as const],
      ),
    );
  }
}

type Loads = ReadonlyMap<CheckedProcess, ReturnType<typeof loadOf>>;

/** Processor time since the start of a process, and its memory, according to Linux. */
function loadOf(pid: number): { readonly cpuMs: number; readonly memoryMb: number } {
  // The name of the program may contain blanks and brackets. The other fields begin after the last bracket.
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const ticks = Number(fields[11]) + Number(fields[12]);
  const kilobytes = Number(/^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);
  return { cpuMs: (ticks * 1000) / TICKS_PER_SECOND, memoryMb: kilobytes / 1024 };
}
