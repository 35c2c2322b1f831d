/** Lets Quorate's controller work on a state that Kafka's has left. */
import { SeededRandom } from '../../../../../src/base/random.ts';
import { ControllerCore } from '../../../../../src/controller/controller.ts';
import { resolveControllerOptions } from '../../../../../src/controller/options.ts';
import type { Now, Outcome, TickOutcome } from '../../../../../src/controller/outcome.ts';
import { type PartitionView, partitionsOf } from '../../../../../src/metadata/image-readers.ts';
import type { MetadataState } from '../../../../../src/metadata/metadata-state.ts';
import { isDirectoryOnline } from '../../../../../src/metadata/partitions/directory-table.ts';
import type { MetadataRecord } from '../../../../../src/metadata/records.ts';
import type { Command } from '../../../../../src/schema/commands/commands.ts';
import { brokerEpochOf, heartbeat, newIsr } from '../../../../controller/requests.ts';
import { CLUSTER_ID } from '../run-plan.ts';

/** Longer than a session, and than the intervals of periodic elections. */
const SILENCE_MS = 600_000;
const MAX_TICKS = 100;

type Task = (controller: ActiveController) => void;

/** Each touches every partition or broker that it can. */
const TASKS: readonly Task[] = [
  unfenceAll,
  (controller) => {
    for (const { name, partition, leader, replicas } of controller.partitions()) {
      const isr = replicas.map((brokerId) => ({ brokerId, brokerEpoch: brokerEpochOf(controller, brokerId) }));
      if (leader >= 0) controller.run(newIsr(controller, leader, name, partition, { isr }));
    }
  },
  (controller) => reassignAll(controller, () => null),
  (controller) => reassignAll(controller, ({ replicas }) => replicas.slice(-2)),
  (controller) => controller.run({ kind: 'ElectLeaders', electionType: 'PREFERRED', partitions: null }),
  (controller) => controller.run({ kind: 'ElectLeaders', electionType: 'UNCLEAN', partitions: null }),
  (controller) => controller.run({ kind: 'CheckHealth' }),
  (controller) => controller.letTimePass(SILENCE_MS),
  (controller) => {
    for (const { brokerId } of controller.state.brokers.all().slice(0, 2))
      controller.run({ kind: 'UnregisterBroker', brokerId });
  },
];

/**
 * Runs all tasks in an order that the seed decides, and changes the state. Throws if the controller fails an
 * assertion, or writes a record that cannot be applied. Either would stop a real controller.
 */
export function runController(state: MetadataState, seed: number): void {
  const random = new SeededRandom(seed);
  const controller = new ActiveController(state, random);
  for (const left = [...TASKS]; left.length > 0;) left.splice(random.nextInt(left.length), 1)[0]?.(controller);
}

/** Throws if a partition stays without a leader although Kafka would elect the broker that returns. */
function unfenceAll(controller: ActiveController): void {
  const { brokers } = controller.state;
  for (const { brokerId, fenced, logDirs } of brokers.all()) {
    const waiting = controller.partitions().filter(({ leader, isr, elr, replicas, directories }) => {
      const directory = directories[replicas.indexOf(brokerId)];
      const isCandidate = leader < 0 && (isr.length > 0 ? isr : elr).includes(brokerId);
      return isCandidate && directory !== undefined && isDirectoryOnline(logDirs, directory);
    });
    controller.run(heartbeat(controller, brokerId));
    if (!fenced || !brokers.isActive(brokerId)) continue;
    for (const { name, partition, leader } of controller.partitions())
      if (leader < 0 && waiting.some((each) => each.name === name && each.partition === partition))
        throw new Error(`${name}-${partition} has no leader, although broker ${brokerId} is back`);
  }
}

function reassignAll(controller: ActiveController, targetOf: (of: PartitionView) => readonly number[] | null): void {
  const topics = controller
    .partitions()
    .map((each) => ({ name: each.name, partitions: [{ partition: each.partition, replicas: targetOf(each) }] }));
  controller.run({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: true });
}

class ActiveController {
  readonly state: MetadataState;
  readonly #core: ControllerCore;
  #now: Now = { monotonicMs: 0, wallMs: 1_700_000_000_000 };

  constructor(state: MetadataState, random: SeededRandom) {
    this.state = state;
    this.#core = new ControllerCore(state, resolveControllerOptions({ clusterId: CLUSTER_ID }), random);
    for (const batch of this.#core.activate(this.#now, false)) this.#write(batch);
  }

  get endOffset(): number {
    return this.state.appliedEndOffset;
  }

  partitions(): (PartitionView & { readonly name: string })[] {
    const topics = [...this.state.topics.all()];
    return topics.flatMap((topic) => partitionsOf(this.state, topic).map((each) => ({ ...each, name: topic.name })));
  }

  run(command: Command): void {
    this.#perform(this.#core.execute(command, this.#now, this.endOffset));
  }

  letTimePass(ms: number): void {
    this.#now = { monotonicMs: this.#now.monotonicMs + ms, wallMs: this.#now.wallMs + ms };
    for (let ticks = 0; this.#core.nextDeadlineMs() <= this.#now.monotonicMs; ticks++) {
      if (ticks === MAX_TICKS) throw new Error('the periodic work does not end');
      this.#perform(this.#core.tick(this.#now, this.endOffset));
    }
  }

  #perform(outcome: Outcome | TickOutcome | null): void {
    if (outcome === null || outcome.kind === 'failed') return;
    if (outcome.kind === 'records') this.#write(outcome.records);
    else {
      this.#write([...(outcome.before ?? []), { kind: 'BeginTransaction', name: outcome.name }]);
      for (const step of outcome.steps) this.#write(step);
      this.#write([{ kind: 'EndTransaction' }]);
    }
  }

  #write(records: readonly MetadataRecord[]): void {
    for (const record of records) this.state.apply(record, this.endOffset);
    if (records.length > 0) this.#core.noteAppend(this.#now);
  }
}
