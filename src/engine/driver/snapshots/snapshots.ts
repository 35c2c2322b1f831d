/**
 * A node's snapshots: taken of its own state, received from the leader, sent to others, and loaded as the new state.
 * Combines `snapshot-generator.ts`, `snapshot-store.ts`, `snapshot-receiving.ts` and `state-loading.ts`.
 */

import { type Offset, type OffsetAndEpoch, offset } from '../../../base/ids.ts';
import type { MetadataState } from '../../../metadata/metadata-state.ts';
import type { Raft } from '../../../raft/raft.ts';
import type { SnapshotHead } from '../../../schema/bytes/snapshot.ts';
import { controlRecordsOf } from '../../storage/snapshot-files.ts';
import type { DriverContext } from '../context.ts';
import type { Standby } from '../standby.ts';
import { SnapshotGenerator, type SnapshotGeneratorDependencies } from './snapshot-generator.ts';
import { SnapshotReceiving, type SnapshotReceivingDependencies } from './snapshot-receiving.ts';
import { SnapshotStore, type SnapshotStoreDependencies } from './snapshot-store.ts';
import { loadStateInSteps } from './state-loading.ts';

/** What this class needs beyond the dependencies of its three parts. */
interface OwnDependencies extends Pick<DriverContext, 'guard' | 'replaceState' | 'runEffects' | 'snapshots'> {
  readonly raft: Pick<Raft, 'snapshotReceived'>;
  readonly machine: () => { readonly state: MetadataState; readonly standby: Pick<Standby, 'stop'> };
}

type Dependencies = OwnDependencies &
  SnapshotGeneratorDependencies &
  SnapshotReceivingDependencies &
  SnapshotStoreDependencies;

export class Snapshots {
  readonly store: SnapshotStore;
  readonly generator: SnapshotGenerator;
  readonly receiving: SnapshotReceiving;
  readonly #context: Dependencies;
  /** The received snapshot that is being loaded as the new state; null: there is none. */
  #loading: { readonly id: OffsetAndEpoch } | null = null;

  constructor(context: Dependencies) {
    this.#context = context;
    this.store = new SnapshotStore(context, context.snapshots);
    this.generator = new SnapshotGenerator(context, this.store);
    this.receiving = new SnapshotReceiving(context, (id, head, sizeBytes) =>
      context.guard(() => this.#install(id, head, sizeBytes)),
    );
  }

  /** When to check again if nothing else happens. */
  get nextDeadlineMs(): number {
    return Math.min(this.generator.nextDeadlineMs, this.receiving.nextDeadlineMs, this.store.nextDeadlineMs);
  }

  /** Works until `untilMs`. Returns whether there is more to do at once. */
  run(untilMs: number, stableOffset: Offset): boolean {
    const atBatchEnd = this.#context.machine().state.openTransactionOffset === null && this.#loading === null;
    const more = this.generator.run(untilMs, stableOffset, atBatchEnd);
    this.receiving.run();
    const stateEnd = Math.min(stableOffset, this.#context.machine().state.appliedEndOffset);
    this.store.tidy(this.#loading?.id.offset ?? offset(stateEnd));
    return more;
  }

  /** Adds a received snapshot. Log and state continue from it, unless the log already contains all of it. */
  #install(id: OffsetAndEpoch, head: SnapshotHead, sizeBytes: number): void {
    const { clock, disk, log, raft, machine, guard, runEffects, wake, report } = this.#context;
    const now = clock.monotonicMs();
    this.store.add({ id, sizeBytes });
    const generation = raft.snapshotReceived(id, controlRecordsOf({ id, head }), now);
    if (generation !== null) {
      // Nothing may be read from the old log any more.
      machine().standby.stop();
      this.generator.abandon();
      log.restartAt(id, generation);
      const loading = { id };
      this.#loading = loading;
      const isNewest = (): boolean => this.#loading === loading;
      loadStateInSteps(disk, id, isNewest, (state) => guard(() => this.#loaded(id, state)));
      report('info', 'snapshot-installed', { ...id });
    }
    runEffects();
    wake();
  }

  #loaded(id: OffsetAndEpoch, state: MetadataState | Error): void {
    if (state instanceof Error) throw state;
    this.#loading = null;
    this.#context.replaceState(state);
    this.#context.report('info', 'snapshot-loaded', { ...id });
    this.#context.wake();
  }
}
