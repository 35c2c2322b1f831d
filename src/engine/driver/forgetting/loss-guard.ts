/**
 * The driver's part in the defence against disks that forget. It brings consensus the evidence that only the driver
 * has, and keeps the files that hold such evidence. `raft/identity/forgetting.ts` and `broker-positions.ts` decide.
 */
import type { Epoch, OffsetAndEpoch } from '../../../base/ids.ts';
import type { RaftEvent } from '../../../raft/events.ts';
import type { BrokerClaim, PositionVerdict } from '../../../raft/identity/broker-positions.ts';
import { LOST_RECORDS_PAGE, type LostRecords, lostRecordsText } from '../../../raft/identity/lost-records.ts';
import type { OtherHistory } from '../../../raft/identity/other-history.ts';
import type { Raft } from '../../../raft/raft.ts';
import type { NodeStatus } from '../../../schema/descriptions.ts';
import { EPOCH_MARGIN } from '../../storage/base-snapshot.ts';
import type { KafkaFetch } from '../ports.ts';
import type { SnapshotStore } from '../snapshots/snapshot-store.ts';
import { CutRecords } from './cut-records.ts';
import { FileWatch, type FileWatchDependencies } from './file-watch.ts';
import { SmallFiles, type SmallFilesDependencies } from './small-files.ts';

interface OwnDependencies {
  readonly raft: Pick<Raft, 'checkPosition' | 'ledEpoch' | 'otherHistories' | 'status'>;
}

type Dependencies = OwnDependencies & FileWatchDependencies & SmallFilesDependencies;

export class LossGuard {
  readonly cuts: CutRecords;
  readonly #context: Dependencies;
  readonly #small: SmallFiles;
  readonly #files: FileWatch;
  /** The last epoch in which this process has led, and has served a fetch in Kafka's protocol. */
  #servedEpoch: Epoch | null = null;

  constructor(context: Dependencies, snapshots: SnapshotStore) {
    this.#context = context;
    this.cuts = new CutRecords(context);
    this.#small = new SmallFiles(context);
    this.#files = new FileWatch(context, this.#small, snapshots);
    if (context.raft.lostRecords !== null) this.noteHeldBack(context.raft.lostRecords);
  }

  get nextDeadlineMs(): number {
    return Math.min(this.#small.nextDeadlineMs, this.#files.nextDeadlineMs);
  }

  run(nowMs: number): void {
    this.#small.run(nowMs);
    this.#files.run(nowMs);
  }

  close(done: () => void): void {
    this.#small.close(done);
  }

  status(): Pick<NodeStatus, 'lostRecords' | 'missingFiles'> {
    const [{ lostRecords }, { missing }] = [this.#context.raft, this.#files];
    return { ...(lostRecords !== null && { lostRecords }), ...(missing.length > 0 && { missingFiles: missing }) };
  }

  noteHeldBack(lost: LostRecords): void {
    const message = `${lostRecordsText(lost)}. This controller neither votes nor leads until you act: run quorate cluster health, and see ${LOST_RECORDS_PAGE}`;
    this.#context.report('error', 'records-lost', { message });
    this.#small.writeSoon();
  }

  otherHistories(): OtherHistory[] {
    return this.#context.raft.otherHistories(this.#context.clock.monotonicMs());
  }

  checkKafkaFetch({ brokerId, position, knownEpoch, sentBy }: KafkaFetch): PositionVerdict {
    const { ledEpoch } = this.#context.raft;
    const isUnserved = this.#servedEpoch !== ledEpoch;
    // An adoption or a hand-back skips this many epochs. Records from before it may come from Kafka's controllers,
    // which also send and keep uncommitted ones.
    const mayBeKafkas = Math.max(knownEpoch, ledEpoch ?? knownEpoch) - position.epoch >= EPOCH_MARGIN;
    const verdict =
      brokerId === null || mayBeKafkas
        ? 'admitted'
        : this.#check({ brokerId, brokerKind: 'kafka', position, isUnserved, sentBy });
    // Other controllers send no records in this protocol. They only name the leader.
    if (ledEpoch === null && verdict === 'waits') return 'admitted';
    if (verdict !== 'admitted') this.#context.wake();
    else if (knownEpoch === ledEpoch) this.#servedEpoch = ledEpoch;
    return verdict;
  }

  checkNativeBroker(brokerId: number, position: OffsetAndEpoch): PositionVerdict {
    const verdict = this.#check({ brokerId, brokerKind: 'native', position, isUnserved: false });
    // A stream that waits is checked in every turn, so it must not request the next one.
    if (verdict === 'refused') this.#context.wake();
    return verdict;
  }

  /** Replaces a response by `logsDiffer` if the checksums show that the leader has other records in the same epoch. */
  checked(event: RaftEvent): RaftEvent {
    if (event.kind !== 'response' || event.response.kind !== 'Fetch') return event;
    const { content, epoch } = event.response;
    const first = content.kind === 'batches' ? content.batches[0] : undefined;
    if (first === undefined || !this.#context.log.isContradictedBy(first)) return event;
    return epoch === this.#context.raft.status().epoch ? { kind: 'logsDiffer', leaderId: event.from } : event;
  }

  #check(claim: BrokerClaim): PositionVerdict {
    const { clock, raft } = this.#context;
    return raft.checkPosition(claim, clock.monotonicMs());
  }
}
