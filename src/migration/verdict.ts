/**
 * Decides whether a cluster can migrate from Kafka's controllers to Quorate's, and names what stands in the way. Pure.
 *
 * 1. Whatever could not be checked is an obstacle, or is listed as unchecked.
 * 2. Each obstacle has a cure.
 */
import type { Failure } from '../base/error.ts';
import { firstNames } from '../base/text/sentences.ts';
import { KRAFT_VERSION, METADATA_VERSION, OLDEST_METADATA_VERSION, SUPPORTED_FEATURES } from '../metadata/features.ts';
import type { BrokerMinimum } from '../metadata/min-isr.ts';
import { majorityOf } from '../raft/majority.ts';
import type { ReplayedLog } from './follower/kafka-replayer.ts';
import type { FollowedQuorum } from './follower/ports.ts';
import { LATER_RELEASE } from './follower/unusable-records.ts';
import { findTopicsWithoutSpare } from './topics-without-spare.ts';
import type { ComparedConfigs, ConfigDifference } from './voter-configs.ts';

export interface Obstacle {
  /** Stable, because scripts use it. */
  readonly code:
    | 'zookeeper-migration'
    | 'old-metadata-version'
    | 'unsupported-feature'
    | 'old-brokers'
    | 'voters-changed'
    | 'voters-differ'
    | 'stand-in-blocked'
    | 'unreadable-metadata'
    | 'other-cluster'
    | 'missing-right'
    | 'not-following'
    | 'voters-behind';
  /** A clause. */
  readonly problem: string;
  /** A clause in the imperative. */
  readonly cure: string;
}

export interface MigrationVerdict {
  /** Whether the cluster can migrate. The key is released, so it keeps its name. */
  readonly canMove: boolean;
  /** The quorum has no voter to spare, so it cannot migrate in a rolling restart. */
  readonly needsStop: boolean;
  readonly obstacles: readonly Obstacle[];
  /** The topics that are offline, or refuse writes, while a node restarts. They are no obstacle. */
  readonly topicsWithoutSpare: readonly string[];
  /** What the verdict cannot know, as clauses. */
  readonly unchecked: readonly string[];
}

export type CheckedLog = Pick<ReplayedLog, 'state' | 'isMigrating' | 'unusable'>;

export interface VerdictFindings {
  /** null: no metadata has arrived. */
  readonly log: CheckedLog | null;
  readonly voterIds: readonly number[];
  /** Since the migration began. */
  readonly haveVotersChanged: boolean;
  /** The stand-ins that report that they would not take over. */
  readonly blockedIds?: readonly number[];
  /** Why the log or the quorum could not be read up to now; null: both were. */
  readonly failure: Failure | null;
  /** The voters that do not run, or are not caught up. */
  readonly lateVoterIds: readonly number[];
  /** null: the voters were not compared, because of `failure`. */
  readonly configs: ComparedConfigs | null;
  /** The min.insync.replicas of the brokers, if they were asked. */
  readonly minimums?: readonly BrokerMinimum[];
}

/** Waiting does not remove these. */
const LASTING: readonly Obstacle['code'][] = [
  'zookeeper-migration',
  'old-metadata-version',
  'unsupported-feature',
  'old-brokers',
  'unreadable-metadata',
  'other-cluster',
  'missing-right',
];

const MAX_NAMED_DIFFERENCES = 10;
const MAX_NAMED_TOPICS = 20;

const VOTERS_CHANGED: Obstacle = {
  code: 'voters-changed',
  problem: 'the voters were changed during the migration',
  cure: 'finish the change, and then restart the stand-ins one at a time',
};

export function migrationVerdict(findings: VerdictFindings): MigrationVerdict {
  const { log, voterIds, haveVotersChanged, blockedIds = [], failure, lateVoterIds, configs } = findings;
  const obstacles: Obstacle[] = failure === null ? [] : [obstacleOf(failure)];
  if (log !== null && (log.state.features.metadataVersion > 0 || log.unusable !== null))
    obstacles.push(...metadataObstacles(log, voterIds));
  else if (failure === null)
    obstacles.push(obstacleOf({ code: 'UNREACHABLE', message: 'no metadata has arrived yet' }));
  if (haveVotersChanged) obstacles.push(VOTERS_CHANGED);
  // Any obstacle above explains it, or has to be removed first.
  if (blockedIds.length > 0 && obstacles.length === 0) {
    const problem = `these stand-ins would not take over, and their logs say why: ${blockedIds.join(', ')}`;
    obstacles.push({ code: 'stand-in-blocked', problem, cure: `if the voters were changed, ${VOTERS_CHANGED.cure}` });
  }
  obstacles.push(...differenceObstacles(configs?.differences ?? []));
  if (lateVoterIds.length > 0) {
    const problem = `these voters are down or have not caught up: ${lateVoterIds.join(', ')}`;
    obstacles.push({ code: 'voters-behind', problem, cure: 'start them, and wait until they have caught up' });
  }
  const needsStop = voterIds.length > 0 && majorityOf(voterIds.length) === voterIds.length;
  const spares =
    log === null || needsStop ? null : findTopicsWithoutSpare(log.state, voterIds, findings.minimums ?? []);
  return {
    canMove: obstacles.length === 0,
    needsStop,
    obstacles,
    topicsWithoutSpare: spares?.withoutSpare ?? [],
    unchecked: [uncheckedNodes(needsStop), ...uncheckedTopics(spares?.undecided ?? []), ...(configs?.unchecked ?? [])],
  };
}

/** Whether waiting does not remove the obstacle. */
export function isLasting({ code }: Obstacle): boolean {
  return LASTING.includes(code);
}

function uncheckedNodes(needsStop: boolean): string {
  const command = `quorate adopt ${needsStop ? '' : '--rolling '}--dry-run server.properties`;
  return `each node's configuration, directories and Kafka release: run \`${command}\` on every controller's node`;
}

function uncheckedTopics(names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  const risk = `if it is 2 or more, these topics have no replica to spare: ${firstNames(names, MAX_NAMED_TOPICS)}`;
  return [
    `min.insync.replicas in the brokers' files, which \`quorate adopt --status server.properties\` asks for; ${risk}`,
  ];
}

function differenceObstacles(differences: readonly ConfigDifference[]): Obstacle[] {
  const cure = 'set that config with kafka-configs, to a new value that is safe for the topic. Then you may delete it';
  return differences.slice(0, MAX_NAMED_DIFFERENCES).map(({ topic, name, isInLog, setOnIds, unsetOnIds }) => {
    const places = (ids: readonly number[], hasLog: boolean): string =>
      [...ids.map((id) => `voter ${id}`), ...(hasLog ? ["the leader's log"] : [])].join(', ');
    const where = `is set in ${places(setOnIds, isInLog)}, but not in ${places(unsetOnIds, !isInLog)}`;
    const problem = `the config ${name} of topic ${topic} ${where}: it may be left from a deleted topic of that name`;
    return { code: 'voters-differ', problem, cure };
  });
}

/** What keeps a stand-in from taking over. It takes time in proportion to the number of brokers. */
export function standInObstacles(quorum: FollowedQuorum, log: CheckedLog | null = quorum.committed()): Obstacle[] {
  const status = quorum.status();
  const voterIds = status.voters.map(({ id }) => id);
  return [
    ...(log === null ? [] : metadataObstacles(log, voterIds)),
    ...(status.haveVotersChanged ? [VOTERS_CHANGED] : []),
  ];
}

/** What Quorate cannot go on with. A log without any metadata is only behind the others, so it has no obstacle. */
export function metadataObstacles(log: CheckedLog, controllerIds: readonly number[]): Obstacle[] {
  const unusable: Obstacle[] = log.unusable === null ? [] : [{ code: 'unreadable-metadata', ...log.unusable }];
  if (log.state.features.metadataVersion === 0) return unusable;
  return [...unusable, ...levelObstacles(log), ...featureObstacles(log), ...brokerObstacles(log, controllerIds)];
}

/** `whose`: the word for the owner of the metadata. */
export function levelObstacles(
  { state, isMigrating }: Pick<ReplayedLog, 'state' | 'isMigrating'>,
  whose = "the cluster's",
): Obstacle[] {
  const obstacles: Obstacle[] = [];
  if (isMigrating) {
    const problem = `${whose} migration from ZooKeeper is not finished, and Quorate writes nothing to ZooKeeper`;
    obstacles.push({ code: 'zookeeper-migration', problem, cure: 'finish the migration' });
  }
  const { metadataVersion } = state.features;
  if (metadataVersion < OLDEST_METADATA_VERSION) {
    const problem = `${whose} ${METADATA_VERSION} is ${metadataVersion}, and at least ${OLDEST_METADATA_VERSION} is needed`;
    obstacles.push({ code: 'old-metadata-version', problem, cure: 'raise it with kafka-features' });
  }
  return obstacles;
}

function featureObstacles({ state }: Pick<ReplayedLog, 'state'>): Obstacle[] {
  return state.features.all().flatMap(([name, level]): Obstacle[] => {
    const max = SUPPORTED_FEATURES.get(name)?.max;
    if (level <= (max ?? 0)) return [];
    const known = max === undefined ? 'does not know that feature' : `supports at most ${max}`;
    const problem = `the feature ${name} has the level ${level}, and this release of Quorate ${known}`;
    const cure = `use a later release of Quorate, or lower the level to ${max ?? 0} with kafka-features`;
    return [{ code: 'unsupported-feature', problem, cure }];
  });
}

/** Quorate runs at kraft.version 1. Brokers beside a controller are exempt: `quorate server` checks their release. */
export function brokerObstacles({ state }: Pick<ReplayedLog, 'state'>, controllerIds: readonly number[]): Obstacle[] {
  const rejected = state.brokers
    .all()
    .filter(({ features }) => !features.some(({ name, maxVersion }) => name === KRAFT_VERSION && maxVersion >= 1))
    .flatMap(({ brokerId }) => (controllerIds.includes(brokerId) ? [] : [brokerId]));
  if (rejected.length === 0) return [];
  const problem = `Quorate needs brokers of Kafka 3.9 or newer, and would reject these at their next start: ${rejected.join(', ')}`;
  return [{ code: 'old-brokers', problem, cure: 'upgrade and restart them, or unregister them' }];
}

function obstacleOf({ code, message: problem }: Failure): Obstacle {
  switch (code) {
    case 'CLUSTER_AUTHORIZATION_FAILED': {
      const rights = 'CLUSTER_ACTION (to follow the log) and DESCRIBE (to see the quorum)';
      return { code: 'missing-right', problem, cure: `use a principal with the permissions ${rights} on the cluster` };
    }
    case 'INCONSISTENT_CLUSTER_ID':
      return { code: 'other-cluster', problem, cure: "check the controllers' addresses and the cluster id" };
    case 'CORRUPT':
    case 'MALFORMED_MESSAGE':
    case 'UNSUPPORTED_VERSION':
      return { code: 'unreadable-metadata', problem, cure: LATER_RELEASE };
    default:
      return {
        code: 'not-following',
        problem,
        cure: "check that Kafka's controllers run and have a leader, and that addresses, certificates and credentials are correct",
      };
  }
}
