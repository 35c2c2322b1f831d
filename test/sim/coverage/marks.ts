/** Marks in rare branches of the product, and how often each must be reached, so that unreached ones are noticed. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Counters } from '../counters.ts';
import type { CoverageMinimum } from './minimums.ts';

/** Marks with a variable part: the beginning, and the ends that the simulator can reach. */
const ENDS: Readonly<Record<string, readonly string[]>> = {
  'controller: ISR change refused, ': [
    ...['FENCED_LEADER_EPOCH', 'INELIGIBLE_REPLICA', 'INVALID_REQUEST', 'INVALID_UPDATE_VERSION'],
    'NOT_CONTROLLER',
  ],
  'controller: sweep elects, ': ['ONLINE', 'PREFERRED'],
};

/** The names of all marks in the source code. */
export function marksOfSource(): string[] {
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  return files.flatMap((file) => {
    const source = readFileSync(join('src', file), 'utf8');
    return [...source.matchAll(/\bsometimes\(([^;]*)\);/g)].flatMap(([, argument = '']) =>
      [...argument.matchAll(/'(\w+: [^']*)'|`(\w+: [^`$]*)\$/g)].flatMap(([, whole, start = '']) =>
        whole === undefined ? (ENDS[start] ?? [`${start}?`]).map((end) => start + end) : [whole],
      ),
    );
  });
}

/**
 * Marks that the simulator does not reach, and why: limits of the simulator, and branches that only guard against bugs.
 */
export const UNREACHED: Readonly<Record<string, string>> = {
  'raft: leader of another log left': 'only where disks are lost and formatted again: test/sim/formation',
  'raft: request of a cluster that was formed again refused': 'as for a leader of another log',
  'raft: told of a second leader in an epoch': 'as for a leader of another log',
  'raft: vote denied, there is a log of this cluster': 'as for a leader of another log',
  'raft: flush voided by a cut': 'a follower fetches, and so is told to cut, only when all it has is flushed',
  'storage: cut while a group is being written': 'as for a flush voided by a cut',
  'storage: new segment no longer wanted': 'as for a flush voided by a cut',
  'raft: restored with a log newer than the quorum state': 'a guard: a node with such a disk does not start',
  'driver: read of the log voided by a new start':
    'who becomes active has read all, so that no read is under way when it ends',
  'driver: standby starts again with a read under way': 'as for a read voided by a new start',
  'controller: ISR change refused, NOT_CONTROLLER':
    'a guard: the active controller has applied all that brokers have received',
  'storage: read again for a large batch': 'only in swarm runs: their batches are larger than what is read at once',
  'raft: log has overtaken a snapshot':
    'who receives a snapshot fetches no log until it is installed; planted bugs get there: unit tests of raft',
  'driver: log trimmed under a fetch':
    'the read that an answer needs would have to wait on the disk while the log is trimmed: not in 12,500 lite seeds',
  'driver: snapshot transfer dropped':
    'pieces come whole or not at all, and a disk that fails stops the node: unit tests of the driver',
  'controller: ISR change refused, OPERATION_NOT_ATTEMPTED': 'it takes two thousand million changes: unit tests',
  'controller: healing starts a job': 'only in the profile moves',
  'controller: move left as a reassignment': 'only in the profile moves',
  'controller: sweep elects, ONLINE': 'it comes every five minutes, later than any lite run ends',
};

/** Marks that need several rare events together. They only need to occur at all. */
export const RARE: ReadonlySet<string> = new Set([
  'raft: first leader without word of every voter',
  'driver: snapshot transfer goes on where it was',
  'raft: voter has joined by itself',
  'raft: stopping leader gives up on its tail',
  'raft: vote given again',
  'raft: second process of a replica gives up',
  'raft: vote denied, given to another process of the same replica',
  'controller: first heartbeat awaited beyond a session',
  'driver: follower is ahead and waits',
  'driver: heartbeat held by a transaction',
  'driver: transaction gives way',
  'driver: leadership lost within a transaction',
  'driver: local result computed again after a roll back',
  'driver: snapshot dropped by a roll back',
  'storage: no space for the quorum state',
  'storage: read overtaken by a cut',
  'client: hint of an old epoch ignored',
  'client: ISR wish overtaken by metadata',
  'driver: snapshot transfer overtaken by the log',
]);

const DEFAULT_MINIMUM = 10;

export function markCoverage(): readonly CoverageMinimum[] {
  const marks = marksOfSource().filter((mark) => !(mark in UNREACHED));
  return marks.map((mark) => ({ name: `mark.${mark}`, min: RARE.has(mark) ? 1 : DEFAULT_MINIMUM }));
}

/** One line for each mark that was not reached. */
export function formatUnreached(counters: Counters): string {
  const missing = marksOfSource().filter((mark) => counters.get(`mark.${mark}`) === 0);
  return missing.map((mark) => `  never: ${mark}${mark in UNREACHED ? ` (${UNREACHED[mark]})` : ''}`).join('\n');
}
