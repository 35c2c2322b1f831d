/** `quorate partitions reassign verify` and `list`: show the progress of reassignments. */

import { isDeepStrictEqual } from 'node:util';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { option } from '../options.ts';
import {
  comingReplicas,
  describedPartitions,
  isMoving,
  movingPartitions,
  type NamedPartition,
  nameOf,
  type TopicPartition,
} from './described-partitions.ts';
import { byName, IGNORE_LOG_DIRS, PLAN_FILE, readReassignment } from './reassignment-file.ts';

export const VERIFY = [PLAN_FILE, IGNORE_LOG_DIRS, option('--watch', 'print progress until all is done')] as const;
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
    const look = async (): Promise<readonly Line[]> => {
      const names = [...(await movingPartitions(admin)), ...moving].map(({ topic }) => topic);
      const now = await describedPartitions(admin, names, true);
      const ended = moving.flatMap((before) => endedLine(before, now.get(nameOf(before))) ?? []);
      moving = [...now.values()].filter(isMoving).sort(byName);
      return [...moving.map(movingLine), ...ended];
    };
    if (options.watch === true) await watch(context, look);
    else printLines(context, await look(), 'Current partition reassignments:', 'No partition reassignments found.');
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

/** null: it is still being moved. A move also ends when it is cancelled, or its topic is deleted. */
function endedLine(before: NamedPartition, now: NamedPartition | undefined): Line | null {
  if (now !== undefined && isMoving(now)) return null;
  const isCompleted = isDeepStrictEqual(now?.replicas, comingReplicas(before));
  const state = now === undefined ? 'missing' : isCompleted ? 'completed' : 'other-replicas';
  const text = `${nameOf(before)}: no longer being moved${isCompleted ? '' : ', and did not get the new replicas'}.`;
  return { data: { ...movingLine(before).data, state }, text, progress: '', isDone: true };
}

export async function verifyReassignment(context: CliContext, options: OptionsOf<typeof VERIFY>): Promise<void> {
  const wanted = readReassignment(options.reassignmentJsonFile, options);
  const names = wanted.map(({ topic }) => topic);
  await withAdmin(context.io, options, async (admin) => {
    const look = async (): Promise<readonly Line[]> => {
      const now = await describedPartitions(admin, names, true);
      return wanted.map((target) => verifiedLine(target, target.replicas, now.get(nameOf(target))));
    };
    const lines = options.watch === true ? await watch(context, look) : await look();
    if (options.watch !== true) printLines(context, lines, 'Status of partition reassignment:');
    if (!lines.every(({ isDone }) => isDone)) context.exitWith(EXIT_CODES.unhealthy);
  });
}

function verifiedLine({ topic, partition }: TopicPartition, wanted: readonly number[], now?: NamedPartition): Line {
  const name = nameOf({ topic, partition });
  const line = (state: string, text: string): Line => ({
    data: { topic, partition, state, wanted, replicas: now?.replicas ?? [], isr: now?.isr ?? [] },
    text,
    progress: state === 'in-progress' ? ` In sync: ${now?.isr.join(',')}.` : '',
    isDone: state === 'completed',
  });
  if (now === undefined) return line('missing', `There is no partition ${name}.`);
  if (!isDeepStrictEqual(comingReplicas(now), wanted)) {
    const rather = `replica set is ${comingReplicas(now).join(',')} rather than ${wanted.join(',')}`;
    return line('other-replicas', `There is no active reassignment of partition ${name}, but ${rather}.`);
  }
  return isMoving(now)
    ? line('in-progress', `Reassignment of partition ${name} is still in progress.`)
    : line('completed', `Reassignment of partition ${name} is completed.`);
}

/** Prints each partition when it changes, until no partition is moving. Returns the last lines. */
async function watch({ io, printItem }: CliContext, look: () => Promise<readonly Line[]>): Promise<readonly Line[]> {
  let before = new Map<string, Line>();
  for (;;) {
    const lines = await look();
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
