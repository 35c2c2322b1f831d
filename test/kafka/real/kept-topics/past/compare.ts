/** Finds what applications see differently in a restored topic and in its twin. */
import { isDeepStrictEqual } from 'node:util';
import type { Past } from './draw.ts';

interface Message {
  readonly offset: number;
  readonly key: string;
  readonly value: string;
}

interface PartitionReading {
  readonly start: number;
  readonly end: number;
  /** Where the share group goes on; −1: it has no position. */
  readonly shareGroup: number;
  readonly replicas: number;
  /** Those that a consumer with read_committed gets. */
  readonly messages: readonly Message[];
  readonly groups: Readonly<Record<string, number>>;
}

export interface Reading {
  readonly configs: Readonly<Record<string, string>>;
  readonly partitions: readonly PartitionReading[];
}

export interface Difference {
  readonly text: string;
  /** The command has named the difference if it has given one of these codes. */
  readonly codes: readonly string[];
}

/** No gap has this code. The test adds it if the list of kept topics has warned of share groups. */
export const SHARE_GROUPS = 'share-groups';
const TIERING = /^(remote|local)\./;
const LOSSES = ['no-log', 'damaged', 'out-of-sync', 'no-leader-log', 'no-early-segments', 'unknown-transaction'];

export function differences(restored: Reading, twin: Reading, past: Past): readonly Difference[] {
  const { isCompacted, lastSteps } = past;
  // The coordinator may send the twin the marker of a transaction that ends after the deletion twice.
  const mayHaveMoreMarkers = lastSteps[lastSteps.indexOf('delete') - 1]?.startsWith('begin') === true;
  const found: Difference[] = [];
  const compare = (what: string, got: unknown, wanted: unknown, codes: readonly string[] = []): void => {
    if (!isDeepStrictEqual(got, wanted))
      found.push({ text: `${what}: ${JSON.stringify(got)}, and the twin has ${JSON.stringify(wanted)}`, codes });
  };
  for (const name of Object.keys({ ...restored.configs, ...twin.configs }))
    compare(name, restored.configs[name], twin.configs[name], [
      TIERING.test(name) ? 'no-tiering' : `dropped-config:${name}`,
    ]);
  compare('partitions', restored.partitions.length, twin.partitions.length);
  twin.partitions.forEach((wanted, index) => {
    const got = restored.partitions[index];
    if (got === undefined) return;
    const losses = LOSSES.map((kind) => `${kind}:${index}`);
    const from = Math.max(got.start, wanted.start);
    const read = ({ messages }: PartitionReading): readonly Message[] => {
      const shared = messages.filter(({ offset }) => offset >= from);
      // Each replica is compacted at another time.
      return isCompacted ? shared.filter((each) => each === shared.findLast(({ key }) => key === each.key)) : shared;
    };
    // A group whose offset lies before the start reads from there.
    const positions = ({ groups }: PartitionReading): unknown =>
      Object.entries(groups).map(([group, offset]) => [group, Math.max(offset, from)]);
    const startCodes = got.start < wanted.start ? [`unknown-start:${index}`] : losses;
    // A log may start earlier if compaction has removed all messages in between.
    const isEmptyBefore = isCompacted && got.start < wanted.start && got.messages.every(({ offset }) => offset >= from);
    if (!isEmptyBefore) compare(`start of ${index}`, got.start, wanted.start, startCodes);
    if (!mayHaveMoreMarkers || got.end > wanted.end) compare(`end of ${index}`, got.end, wanted.end, losses);
    compare(`share group of ${index}`, got.shareGroup, wanted.shareGroup, [SHARE_GROUPS]);
    compare(`replicas of ${index}`, got.replicas, wanted.replicas);
    compare(`messages of ${index}`, read(got), read(wanted), losses);
    compare(`groups of ${index}`, positions(got), positions(wanted), ['unread-offsets', 'unclear-offsets', ...losses]);
  });
  return found;
}

/** For twins whose offsets differed before the deletion. It compares the newest value of each key. */
export function differencesOfValues(restored: Reading, twin: Reading): readonly Difference[] {
  return twin.partitions.flatMap(({ messages }, index) => {
    const newest = ({ key }: Message, among: readonly Message[] = []): string | undefined =>
      among.findLast((each) => each.key === key)?.value;
    const got = restored.partitions[index]?.messages;
    // Only the first message can be behind the start of the other topic.
    const wrong = messages.slice(1).filter((each) => newest(each, got) !== newest(each, messages));
    return wrong.map(({ key }) => ({
      text: `key ${key} of ${index}`,
      codes: LOSSES.map((kind) => `${kind}:${index}`),
    }));
  });
}
