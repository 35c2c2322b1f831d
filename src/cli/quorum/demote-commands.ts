/** `quorate brokers demote` and `promote`. */
import { usageError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import { counted, sentence } from '../../base/text/sentences.ts';
import type { Admin } from '../../client/admin.ts';
import {
  brokersOf,
  keptLines,
  leadershipsOf,
  RAISES_LEVEL,
  rejectIfDemotionUnknown,
  sicknessWarnings,
} from '../../client/partitions/demotions.ts';
import type { DescribeLeadershipsReply } from '../../schema/commands/commands.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { command, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { argument, DRY_RUN, idNumber, option, wholeNumber } from '../options.ts';
import { DEFAULT_WAIT_SECONDS, MAX_WAIT_SECONDS, repeatCheck } from './wait-option.ts';

const IDS = argument('[ids...]', 'the ids of the brokers').argParser(
  (text, before: readonly number[] | undefined): readonly number[] => [...(before ?? []), idNumber(text)],
);
const RACK = option('--rack <name>', 'all brokers that are in this rack now');
const WAIT = option(
  '--wait <seconds>',
  `wait at most this long until the leaders have moved; 0: do not wait (default: ${DEFAULT_WAIT_SECONDS})`,
  wholeNumber(0, MAX_WAIT_SECONDS),
);
const REASON = option('--reason <text>', 'a note that tells other operators why the brokers are demoted');
const FORCE = option(
  '--force',
  'demote even if more than half of all brokers would then be demoted, or no healthy broker is left to take over',
);
const DEMOTE = [RACK, REASON, FORCE, WAIT, DRY_RUN, YES, IDS] as const;
const PROMOTE = [RACK, WAIT, DRY_RUN, IDS] as const;

export const DEMOTE_COMMAND = command(
  'demote',
  'move partition leadership away from brokers until you promote them, for example before maintenance',
  DEMOTE,
  (context, options, ids) => withAdmin(context.io, options, (admin) => demote(context, admin, options, ids)),
);
export const PROMOTE_COMMAND = command(
  'promote',
  'let demoted or recovering brokers lead again',
  PROMOTE,
  (context, options, ids) => withAdmin(context.io, options, (admin) => promote(context, admin, options, ids)),
);

type Ids = readonly number[] | undefined;

async function demote(
  { io, print }: CliContext,
  admin: Admin,
  options: OptionsOf<typeof DEMOTE>,
  ids: Ids,
): Promise<void> {
  const brokerIds = await chosenBrokers(admin, options, ids);
  const dryRun = options.dryRun === true;
  const request = {
    kind: 'DemoteBrokers',
    brokerIds,
    reason: options.reason ?? '',
    force: options.force === true,
  } as const;
  const { raisesQuorateVersion } = await admin.execute({ ...request, validateOnly: true });
  const warnings = await sicknessWarnings(admin, 'demote', brokerIds);
  if (!dryRun) {
    if (raisesQuorateVersion) await confirm(io, options, RAISES_LEVEL);
    await admin.execute({ ...request, validateOnly: false });
  }
  const found = await waitForLeaders(io, admin, options, brokerIds, 'movablePartitions');
  const { movablePartitions, keptPartitions, topics } = found;
  const moving = `${counted(movablePartitions, 'partition')} ${dryRun ? 'would' : 'will'} get another leader.`;
  const moved = keptPartitions === 0 ? 'All leaders have moved.' : 'All leaders that can move have moved.';
  print(
    {
      ids: brokerIds,
      movablePartitions,
      keptPartitions,
      topics,
      raisesQuorateVersion,
      dryRun,
      ...(warnings.length > 0 && { warnings }),
    },
    () => [
      `${stateText(brokerIds, 'demoted', dryRun)} ${dryRun || movablePartitions > 0 ? moving : moved}`,
      ...keptLines(found),
      ...warnings,
      ...(dryRun && raisesQuorateVersion ? [`${RAISES_LEVEL}.`] : []),
    ],
  );
}

async function promote(
  { io, print }: CliContext,
  admin: Admin,
  options: OptionsOf<typeof PROMOTE>,
  ids: Ids,
): Promise<void> {
  const brokerIds = await chosenBrokers(admin, options, ids);
  const dryRun = options.dryRun === true;
  const warnings = await sicknessWarnings(admin, 'promote', brokerIds);
  await admin.execute({ kind: 'PromoteBrokers', brokerIds, validateOnly: dryRun });
  const found = await waitForLeaders(io, admin, options, brokerIds, 'returnablePartitions');
  const { returnablePartitions, laggingPartitions } = found;
  const moving = `${counted(returnablePartitions, 'partition')} ${dryRun ? 'would' : 'will'} return to the preferred leader.`;
  const moved = laggingPartitions === 0 ? 'All leaders have moved back.' : 'All leaders that can move back have moved.';
  const lagging = `The preferred replica of ${counted(laggingPartitions, 'partition')} must ${warnings.length > 0 ? 'be well and ' : ''}catch up first.`;
  print(
    { ids: brokerIds, returnablePartitions, laggingPartitions, dryRun, ...(warnings.length > 0 && { warnings }) },
    () => [
      `${stateText(brokerIds, 'promoted', dryRun)} ${dryRun || returnablePartitions > 0 ? moving : moved}`,
      ...(laggingPartitions === 0 ? [] : [lagging]),
      ...warnings,
    ],
  );
}

async function chosenBrokers(admin: Admin, { rack }: OptionsOf<[typeof RACK]>, ids: Ids): Promise<readonly number[]> {
  const brokerIds = await brokersOf(admin, ids ?? [], rack ?? null);
  if (brokerIds.length === 0) throw usageError('give the ids of brokers, or --rack; quorate brokers list shows them');
  await rejectIfDemotionUnknown(admin);
  return brokerIds;
}

/** Waits until the count is 0, and fails if it is not. A dry run and `--wait 0` only read the counts. */
async function waitForLeaders(
  io: CliIo,
  admin: Admin,
  { wait, dryRun }: OptionsOf<[typeof WAIT, typeof DRY_RUN]>,
  brokerIds: readonly number[],
  count: 'movablePartitions' | 'returnablePartitions',
): Promise<DescribeLeadershipsReply> {
  const read = (): Promise<DescribeLeadershipsReply> => leadershipsOf(admin, brokerIds);
  if (dryRun === true || wait === 0) return read();
  const problemOf = (found: DescribeLeadershipsReply): string | undefined =>
    found[count] === 0 ? undefined : `${counted(found[count], 'leader')} must still move`;
  const found = await repeatCheck(io, wait ?? true, read, problemOf);
  const problem = problemOf(found);
  if (problem === undefined) return found;
  throw new QuorateError(
    'REQUEST_TIMED_OUT',
    `the change is made, but ${problem}; to go on waiting, run the command again`,
  );
}

function stateText(brokerIds: readonly number[], state: string, dryRun: boolean): string {
  const [noun, verb] = brokerIds.length === 1 ? ['broker', 'is'] : ['brokers', 'are'];
  return sentence(`${noun} ${brokerIds.join(', ')} ${dryRun ? 'can be' : verb} ${state}`);
}
