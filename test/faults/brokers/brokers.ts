/**
 * Runs brokers and their clients while processes are killed, paused and stopped. No acknowledged message may be lost.
 */
import { pause, until } from '../../e2e/until.ts';
import { CONTROLLERS, FaultCluster } from '../cluster.ts';
import type { RunOptions, RunOutcome, Scenario } from '../scenario.ts';
import { check, enoughFor } from './checker.ts';
import { ClusterView } from './cluster-view.ts';
import { FaultInjector } from './fault-injector.ts';
import { Healing } from './healing.ts';
import { Recorder } from './recorder.ts';
import { formatSummary } from './report.ts';
import { drawSchedule, type Timeouts } from './schedule.ts';
import { LONERS, WORKLOAD_PARTITIONS, Workload } from './workload.ts';

const TIMEOUTS: Timeouts = { brokerSessionMs: 1_500, quorumFetchMs: 400, replicaLagMs: 1_000 };
const TIMERS = {
  fetchTimeoutMs: TIMEOUTS.quorumFetchMs,
  brokerSessionTimeoutMs: TIMEOUTS.brokerSessionMs,
  brokerHeartbeatIntervalMs: TIMEOUTS.brokerSessionMs / 5,
  // After each fault, the preferred replicas become leaders again, under load.
  leaderImbalanceCheckIntervalMs: 5_000,
};
const BROKERS_AT_WORK = 3;
const TARGETS = {
  controllers: CONTROLLERS,
  brokers: BROKERS_AT_WORK,
  partitions: WORKLOAD_PARTITIONS.length,
  loners: LONERS,
};
/** Time limit for the cluster to start, without faults. */
const START_MS = 90_000;
/** How long clients work without faults at the beginning. */
const CALM_MS = 3_000;
/** More than can be applied, so that the faults last until the time is over. */
const FAULTS_PER_MINUTE = 120;

export const BROKERS: Scenario = { run, runs: 1, minutes: 5, sideBySide: false };

function run(options: RunOptions): Promise<RunOutcome> {
  const setUp = { brokers: BROKERS_AT_WORK, replicaLagMs: TIMEOUTS.replicaLagMs, timers: TIMERS, isTampered: false };
  return FaultCluster.with(options, setUp, async (cluster) => {
    const recorder = new Recorder(options.nowMs, cluster.ends);
    const workload = new Workload(cluster.bootstrap, options.seed, recorder);
    try {
      const view = new ClusterView(workload.admin);
      const areUnfenced = async (): Promise<boolean> => (await view.unfencedBrokers()).length === BROKERS_AT_WORK;
      await until(areUnfenced, 'all brokers to be unfenced', START_MS);
      await workload.createTopics(BROKERS_AT_WORK);
      workload.start(BROKERS_AT_WORK);
      const work = async (): Promise<number> => {
        await pause(CALM_MS);
        await applyFaults(options, new FaultInjector(cluster, view, recorder));
        return new Healing(cluster, view, workload, recorder).run();
      };
      const healedAfterMs = await Promise.race([work(), workload.failure]);
      return {
        summary: formatSummary(recorder, healedAfterMs),
        violations: check(recorder, enoughFor(options.minutes)),
      };
    } finally {
      await workload.close();
    }
  });
}

async function applyFaults({ seed, minutes, nowMs, report }: RunOptions, injector: FaultInjector): Promise<void> {
  const endMs = nowMs() + minutes * 60_000;
  const faults = drawSchedule(seed, Math.ceil(minutes * FAULTS_PER_MINUTE), TIMEOUTS, TARGETS);
  for (const [i, fault] of faults.entries()) {
    await injector.await(fault);
    if (nowMs() >= endMs) return;
    report(`${i + 1}. ${await injector.apply(fault)}`);
  }
}
