/**
 * Finds the partitions that would not survive the loss of a rack, in one scan for all racks.
 *
 * Invariants:
 * 1. Only the placement counts, so a restart changes nothing. A replica that is still being added does not count.
 * 2. It finds nothing unless every broker has a rack, and there are at least two.
 * 3. Each partition counts once, with its worst harm, and with the least remedy that the present brokers allow.
 */
import { acceptsNewReplicas } from '../../metadata/brokers.ts';
import type { DefaultMinimums } from '../../metadata/min-isr.ts';
import { isDecommissioned } from '../../metadata/moves/move-tables.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { partitionOf } from '../../metadata/topics.ts';
import type { CheckHealthReply } from '../../schema/commands/commands.ts';
import type { RackRisk } from '../../schema/commands/rack-risk.ts';
import { RowMinimums } from '../configs/known-minimums.ts';

const MAX_EXAMPLES = 10;
const EXAMPLES_PER_TOPIC = 3;
/** In place of the factor that a partition needs. */
const SAME_FACTOR = 0;
const NO_FACTOR = Number.POSITIVE_INFINITY;

interface Rack {
  readonly name: string;
  /** How many of its brokers may get replicas. */
  targets: number;
  /** The last row with a replica in this rack, and how many it has there. */
  row: number;
  replicas: number;
}

interface Group {
  readonly racks: Set<string>;
  offline: number;
  underMinIsr: number;
  readonly examples: string[];
  /** The topic of the last example, and how many it has. */
  topicNumber: number;
  ofTopic: number;
}

export class RackRisks {
  readonly #state: ReadonlyState;
  readonly #defaults: DefaultMinimums;
  readonly #rackOf: ReadonlyMap<number, Rack>;
  readonly #survivors: readonly number[];
  /** By the factor that their partitions need. */
  readonly #groups = new Map<number, Group>();

  constructor(state: ReadonlyState, defaults: DefaultMinimums) {
    this.#state = state;
    this.#defaults = defaults;
    this.#rackOf = racksByBroker(state);
    this.#survivors = survivorsByFactor([...new Set(this.#rackOf.values())]);
  }

  get hasRacks(): boolean {
    return this.#rackOf.size > 0;
  }

  /** Add each row once. */
  addRows(from: number, to: number): void {
    if (!this.hasRacks) return;
    const minimums = new RowMinimums(this.#state, this.#defaults);
    for (let row = from; row < to; row++)
      if (this.#state.partitions.isLive(row)) this.#addRow(row, Math.max(1, minimums.highestAt(row)));
  }

  result(): Pick<CheckHealthReply, 'rackRisks'> {
    if (!this.hasRacks) return {};
    return { rackRisks: [...this.#groups].sort(([a], [b]) => a - b).map(([factor, group]) => riskOf(factor, group)) };
  }

  #addRow(row: number, needed: number): void {
    const { partitions } = this.#state;
    const count = partitions.replicaCountOf(row);
    const adding = partitions.addingOf(row);
    let maxInRack = 0;
    for (let position = 0; position < count; position++) {
      const brokerId = partitions.replicaAt(row, position);
      const rack = this.#rackOf.get(brokerId);
      if (rack === undefined || (adding.length > 0 && adding.includes(brokerId))) continue;
      rack.replicas = rack.row === row ? rack.replicas + 1 : 1;
      rack.row = row;
      maxInRack = Math.max(maxInRack, rack.replicas);
    }
    const factor = count - adding.length;
    if (maxInRack === 0 || factor - maxInRack >= needed) return;
    const group = this.#groupOf(this.#neededFactor(factor, needed));
    if (maxInRack === factor) group.offline++;
    else group.underMinIsr++;
    for (let position = 0; position < count; position++) {
      const rack = this.#rackOf.get(partitions.replicaAt(row, position));
      if (rack?.row === row && factor - rack.replicas < needed) group.racks.add(rack.name);
    }
    if (group.examples.length < MAX_EXAMPLES) this.#addExample(group, row);
  }

  #neededFactor(present: number, needed: number): number {
    if ((this.#survivors.at(-1) ?? 0) < needed) return NO_FACTOR;
    for (let factor = present; factor < this.#survivors.length; factor++)
      if ((this.#survivors[factor] ?? 0) >= needed) return factor === present ? SAME_FACTOR : factor;
    return NO_FACTOR;
  }

  #groupOf(factor: number): Group {
    const known = this.#groups.get(factor);
    if (known !== undefined) return known;
    const group: Group = { racks: new Set(), offline: 0, underMinIsr: 0, examples: [], topicNumber: -1, ofTopic: 0 };
    this.#groups.set(factor, group);
    return group;
  }

  #addExample(group: Group, row: number): void {
    const topicNumber = this.#state.partitions.topicNumberOf(row);
    group.ofTopic = group.topicNumber === topicNumber ? group.ofTopic + 1 : 1;
    group.topicNumber = topicNumber;
    const topic = group.ofTopic > EXAMPLES_PER_TOPIC ? undefined : this.#state.topics.byNumber(topicNumber);
    if (topic !== undefined) group.examples.push(`${topic.name}-${partitionOf(topic, row)}`);
  }
}

/** Empty if racks do not count (invariant 2). */
function racksByBroker(state: ReadonlyState): ReadonlyMap<number, Rack> {
  const [byName, byBroker] = [new Map<string, Rack>(), new Map<number, Rack>()];
  for (const broker of state.brokers.all()) {
    const { brokerId, rack: name } = broker;
    if (name === null) return new Map();
    const rack = byName.get(name) ?? { name, targets: 0, row: -1, replicas: 0 };
    if (acceptsNewReplicas(broker) && !isDecommissioned(state, brokerId)) rack.targets++;
    byName.set(name, rack);
    byBroker.set(brokerId, rack);
  }
  return byName.size > 1 ? byBroker : new Map();
}

/** For each possible factor: how many replicas an even spread keeps outside of its fullest rack. */
function survivorsByFactor(racks: readonly Rack[]): readonly number[] {
  const survivors = [0];
  for (let inRack = 1; racks.some(({ targets }) => targets >= inRack); inRack++)
    for (const { targets } of racks) if (targets >= inRack) survivors.push(survivors.length - inRack);
  return survivors;
}

function riskOf(factor: number, { racks, offline, underMinIsr, examples }: Group): RackRisk {
  const remedy = factor === SAME_FACTOR ? 'REBALANCE' : factor === NO_FACTOR ? 'MORE_RACKS' : 'MORE_REPLICAS';
  return {
    remedy,
    replicationFactor: remedy === 'MORE_REPLICAS' ? factor : 0,
    racks: [...racks].sort(),
    offlinePartitions: offline,
    underMinIsrPartitions: underMinIsr,
    examples,
  };
}
