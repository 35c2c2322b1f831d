/**
 * Restores a deleted topic. The active controller brings back its messages and configs. The client then checks the logs
 * and commits the groups' offsets with its own login, so that nobody sets an offset who could not do so with Kafka's
 * tools.
 *
 * Invariants:
 * 1. A plan changes nothing.
 * 2. A restore accepts only the gaps of its plan.
 * 3. The nodes give up the kept files only if the brokers serve the same logs, and every group has the offsets that the
 *    plan has promised.
 */
import { must } from '../../base/assert.ts';
import { stateError } from '../../base/common-errors.ts';
import type { GroupObstacle, GroupObstacles, GroupOffsets } from '../../brokers/group-offsets.ts';
import type {
  GroupOffset,
  KeptTopic,
  RestoreTopicCommand,
  RestoreTopicReply,
  UncheckedTopic,
} from '../../schema/commands/kept-topics.ts';
import type { Admin } from '../admin.ts';
import type { GroupRequests, LogRequests } from '../broker-requests.ts';
import { logDifferences } from './log-differences.ts';
import { repeatUntilDone, type WaitingHost } from './waiting.ts';

/** The requests for these are in flight together. */
const GROUPS_AT_ONCE = 100;
/** Long enough for the election of a coordinator or of a leader, and for a broker to open the logs. */
const BROKER_WAIT_MS = 20_000;

export interface RestoreAccess {
  readonly host: WaitingHost;
  readonly admin: Pick<Admin, 'execute'>;
  readonly groups: GroupRequests;
  readonly logs: LogRequests;
}

export type RestoreRequest = Pick<RestoreTopicCommand, 'name' | 'topicId' | 'newName' | 'retentionMs'>;

export interface RestoredGroup {
  readonly groupId: string;
  /** Why it does not get its offsets, as a clause; null: it does. */
  readonly problem: string | null;
}

export interface RestorePlan {
  readonly topic: KeptTopic;
  readonly request: RestoreRequest;
  /** An earlier restore has created the topic, so only the check and the groups are left. */
  readonly exists: boolean;
  /** How the topic will differ, each as a clause. */
  readonly gaps: readonly string[];
  readonly gapCodes: readonly string[];
  readonly groups: readonly RestoredGroup[];
  /** Why the result cannot be checked, as a clause; null: it can. */
  readonly whyUnchecked: string | null;
}

export interface RestoreResult {
  /** How the brokers' logs differ from the kept ones, each as a clause. If they do, no group gets its offsets. */
  readonly differences: readonly string[];
  readonly whyUnchecked: string | null;
  readonly groups: readonly RestoredGroup[];
  /** Those that lack their offsets, although the plan has promised them. */
  readonly missedGroups: number;
}

export async function planRestore(access: RestoreAccess, asked: RestoreRequest): Promise<RestorePlan> {
  const reply = await run(access, { ...asked, acceptedGaps: [], validateOnly: true });
  const { stage, gaps, gapCodes, offsets } = reply;
  const topic = must(reply.topic, 'a plan names its topic');
  const groups = await askGroups(asked.newName, offsets, (part) => access.groups('groupObstacles', part));
  const exists = stage === 'EXISTS';
  const trial = exists && reply.unchecked === null ? [] : await access.logs({ topic: asked.newName, replicas: [] });
  const whyUnchecked = typeof trial === 'string' ? trial : null;
  return { topic, request: { ...asked, topicId: topic.topicId }, exists, gaps, gapCodes, groups, whyUnchecked };
}

export async function carryOutRestore(access: RestoreAccess, plan: RestorePlan): Promise<RestoreResult> {
  // A controller of release 0.6.0 has no codes.
  const acceptedGaps = plan.gapCodes.length > 0 ? plan.gapCodes : plan.gaps;
  const command = { ...plan.request, acceptedGaps, validateOnly: false };
  const { stage, gaps, offsets, unchecked } = await run(access, command);
  if (stage === 'PLANNED') {
    const what = gaps.filter((gap) => !plan.gaps.includes(gap)).join('; ');
    throw stateError(`nothing was restored, because the cluster has changed: ${what}. Run the same command again`);
  }
  const found = unchecked === null ? [] : (plan.whyUnchecked ?? (await checkLogs(access, unchecked)));
  if (typeof found !== 'string' && found.length > 0)
    return { differences: found, whyUnchecked: null, groups: [], missedGroups: 0 };
  const groups = await restoreGroups(access, plan, offsets);
  const known = new Set(plan.exists ? [] : plan.groups.flatMap((each) => (each.problem === null ? [] : each.groupId)));
  const missedGroups = groups.filter(({ groupId, problem }) => problem !== null && !known.has(groupId)).length;
  const whyUnchecked = typeof found === 'string' ? found : null;
  if (unchecked !== null && whyUnchecked === null && missedGroups === 0)
    await run(access, { ...command, checkedTopicId: unchecked.topicId }); // invariant 3
  return { differences: [], whyUnchecked, groups, missedGroups };
}

function run({ host, admin }: RestoreAccess, command: Omit<RestoreTopicCommand, 'kind'>): Promise<RestoreTopicReply> {
  return repeatUntilDone(
    host,
    () => admin.execute({ kind: 'RestoreTopic', ...command }),
    ({ stage, waitsFor }) => (stage === 'WAITING' ? (waitsFor ?? 'the nodes') : null),
  );
}

function checkLogs(access: RestoreAccess, unchecked: UncheckedTopic): Promise<readonly string[] | string> {
  const { host } = access;
  const endMs = host.monotonicMs() + BROKER_WAIT_MS;
  return repeatUntilDone(
    host,
    () => logDifferences(access, unchecked),
    (found) => (found.length > 0 && host.monotonicMs() < endMs ? 'the brokers to serve the messages' : null),
  );
}

function restoreGroups(
  { host, groups }: RestoreAccess,
  plan: RestorePlan,
  offsets: readonly GroupOffset[],
): Promise<readonly RestoredGroup[]> {
  const endMs = host.monotonicMs() + BROKER_WAIT_MS;
  const mayWorkLater = (result: GroupObstacles | string): boolean =>
    typeof result === 'string'
      ? !plan.groups.some(({ problem }) => problem?.includes(result))
      : [...result.values()].some(({ kind }) => kind === 'later');
  return askGroups(plan.request.newName, offsets, (part) =>
    repeatUntilDone(
      host,
      () => groups('commitOffsets', { ...part, isRepeated: plan.exists }),
      (result) => (mayWorkLater(result) && host.monotonicMs() < endMs ? "the groups' coordinators" : null),
    ),
  );
}

/** `ask` returns a text if the brokers cannot be asked. */
async function askGroups(
  topic: string,
  offsets: readonly GroupOffset[],
  ask: (part: GroupOffsets) => Promise<GroupObstacles | string>,
): Promise<readonly RestoredGroup[]> {
  const byGroup = new Map<string, GroupOffset[]>(offsets.map(({ groupId }) => [groupId, []]));
  for (const offset of offsets) byGroup.get(offset.groupId)?.push(offset);
  const [all, results]: [[string, GroupOffset[]][], RestoredGroup[]] = [[...byGroup], []];
  for (let from = 0; from < all.length; from += GROUPS_AT_ONCE) {
    const groups = new Map(all.slice(from, from + GROUPS_AT_ONCE));
    const result = await ask({ topic, groups });
    for (const groupId of groups.keys())
      results.push({ groupId, problem: typeof result === 'string' ? result : textOf(result.get(groupId), topic) });
  }
  return results;
}

function textOf(obstacle: GroupObstacle | undefined, topic: string): string | null {
  if (obstacle === undefined) return null;
  switch (obstacle.kind) {
    case 'running':
      return 'consumers are running, and Kafka lets only those commit. Stop them, and wait until their sessions have ended';
    case 'no-group-right':
      return 'your principal at the brokers lacks the permission Read on the group';
    case 'no-topic-right':
      return `your principal at the brokers lacks the permission Read on the topic ${topic}`;
    default:
      return obstacle.error;
  }
}
