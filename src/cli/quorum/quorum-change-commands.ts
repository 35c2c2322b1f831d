/** `quorate quorum add-controller`, `remove-controller`, `replace-controller`, `transfer-leader`. */

import { usageError } from '../../base/common-errors.ts';
import { parseUuid, type Uuid } from '../../base/uuid.ts';
import {
  addVoter,
  type ChangeOptions,
  fewVotersWarning,
  removeVoter,
  replaceVoter,
  replicaName,
} from '../../client/voter-changes.ts';
import type { ReplicaDescription } from '../../schema/descriptions.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { whereToAsk, withAdmin } from '../connection/cluster-access.ts';
import { idNumber, option } from '../options.ts';

const TRIAL = option('--dry-run', 'check whether the change is allowed, change nothing');
const CONTROLLER = option('--controller-id <id>', "the controller's node id", idNumber).makeOptionMandatory();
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
  command(
    'replace-controller',
    'replace a voter with another controller, or give a controller its vote back after a repair or a new disk',
    REPLACE,
    replace,
  ),
  command('transfer-leader', 'make another voter the leader of the quorum (the active controller)', TRANSFER, transfer),
);

function parseDirectoryId(text: string): Uuid {
  const id = parseUuid(text);
  if (id === null) throw usageError(`'${text}' is not a directory id, which has 22 characters; see quorum describe`);
  return id;
}

async function add(context: CliContext, options: OptionsOf<typeof ADD>): Promise<void> {
  const autoJoin = (await whereToAsk(options)).config?.quorum.autoJoin === true;
  const added = await withAdmin(context.io, options, (admin) =>
    addVoter(admin, options.controllerId, options.controllerDirectoryId, { dryRun: options.dryRun === true, autoJoin }),
  );
  report(
    context,
    options,
    { added: keyOf(added) },
    `${replicaName(added)} ${options.dryRun ? 'may become' : 'is'} a voter`,
  );
}

async function remove(context: CliContext, options: OptionsOf<typeof REMOVE>): Promise<void> {
  const { io } = context;
  const dryRun = options.dryRun === true;
  await withAdmin(io, options, async (admin) => {
    const warning = fewVotersWarning(await admin.describeQuorum());
    const asks = warning !== null && io.ask !== null && options.yes !== true;
    const warn = (): void => {
      // With JSON output, the warning is part of the result, because scripts parse standard error.
      if (warning !== null && (asks || context.format === 'text')) io.err(`warning: ${warning}\n`);
    };
    const removed = await removeVoter(admin, options.controllerId, options.controllerDirectoryId, {
      dryRun,
      confirm: (what) => {
        warn();
        return confirm(io, options, what, !asks);
      },
    });
    if (dryRun) warn();
    const what = `${replicaName(removed)} ${dryRun ? 'may be removed' : 'is no longer a voter'}`;
    report(context, options, { removed: keyOf(removed), warning }, what);
  });
}

async function replace(context: CliContext, options: OptionsOf<typeof REPLACE>): Promise<void> {
  const { controllerId, newControllerId = controllerId } = options;
  const { removed, added } = await withAdmin(context.io, options, (admin) =>
    replaceVoter(context.io, admin, controllerId, newControllerId, changeOptions(context, options)),
  );
  const what = `${replicaName(added)} ${options.dryRun ? 'may take' : 'has taken'} the place of ${replicaName(removed)}`;
  report(context, options, { removed: keyOf(removed), added: keyOf(added) }, what);
}

function changeOptions({ io }: CliContext, options: OptionsOf<[typeof TRIAL, typeof YES]>): ChangeOptions {
  return { dryRun: options.dryRun === true, confirm: (what) => confirm(io, options, what, true) };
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

function keyOf({ id, directoryId: directory }: ReplicaDescription): object {
  return { id, directoryId: directory };
}
