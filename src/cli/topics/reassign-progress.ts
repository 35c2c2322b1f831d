/** `quorate partitions reassign verify` and `list`: show the progress of reassignments. */

import { diskRequests } from '../../client/broker-requests.ts';
import {
  comingReplicas,
  type NamedPartition,
  nameOf,
  type TopicPartition,
} from '../../client/partitions/described-partitions.ts';
import { type Misplaced, verifyPlacements } from '../../client/partitions/reassign-directories.ts';
import { type EndedMove, listMoves, type Verified, verifyPlan } from '../../client/partitions/reassign-progress.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { option } from '../options.ts';
import { byName, IGNORE_LOG_DIRS, PLAN_FILE, readReassignment } from './reassignment-file.ts';

export const VERIFY = [
  PLAN_FILE,
  IGNORE_LOG_DIRS,
  BROKER_COMMAND_CONFIG,
  option('--watch', 'print progress until all is done'),
] as const;
export const LIST = [option('--watch', 'print progress until nothing is moving')] as const;

/** Interval between two updates. */
const WATCH_MS = 1_000;

/** One partition, as data and as text. */
interface Line {
  readonly data: TopicPartition & { readonly [field: string]: unknown };
  readonly text: string;
  /** Text that changes during the move. Only --watch prints it. */
  readonly progress: string;
  readonly isDone: boolean;
}

export async function listReassignments(context: CliContext, options: OptionsOf<typeof LIST>): Promise<void> {
  await withAdmin(context.io, options, async (admin) => {
    let moving: readonly NamedPartition[] = [];
    const readLines = async (): Promise<readonly Line[]> => {
      const listed = await listMoves(admin, moving);
      moving = listed.moving.toSorted(byName);
      return [...moving.map(movingLine), ...listed.ended.map(endedLine)];
    };
    if (options.watch === true) await watch(context, readLines);
    else
      printLines(context, await readLines(), 'Current partition reassignments:', 'No partition reassignments found.');
  });
}

function printLines({ print }: CliContext, lines: readonly Line[], title: string, ifNone = title): void {
  const data = lines.map((line) => line.data);
  print(data, () => (lines.length === 0 ? [ifNone] : [title, ...lines.map(({ text }) => text)]));
}

function movingLine({ topic, partition, replicas, addingReplicas, removingReplicas, isr }: NamedPartition): Line {
  const part = (name: string, ids: readonly number[]): string =>
    ids.length === 0 ? '' : ` ${name}: ${ids.join(',')}.`;
  const texts = [part('adding', addingReplicas), part('removing', removingReplicas), part('in sync', isr)];
  return {
    data: { topic, partition, replicas, adding: addingReplicas, removing: removingReplicas, isr },
    text: `${nameOf({ topic, partition })}: replicas: ${replicas.join(',')}.${texts.join('')}`,
    progress: '',
    isDone: false,
  };
}

function endedLine({ before, state }: EndedMove): Line {
  const outcome = state === 'completed' ? '' : ', and did not get the new replicas';
  const text = `${nameOf(before)}: no longer being moved${outcome}.`;
  return { data: { ...movingLine(before).data, state }, text, progress: '', isDone: true };
}

export async function verifyReassignment(context: CliContext, options: OptionsOf<typeof VERIFY>): Promise<void> {
  const { partitions: wanted, placements } = readReassignment(options.reassignmentJsonFile, options);
  await withAdmin(context.io, options, async (admin) => {
    const sources = { admin, disksOf: diskRequests(context.io, admin, options) };
    const readLines = async (): Promise<readonly Line[]> => {
      const verified = await verifyPlan(admin, wanted, verifiedLine);
      const misplaced = await verifyPlacements(sources, placements);
      return verified.map((line) => withDirectory(line, misplaced.get(nameOf(line.data))));
    };
    const lines = options.watch === true ? await watch(context, readLines) : await readLines();
    if (options.watch !== true) printLines(context, lines, 'Status of partition reassignment:');
    if (!lines.every(({ isDone }) => isDone)) context.exitWith(EXIT_CODES.unhealthy);
  });
}

function verifiedLine({ wanted: { topic, partition, replicas: wanted }, now, state }: Verified): Line {
  const name = nameOf({ topic, partition });
  const rather = `replica set is ${now && comingReplicas(now).join(',')} rather than ${wanted.join(',')}`;
  const texts = {
    missing: `There is no partition ${name}.`,
    'other-replicas': `There is no active reassignment of partition ${name}, but ${rather}.`,
    'in-progress': `Reassignment of partition ${name} is still in progress.`,
    completed: `Reassignment of partition ${name} is completed.`,
  };
  return {
    data: { topic, partition, state, wanted, replicas: now?.replicas ?? [], isr: now?.isr ?? [] },
    text: texts[state],
    progress: state === 'in-progress' ? ` In sync: ${now?.isr.join(',')}.` : '',
    isDone: state === 'completed',
  };
}

/** A partition that has its brokers is done only when its replicas are in their directories too. */
function withDirectory(line: Line, misplaced: (Misplaced & { readonly isMoving: boolean }) | undefined): Line {
  if (misplaced === undefined || !line.isDone) return line;
  const { isMoving, fromPath, toDirectory } = misplaced;
  const replica = `${nameOf(misplaced)} on broker ${toDirectory.brokerId}`;
  const text = isMoving
    ? `The move of ${replica} to ${toDirectory.path} is still in progress.`
    : `There is no active move of ${replica}, but it is in ${fromPath ?? 'no directory'} rather than ${toDirectory.path}.`;
  return {
    data: { ...line.data, state: isMoving ? 'in-progress' : 'other-directory' },
    text,
    progress: '',
    isDone: false,
  };
}

/** Prints each partition when it changes, until no partition is moving. Returns the last lines. */
async function watch(
  { io, printItem }: CliContext,
  readLines: () => Promise<readonly Line[]>,
): Promise<readonly Line[]> {
  let before = new Map<string, Line>();
  for (;;) {
    const lines = await readLines();
    const now = new Map(lines.map((line) => [nameOf(line.data), line]));
    for (const [name, line] of now)
      if (progressOf(before.get(name)) !== progressOf(line)) printItem(line.data, () => progressOf(line) ?? '');
    const isWaitedFor = lines.some(({ data, isDone }) => !isDone && (data.state ?? 'in-progress') === 'in-progress');
    if (!isWaitedFor) return lines;
    before = now;
    await io.pause(WATCH_MS);
  }
}

function progressOf(line: Line | undefined): string | undefined {
  return line === undefined ? undefined : line.text + line.progress;
}
