/** Checks the values of a configuration against each other. */
import { controllerProblems } from './check-controllers.ts';
import { type ConfigProblem, problem } from './config-problem.ts';
import { foreignPathProblem } from './environment/placeholders.ts';
import { valueAt } from './plain-data.ts';
import type { ClusterFile, FileKind } from './schema.ts';
import { securityProblems } from './security-problems.ts';
import { HEADROOM_BYTES, type SettingPath } from './settings.ts';

/** `base` is the directory for relative paths. */
export function configProblems(file: ClusterFile, base: string, kind: FileKind): ConfigProblem[] {
  return [
    ...limitProblems(file, kind),
    ...controllerProblems(file, base, kind),
    ...backupProblems(file),
    ...securityProblems(file),
  ];
}

function backupProblems({ backup }: ClusterFile): ConfigProblem[] {
  const foreign = backup.dir === null ? null : foreignPathProblem(backup.dir);
  return foreign === null ? [] : [problem(['backup', 'dir'], foreign)];
}

/** Checks the numbers whose ranges depend on other numbers. */
function limitProblems(file: ClusterFile, kind: FileKind): ConfigProblem[] {
  const { defaults, timers, limits, log, groups } = file;
  const problems: ConfigProblem[] = [];
  const refuse = (path: SettingPath, allowed: string): void => {
    problems.push(problem(path, `is ${valueAt(file, path)}; allowed: ${allowed}`));
  };
  const atMost = (path: SettingPath, limit: number, text: string): void => {
    if (Number(valueAt(file, path)) > limit) refuse(path, `at most ${text}`);
  };
  const atLeast = (path: SettingPath, limit: number, why: string): void => {
    if (Number(valueAt(file, path)) < limit) refuse(path, `at least ${limit}, that is ${why}`);
  };

  const { replicationFactor } = defaults;
  // Kafka does not compare these values, because the creator of a topic can choose the number of replicas.
  if (kind === 'yaml')
    atMost(['defaults', 'minInsyncReplicas'], replicationFactor, `replicationFactor (${replicationFactor})`);

  const { fetchTimeoutMs: fetch, brokerSessionTimeoutMs: session } = timers;
  const [quarter, half] = [Math.floor(fetch / 4), Math.floor(session / 2)];
  atMost(['timers', 'fetchMaxWaitMs'], quarter, `${quarter}, a quarter of fetchTimeoutMs (${fetch})`);
  atMost(['timers', 'electionTimeoutMs'], fetch, `${fetch}, that is fetchTimeoutMs`);
  const why = `half of brokerSessionTimeoutMs (${session}), so that one lost heartbeat does not fence a broker`;
  atMost(['timers', 'brokerHeartbeatIntervalMs'], half, `${half}, ${why}`);

  atLeast(['limits', 'maxFetchBytes'], limits.maxBatchBytes, 'maxBatchBytes');
  atLeast(['limits', 'maxUncommittedBytes'], limits.maxBatchBytes, 'maxBatchBytes');
  atLeast(['limits', 'maxRequestBytes'], limits.maxFetchBytes + HEADROOM_BYTES, '64 KiB more than maxFetchBytes');
  atLeast(['log', 'segmentBytes'], limits.maxBatchBytes + HEADROOM_BYTES, '64 KiB more than maxBatchBytes');
  atMost(['log', 'preallocateBytes'], log.segmentBytes, `segmentBytes (${log.segmentBytes})`);
  if (!Number.isInteger(Math.log2(log.stateHashIntervalRecords))) {
    const allowed = 'a power of two, so that controllers with different values can be compared';
    refuse(['log', 'stateHashIntervalRecords'], allowed);
  }

  for (const group of ['consumer', 'share', 'streams'] as const) {
    for (const timer of ['SessionTimeoutMs', 'HeartbeatIntervalMs'] as const) {
      const max = `${group}Max${timer}` as const;
      atMost(['groups', `${group}Min${timer}`], groups[max], `${max} (${groups[max]})`);
    }
  }
  return problems;
}
