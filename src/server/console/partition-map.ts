/**
 * GET /api/partitions/map: all partitions in the order of topic names, divided into cells of equal size. The cells
 * follow from the topics alone. Problems are counted in the order of the partition table, which is several times as
 * fast.
 */
import { inTurns } from '../../base/io/in-turns.ts';
import type { DefaultMinimums } from '../../metadata/min-isr.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { partitionOf, type Topic } from '../../metadata/topics.ts';
import type { NameFilter } from '../http/request-rights.ts';
import { countRows, noCounts, PROBLEMS } from '../metrics/row-counts.ts';
import type { PartitionMap } from './api.ts';
import { withCommandLine } from './command-line.ts';
import type { ConsoleNode } from './console-node.ts';
import { type Viewer, visibleTopics } from './rights/visible-topics.ts';
import { shared } from './shared-result.ts';
import { currentTopic, type TopicOrder } from './topic-order.ts';

const MAX_CELLS = 2_000;
const FRESH_MS = 2_000;
/** Number of rows, or topics, between two checks of the clock. */
const ROWS_AT_ONCE = 4_096;
const TOPICS_AT_ONCE = 1_024;

type Cell = { -readonly [K in keyof PartitionMap['cells'][number]]: PartitionMap['cells'][number][K] };

interface Layout {
  readonly cells: Cell[];
  readonly cellSize: number;
  readonly total: number;
  /** Number of partitions before a topic's first one, by topic number; −1: there is no such topic. */
  readonly places: Int32Array;
}

/** Only the users who see all topics share a map. */
export function partitionMap(node: ConsoleNode, order: TopicOrder): (viewer: Viewer) => Promise<PartitionMap> {
  const draw = async (maySee: NameFilter | null): Promise<PartitionMap> => {
    const all = await order.get();
    const { state } = node.driver.inspect();
    const { topics, rows } =
      maySee === null ? { topics: all, rows: state.partitions.liveRows } : await inTurns(only(state, all, maySee));
    const layout = await inTurns(layOut(state, topics, rows));
    await inTurns(countProblems(state, node.metrics.survey.minimums(), layout));
    const command = withCommandLine(node, 'topics', 'describe', '--unavailable-partitions');
    return { total: layout.total, cells: layout.cells, ...command };
  };
  const ofAll = shared(FRESH_MS, () => draw(null));
  return async (viewer) => {
    const maySee = await visibleTopics(viewer);
    return maySee === null ? ofAll() : draw(maySee);
  };
}

/** The topics that the user may see, and the number of their partitions. */
function* only(
  state: ReadonlyState,
  all: readonly Topic[],
  maySee: NameFilter,
): Generator<void, { topics: Topic[]; rows: number }> {
  const found = { topics: [] as Topic[], rows: 0 };
  for (const [index, topic] of all.entries()) {
    if (index % TOPICS_AT_ONCE === 0) yield;
    if (!maySee(topic.name)) continue;
    found.topics.push(topic);
    found.rows += currentTopic(state, topic)?.partitionCount ?? 0;
  }
  return found;
}

function* layOut(state: ReadonlyState, topics: readonly Topic[], rows: number): Generator<void, Layout> {
  const cellSize = Math.max(1, Math.ceil(rows / MAX_CELLS));
  const cells: Cell[] = [];
  const places = new Int32Array(topics.reduce((max, { number }) => Math.max(max, number + 1), 0)).fill(-1);
  let total = 0;
  for (const [index, ordered] of topics.entries()) {
    if (index % TOPICS_AT_ONCE === 0) yield;
    const topic = currentTopic(state, ordered);
    if (topic === null) continue;
    places[topic.number] = total;
    let cell = cells.at(-1);
    if (cell !== undefined && cell.partitions < cellSize && topic.partitionCount > 0) cell.topics++;
    for (let at = 0; at < topic.partitionCount;) {
      if (cell === undefined || cell.partitions === cellSize) {
        const problems = { offline: 0, underMinIsr: 0, underReplicated: 0 };
        cell = { topic: topic.name, firstPartition: at, topics: 0, partitions: 0, ...problems };
        cells.push(cell);
      }
      const taken = Math.min(topic.partitionCount - at, cellSize - cell.partitions);
      cell.partitions += taken;
      at += taken;
    }
    total += topic.partitionCount;
  }
  return { cells, cellSize, total, places };
}

function* countProblems(state: ReadonlyState, defaults: DefaultMinimums, layout: Layout): Generator<void, void> {
  const { cells, cellSize, places } = layout;
  const counts = noCounts();
  const note = (topicNumber: number, problems: number, row: number): void => {
    const topic = state.topics.byNumber(topicNumber);
    const place = places[topicNumber] ?? -1;
    if (topic === undefined || place === -1) return;
    const cell = cells[Math.floor((place + partitionOf(topic, row)) / cellSize)];
    if (cell === undefined) return;
    if ((problems & PROBLEMS.offline) !== 0) cell.offline++;
    if ((problems & PROBLEMS.underMinIsr) !== 0) cell.underMinIsr++;
    if ((problems & PROBLEMS.underReplicated) !== 0) cell.underReplicated++;
  };
  for (let row = 0; row < state.partitions.rowEnd; row += ROWS_AT_ONCE) {
    countRows(state, defaults, row, Math.min(state.partitions.rowEnd, row + ROWS_AT_ONCE), counts, note);
    yield;
  }
}
