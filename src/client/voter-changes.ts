/** Adds, removes and replaces voters that a user names by their ids. */

import { usageError } from '../base/common-errors.ts';
import { QuorateError } from '../base/error.ts';
import type { Host } from '../base/host.ts';
import { type Uuid, ZERO_UUID } from '../base/uuid.ts';
import type { VoterChange } from '../raft/membership/voter-changes.ts';
import { SUPPORTED_KRAFT_VERSIONS } from '../raft/membership/voters.ts';
import type { QuorumDescription, ReplicaDescription } from '../schema/descriptions.ts';
import type { Admin } from './admin.ts';
import { lagOf, msSince, SILENT_MS } from './health/voter-states.ts';

/** How long a replacement waits for the new controller to catch up, and how often it looks. */
const CATCH_UP = { waitMs: 10_000, everyMs: 100 };

/** `confirm` is called before a change that cannot be undone, with what will happen. It throws to decline. */
export interface ChangeOptions {
  readonly dryRun: boolean;
  readonly confirm: (what: string) => Promise<void>;
}

/**
 * `directory`: needed if several controllers have the id. `autoJoin`: the controller may have become a voter by itself,
 * which is no error. Returns the new voter.
 */
export async function addVoter(
  admin: Admin,
  id: number,
  directory: Uuid | undefined,
  { dryRun, autoJoin }: { readonly dryRun: boolean; readonly autoJoin: boolean },
): Promise<ReplicaDescription> {
  const quorum = await admin.describeQuorum();
  const voter = findVoter(quorum, id, directory);
  if (voter !== undefined && autoJoin) return voter;
  // Otherwise the search among observers would fail, and advise to format the voter's directory.
  if (voter !== undefined)
    throw new QuorateError('DUPLICATE_VOTER', `${replicaName(voter)} is already a voter: there is nothing to do`);
  const observer = observerNamed(quorum, id, directory);
  await admin.changeVoters(addition(observer), { dryRun });
  return observer;
}

/** What the operator must know before the quorum loses one of its voters; null: it can still lose another. */
export function fewVotersWarning({ voters }: QuorumDescription): string | null {
  const add = 'add another voter first (quorate quorum add-controller)';
  if (voters.length === 3)
    return `two voters will be left, and the quorum stops if either fails; to avoid that, ${add}`;
  if (voters.length === 2) return `one voter will be left, and the quorum stops if it fails; to avoid that, ${add}`;
  return null;
}

/** For commands that remove only the broker of a node; null: it has no vote. */
export function keptVoteNote({ voters }: QuorumDescription, id: number): string | null {
  if (!voters.some((voter) => voter.id === id)) return null;
  return `node ${id} is also a voter, and keeps its vote; to remove the whole node, run: quorate cluster remove-node ${id}`;
}

export async function removeVoter(
  admin: Admin,
  id: number,
  directory: Uuid | undefined,
  { dryRun, confirm }: ChangeOptions,
): Promise<ReplicaDescription> {
  const voter = voterNamed(await admin.describeQuorum(), id, directory);
  if (!dryRun) await confirm(`${replicaName(voter)} will lose its vote`);
  await admin.changeVoters(removal(voter), { dryRun });
  return voter;
}

/**
 * A replacement with another id is added before the old voter is removed. With the same id, the old voter must be
 * removed first.
 */
export async function replaceVoter(
  io: Pick<Host, 'pause'>,
  admin: Admin,
  id: number,
  newId: number,
  { dryRun, confirm }: ChangeOptions,
): Promise<{ readonly removed: ReplicaDescription; readonly added: ReplicaDescription }> {
  const quorum = await admin.describeQuorum();
  const voter = voterNamed(quorum, id, undefined);
  const observer = observerNamed(quorum, newId, undefined);
  refuseIfGone(voter, observer);
  if (!dryRun) await confirm(`${replicaName(observer)} will take the place of ${replicaName(voter)}`);
  await untilCaughtUp(io, admin, observer);
  const [added, removed] = [addition(observer), removal(voter)];
  const [first, second] = newId === id ? [removed, added] : [added, removed];
  await admin.changeVoters(first, { dryRun });
  // A dry run can check only the first change.
  if (!dryRun) await finish(admin, first, second);
  return { removed: voter, added: observer };
}

/**
 * The leader reports observers for minutes after they have stopped. So the observer may be the directory that was
 * replaced earlier. Then the running voter would be removed without a replacement.
 */
function refuseIfGone(voter: ReplicaDescription, observer: ReplicaDescription): void {
  const silentMs = (voter.lastFetchTimestampMs ?? 0) - (observer.lastFetchTimestampMs ?? 0);
  if (silentMs <= SILENT_MS) return;
  const what = `${replicaName(voter)} is running, and ${replicaName(observer)}, which would replace it, last answered ${silentMs} ms earlier`;
  throw new QuorateError(
    'UNSAFE_VOTER_CHANGE',
    `${what}: either this was done already, or you must start the new one first. Nothing was changed`,
  );
}

/**
 * The leader adds only an observer that has caught up. Without this wait, it would refuse only after the old voter was
 * removed.
 */
async function untilCaughtUp(
  io: Pick<Host, 'pause'>,
  admin: Admin,
  { id, directoryId }: ReplicaDescription,
): Promise<void> {
  for (let waitedMs = 0; ; waitedMs += CATCH_UP.everyMs) {
    const quorum = await admin.describeQuorum();
    const observer = observerNamed(quorum, id, directoryId ?? undefined);
    if ((msSince(observer.lastCaughtUpTimestampMs, quorum) ?? Number.POSITIVE_INFINITY) <= SILENT_MS) return;
    if (waitedMs >= CATCH_UP.waitMs) {
      const what = `${replicaName(observer)} is ${lagOf(observer, quorum)} records behind`;
      throw new QuorateError('REQUEST_TIMED_OUT', `${what}; try again once it has caught up. Nothing was changed`);
    }
    await io.pause(CATCH_UP.everyMs);
  }
}

/** Makes the second change of a replacement. If that fails, the error says what was done, and how to continue. */
async function finish(admin: Admin, first: VoterChange, second: VoterChange): Promise<void> {
  try {
    await admin.changeVoters(second, { dryRun: false });
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    const done = first.kind === 'add' ? `controller ${first.voter.id} was added` : `controller ${first.id} was removed`;
    const todo = `continue with quorum ${second.kind}-controller`;
    throw new QuorateError(thrown.code, `${done}, but the next step failed: ${thrown.message}; ${todo}`);
  }
}

function observerNamed(quorum: QuorumDescription, id: number, directory: Uuid | undefined): ReplicaDescription {
  const what =
    'follows as an observer: start it (format its directory with --no-initial-controllers), and wait until quorum describe shows it';
  return only(quorum.observers, id, directory, what);
}

/** Without a directory, an id that an observer has too means the observer. */
function findVoter(
  { voters, observers }: QuorumDescription,
  id: number,
  directory: Uuid | undefined,
): ReplicaDescription | undefined {
  if (directory === undefined && observers.some((each) => each.id === id)) return undefined;
  return voters.find((each) => each.id === id && (directory ?? each.directoryId) === each.directoryId);
}

function voterNamed(quorum: QuorumDescription, id: number, directory: Uuid | undefined): ReplicaDescription {
  return only(quorum.voters, id, directory, 'is a voter: see quorum describe');
}

function only(
  replicas: readonly ReplicaDescription[],
  id: number,
  directory: Uuid | undefined,
  what: string,
): ReplicaDescription {
  const found = replicas.filter(
    (replica) => replica.id === id && (directory ?? replica.directoryId) === replica.directoryId,
  );
  const lastMs = Math.max(...found.map(({ lastFetchTimestampMs }) => lastFetchTimestampMs ?? 0));
  const [first, ...others] = found.filter(
    ({ lastFetchTimestampMs }) => lastMs - (lastFetchTimestampMs ?? 0) <= SILENT_MS,
  );
  if (first === undefined) {
    const name = directory === undefined ? `controller ${id}` : `controller ${id} with directory ${directory}`;
    throw new QuorateError('VOTER_NOT_FOUND', `no ${name} ${what}`);
  }
  if (others.length === 0) return first;
  const directories = found.map(({ directoryId: each }) => each).join(', ');
  throw usageError(`several controllers have the id ${id}; choose one with --controller-directory-id: ${directories}`);
}

function addition({ id, directoryId, endpoints }: ReplicaDescription): VoterChange {
  if (directoryId === null) {
    const message = `the directory of controller ${id} is not known yet; try again in a moment`;
    throw new QuorateError('VOTER_NOT_FOUND', message);
  }
  return { kind: 'add', voter: { id, directoryId, endpoints, kraftVersion: SUPPORTED_KRAFT_VERSIONS } };
}

/**
 * The leader compares directories only if it knows the voter's. A voter that never contacted it has no known directory.
 */
function removal({ id, directoryId: directory }: ReplicaDescription): VoterChange {
  return { kind: 'remove', id, directoryId: directory ?? ZERO_UUID };
}

export function replicaName({ id, directoryId: directory }: ReplicaDescription): string {
  return `Controller ${id} with directory ${directory ?? 'not known yet'}`;
}
