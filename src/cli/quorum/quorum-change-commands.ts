/** `quorate quorum add-controller`, `remove-controller`, `replace-controller`, `transfer-leader`. */

import { usageError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import { parseUuid, type Uuid, ZERO_UUID } from '../../base/uuid.ts';
import type { Admin } from '../../client/admin.ts';
import { lagOf, msSince, SILENT_MS } from '../../client/health/voter-states.ts';
import type { VoterChange } from '../../raft/membership/voter-changes.ts';
import { SUPPORTED_KRAFT_VERSIONS } from '../../raft/membership/voters.ts';
import type { QuorumDescription, ReplicaDescription } from '../../schema/descriptions.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { idNumber, option } from '../options.ts';

/** How long a replacement waits for the new controller to catch up, and how often it looks. */
const CATCH_UP = { waitMs: 10_000, everyMs: 100 };

const TRIAL = option('--dry-run', 'check whether the change is allowed, change nothing');
const CONTROLLER = option('--controller-id <id>', 'the controller', idNumber).makeOptionMandatory();
const DIRECTORY = option(
  '--controller-directory-id <uuid>',
  'its directory id, if several controllers have that id',
  parseDirectoryId,
);

const ADD = [TRIAL, CONTROLLER, DIRECTORY] as const;
const REMOVE = [TRIAL, CONTROLLER, YES, DIRECTORY] as const;
const REPLACE = [
  TRIAL,
  CONTROLLER,
  YES,
  option('--new-controller-id <id>', 'id of the new voter (default: the same id)', idNumber),
] as const;
const TRANSFER = [
  TRIAL,
  option('--to <id>', 'the new leader (default: the voter that is most up to date)', idNumber),
] as const;

export const QUORUM_CHANGE_COMMANDS = group(
  command('add-controller', 'make an observer a voter', ADD, add),
  command('remove-controller', 'remove a voter, running or not', REMOVE, remove),
  command('replace-controller', 'replace a voter by another controller, or by itself on a new disk', REPLACE, replace),
  command('transfer-leader', 'hand leadership to another voter', TRANSFER, transfer),
);

function parseDirectoryId(text: string): Uuid {
  const id = parseUuid(text);
  if (id === null) throw usageError(`'${text}' is not a directory id, which has 22 characters; see quorum describe`);
  return id;
}

async function add(context: CliContext, options: OptionsOf<typeof ADD>): Promise<void> {
  const { controllerId, controllerDirectoryId } = options;
  await withAdmin(context.io, options, async (admin) => {
    const quorum = await admin.describeQuorum();
    refuseIfVoter(quorum, controllerId, controllerDirectoryId);
    const observer = observerNamed(quorum, controllerId, controllerDirectoryId);
    await admin.changeVoters(addition(observer), { dryRun: options.dryRun === true });
    const what = `${nameOf(observer)} ${options.dryRun ? 'may become' : 'is'} a voter`;
    report(context, options, { added: keyOf(observer) }, what);
  });
}

async function remove(context: CliContext, options: OptionsOf<typeof REMOVE>): Promise<void> {
  await withAdmin(context.io, options, async (admin) => {
    const voter = voterNamed(await admin.describeQuorum(), options.controllerId, options.controllerDirectoryId);
    if (options.dryRun !== true) await confirm(context.io, options, `${nameOf(voter)} will lose its vote`, true);
    await admin.changeVoters(removal(voter), { dryRun: options.dryRun === true });
    const what = `${nameOf(voter)} ${options.dryRun ? 'may be removed' : 'is no longer a voter'}`;
    report(context, options, { removed: keyOf(voter) }, what);
  });
}

/**
 * A replacement with another id is added before the old voter is removed. With the same id, the old voter must be
 * removed first.
 */
async function replace(context: CliContext, options: OptionsOf<typeof REPLACE>): Promise<void> {
  const { controllerId, newControllerId = controllerId } = options;
  await withAdmin(context.io, options, async (admin) => {
    const quorum = await admin.describeQuorum();
    const voter = voterNamed(quorum, controllerId, undefined);
    const observer = observerNamed(quorum, newControllerId, undefined);
    refuseIfGone(voter, observer);
    if (options.dryRun !== true)
      await confirm(context.io, options, `${nameOf(observer)} will take the place of ${nameOf(voter)}`, true);
    await untilCaughtUp(context, admin, observer);
    const [added, removed] = [addition(observer), removal(voter)];
    const [first, second] = newControllerId === controllerId ? [removed, added] : [added, removed];
    await admin.changeVoters(first, { dryRun: options.dryRun === true });
    // A dry run can check only the first change.
    if (options.dryRun !== true) await finish(admin, first, second);
    const what = `${nameOf(observer)} ${options.dryRun ? 'may take' : 'has taken'} the place of ${nameOf(voter)}`;
    report(context, options, { removed: keyOf(voter), added: keyOf(observer) }, what);
  });
}

/**
 * The leader reports observers for minutes after they have stopped. So the observer may be the directory that was
 * replaced earlier. Then the running voter would be removed without a replacement.
 */
function refuseIfGone(voter: ReplicaDescription, observer: ReplicaDescription): void {
  const silentMs = (voter.lastFetchTimestampMs ?? 0) - (observer.lastFetchTimestampMs ?? 0);
  if (silentMs <= SILENT_MS) return;
  const what = `${nameOf(voter)} is running, and ${nameOf(observer)}, which would replace it, last answered ${silentMs} ms earlier`;
  throw new QuorateError(
    'UNSAFE_VOTER_CHANGE',
    `${what}: either this was done already, or you must start the new one first. Nothing was changed`,
  );
}

/**
 * The leader adds only an observer that has caught up. Without this wait, it would refuse only after the old voter was
 * removed.
 */
async function untilCaughtUp({ io }: CliContext, admin: Admin, { id, directoryId }: ReplicaDescription): Promise<void> {
  for (let waitedMs = 0; ; waitedMs += CATCH_UP.everyMs) {
    const quorum = await admin.describeQuorum();
    const observer = observerNamed(quorum, id, directoryId ?? undefined);
    if ((msSince(observer.lastCaughtUpTimestampMs, quorum) ?? Number.POSITIVE_INFINITY) <= SILENT_MS) return;
    if (waitedMs >= CATCH_UP.waitMs) {
      const what = `${nameOf(observer)} is ${lagOf(observer, quorum)} records behind`;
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

async function transfer(context: CliContext, options: OptionsOf<typeof TRANSFER>): Promise<void> {
  const dryRun = options.dryRun === true;
  const { to } = await withAdmin(context.io, options, (admin) =>
    admin.transferLeadership(options.to ?? null, { dryRun }),
  );
  report(context, options, { transferredTo: to }, `Leadership ${dryRun ? 'would go' : 'goes'} to controller ${to}`);
}

function report({ print }: CliContext, options: OptionsOf<[typeof TRIAL]>, data: object, sentence: string): void {
  const dryRun = options.dryRun === true;
  print({ ...data, dryRun }, () => [`${sentence}${dryRun ? ' (nothing was changed)' : ''}.`]);
}

function observerNamed(quorum: QuorumDescription, id: number, directory: Uuid | undefined): ReplicaDescription {
  const what =
    'follows as an observer: start it (format its directory with --no-initial-controllers), and wait until quorum describe shows it';
  return only(quorum.observers, id, directory, what);
}

/** Otherwise the search among observers would fail, and advise to format the voter's directory. */
function refuseIfVoter({ voters, observers }: QuorumDescription, id: number, directory: Uuid | undefined): void {
  const voter = voters.find((each) => each.id === id && (directory ?? each.directoryId) === each.directoryId);
  if (voter === undefined || (directory === undefined && observers.some((each) => each.id === id))) return;
  throw new QuorateError('DUPLICATE_VOTER', `${nameOf(voter)} is already a voter: there is nothing to do`);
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

function keyOf({ id, directoryId: directory }: ReplicaDescription): object {
  return { id, directoryId: directory };
}

function nameOf({ id, directoryId: directory }: ReplicaDescription): string {
  return `Controller ${id} with directory ${directory ?? 'not known yet'}`;
}
