/** Runs a broker and its client while processes are killed, paused and cut off, and checks what the clients saw. */
import { join } from 'node:path';
import { usageError } from '../base/common-errors.ts';
import { QuorateError } from '../base/error.ts';
import { createWorkloadTopics, LONERS, WORKLOAD_PARTITIONS } from './clients/topics.ts';
import { type Model, Workload } from './clients/workload.ts';
import type { ProcessEnd } from './cluster/checked-process.ts';
import { ClusterView } from './cluster/cluster-view.ts';
import { type ClusterOptions, CONTROLLERS, FaultCluster } from './cluster/fault-cluster.ts';
import { shellCommand } from './cluster/process-group.ts';
import { FaultInjector } from './faults/fault-injector.ts';
import { drawSchedule, type Timeouts } from './faults/schedule.ts';
import { Healing } from './healing.ts';
import { check, enoughFor } from './history/checker.ts';
import { writeHistory } from './history/history-file.ts';
import { Findings, type Violation } from './history/invariants.ts';
import { Recorder } from './history/recorder.ts';
import { formatSummary } from './history/report.ts';
import { canFindOwners } from './network/socket-owners.ts';
import { pause, problemsAfter, type RunOptions } from './run.ts';

/** What is checked. The commands are lines for the shell, with names in braces that the checker replaces. */
export interface Subject {
  readonly model: Model;
  readonly broker: string;
  readonly client: string;
}

export interface CheckOutcome {
  readonly summary: string;
  readonly violations: readonly Violation[];
}

const TIMEOUTS: Timeouts = { brokerSessionMs: 1_500, quorumFetchMs: 400, replicaLagMs: 1_000 };
const TIMERS = {
  fetchTimeoutMs: TIMEOUTS.quorumFetchMs,
  brokerSessionTimeoutMs: TIMEOUTS.brokerSessionMs,
  brokerHeartbeatIntervalMs: TIMEOUTS.brokerSessionMs / 5,
  // After each fault, the preferred replicas become leaders again, under load.
  leaderImbalanceCheckIntervalMs: 5_000,
};
const BROKERS = 3;
const TARGETS = { controllers: CONTROLLERS, brokers: BROKERS, partitions: WORKLOAD_PARTITIONS.length, loners: LONERS };
/** Time limit for the cluster to start, without faults. */
const START_MS = 90_000;
const MAX_FAILED_PROCESSES = 9;
/** How long clients work without faults at the beginning. */
const CALM_MS = 2_000;
/** More than can be applied, so that the faults last until the time is over. */
const FAULTS_PER_MINUTE = 120;

/** Writes the history to `history.json` in the directory of the run. Throws if the commands do not work at all. */
export function checkBroker(subject: Subject, run: RunOptions): Promise<CheckOutcome> {
  return FaultCluster.with(run, clusterFor(subject, run), async (cluster) => {
    const recorder = new Recorder(run.nowMs, cluster.ends);
    const { bootstrap } = cluster;
    const command = shellCommand(subject.client, { bootstrap: bootstrap.join(',') });
    const workload = new Workload({ model: subject.model, bootstrap, command }, run, recorder);
    const over = new AbortController();
    try {
      const work = async (): Promise<CheckOutcome> => {
        const healedAfterMs = await applyAndHeal(run, { cluster, workload, recorder }, over.signal);
        writeHistory(join(run.dir, 'history.json'), recorder);
        const violations = check(recorder, enoughFor(subject.model, run.minutes));
        return { summary: formatSummary(recorder, healedAfterMs), violations };
      };
      return await Promise.race([work(), untilProcessesKeepEnding(cluster, over.signal)]);
    } finally {
      over.abort();
      await workload.close();
    }
  });
}

function clusterFor({ broker }: Subject, { report }: RunOptions): ClusterOptions {
  const missing = ['{id}', '{bootstrap}', '{listener}', '{dir}'].filter((name) => !broker.includes(name));
  if (missing.length > 0)
    throw usageError(`the command of --broker must contain ${missing.join(' and ')}; see docs/check-a-broker.md`);
  const isProxied = canFindOwners();
  const areProxied = isProxied && broker.includes('{advertised}');
  if (!isProxied) report('no links are cut in this run: that needs Linux');
  else if (!areProxied)
    report('no links between brokers are cut in this run: the command of --broker lacks {advertised}');
  const lagMs = `${TIMEOUTS.replicaLagMs}`;
  return {
    brokers: { count: BROKERS, command: (values) => shellCommand(broker, { ...values, lagMs }), areProxied },
    config: { timers: TIMERS },
    isProxied,
  };
}

/** Returns after how many milliseconds the cluster had recovered from the faults. */
async function applyAndHeal(
  run: RunOptions,
  { cluster, workload, recorder }: { cluster: FaultCluster; workload: Workload; recorder: Recorder },
  over: AbortSignal,
): Promise<number> {
  const view = new ClusterView(workload.admin);
  const [problem] = await problemsAfter(START_MS, async () => {
    over.throwIfAborted();
    const serving = await view.unfencedBrokers();
    return cluster.brokers
      .filter((broker) => !serving.includes(cluster.idOf(broker)))
      .map((broker) => `${broker.name} does not serve. Its output ends with:\n${broker.logTail(10)}`);
  });
  if (problem !== undefined)
    throw new QuorateError('BROKER_NOT_AVAILABLE', `check the command of --broker: ${problem}`);
  await createWorkloadTopics(workload.admin, recorder, BROKERS);
  const work = async (): Promise<number> => {
    await pause(CALM_MS);
    await applyFaults(run, new FaultInjector(cluster, view, recorder), over);
    over.throwIfAborted();
    return new Healing(cluster, view, workload, recorder).run();
  };
  return Promise.race([workload.start(BROKERS), work()]);
}

/** Without this, a broker that fails at each start would use up every timeout of the run. */
async function untilProcessesKeepEnding({ ends }: FaultCluster, over: AbortSignal): Promise<CheckOutcome> {
  const failures = (): readonly ProcessEnd[] => ends.filter(({ excused }) => !excused);
  while (!over.aborted && failures().length < MAX_FAILED_PROCESSES) await pause(100);
  const findings = new Findings();
  findings.addEnds(failures().slice(0, 1));
  return {
    summary: `the run was stopped after ${failures().length} failures of processes`,
    violations: findings.violations,
  };
}

async function applyFaults(run: RunOptions, injector: FaultInjector, over: AbortSignal): Promise<void> {
  const { seed, minutes, nowMs, report } = run;
  const endMs = nowMs() + minutes * 60_000;
  const faults = drawSchedule(seed, Math.ceil(minutes * FAULTS_PER_MINUTE), TIMEOUTS, TARGETS);
  for (const [i, fault] of faults.entries()) {
    await injector.await(fault);
    if (nowMs() >= endMs || over.aborted) return;
    report(`${i + 1}. ${await injector.apply(fault)}`);
  }
}
