/**
 * Applies Kafka's records to a state. Kafka commits records that break the rules of Quorate's own log, so each is first
 * translated to one that keeps them. ODD-RECORDS.md lists every rule, and what happens if Kafka breaks it.
 *
 * Invariants:
 * 1. No record throws. Each becomes exactly one record that the state accepts, which may be a no-op.
 * 2. The translation depends only on the record and on Kafka's metadata before it. So nodes with different snapshots
 *    reach the same state, and convert a record to the same bytes.
 * 3. If the state lacks something that Kafka has, `unusable` names a record that causes it.
 */
import { ReplayError } from '../../metadata/apply/replay-error.ts';
import { KRAFT_VERSION, METADATA_VERSION, NEWEST_METADATA_VERSION } from '../../metadata/features.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import type { RecordOf, SingleRecord } from '../../metadata/records.ts';
import { metadataRecordOf } from '../../net/kafka/log/convert-records.ts';
import type { UnreadableRecord } from '../../net/kafka/log/read-batches.ts';
import type { KafkaRecord } from '../../net/kafka/wire/records.ts';
import { WireError } from '../../net/kafka/wire/wire-error.ts';
import { IrregularPartitions } from './irregular-partitions.ts';
import { LATER_RELEASE, type RecordPlace, type UnusableRecord, UnusableRecords } from './unusable-records.ts';

const NO_OP: SingleRecord = { kind: 'NoOp' };
/** The subject of records whose effect is not known. No later record makes up for them. */
const UNKNOWN_SUBJECT = 'unknown';

export class RecordTranslator {
  readonly #state: MetadataState;
  readonly #unusable: UnusableRecords;
  readonly #partitions: IrregularPartitions;

  /** A rollback of the state, and an aborted transaction, also undo what the translator has noted. */
  constructor(state: MetadataState) {
    this.#state = state;
    this.#unusable = new UnusableRecords(state);
    this.#partitions = new IrregularPartitions(state, this.#unusable);
  }

  /** null: the state has all of Kafka's metadata. */
  get unusable(): UnusableRecord | null {
    return this.#unusable.first;
  }

  /** Returns the record that it has applied in place of Kafka's. */
  apply(record: KafkaRecord | UnreadableRecord, place: RecordPlace): SingleRecord {
    if (record.name === 'Unreadable') return this.#skip(place, record.problem, null);
    try {
      return this.#write(this.#translate(metadataRecordOf(record), place), place);
    } catch (thrown) {
      if (!(thrown instanceof ReplayError || thrown instanceof WireError)) throw thrown;
      const reason = thrown instanceof ReplayError ? thrown.reason : thrown.message;
      return this.#skip(place, `${record.name}: ${reason}`, brokerOf(record));
    }
  }

  /** Notes a record that is not passed to {@link apply}, such as a control record of an unknown type. */
  noteUnusable(place: RecordPlace, why: string): void {
    this.#unusable.add(UNKNOWN_SUBJECT, place, why, LATER_RELEASE);
  }

  #skip(place: RecordPlace, why: string, brokerId: number | null): SingleRecord {
    if (brokerId === null) this.noteUnusable(place, why);
    else this.#unusable.add(`broker ${brokerId}`, place, why, `unregister broker ${brokerId} with kafka-cluster`);
    return this.#write(NO_OP, place);
  }

  #write(record: SingleRecord, place: RecordPlace): SingleRecord {
    if (place.isInSnapshot) this.#state.applySnapshotRecord(record, place.offset);
    else this.#state.apply(record, place.offset);
    if (record.kind === 'RegisterBroker') this.#unusable.remove(`broker ${record.brokerId}`, place);
    return record;
  }

  #translate(record: SingleRecord, place: RecordPlace): SingleRecord {
    const state = this.#state;
    switch (record.kind) {
      case 'Partition':
        return this.#partitions.put(record, place);
      case 'PartitionChange':
        return this.#partitions.change(record, place);
      case 'ClearElr':
        this.#partitions.clearElr(record.topicName, place);
        return record;
      case 'RemoveTopic':
        this.#partitions.removeTopic(record.topicId, place);
        return record;
      case 'Config':
        // A snapshot keeps the configs of a topic that was created and deleted while its node was catching up.
        return record.resourceType === 'TOPIC' && state.topics.byName(record.resourceName) === undefined
          ? NO_OP
          : record;
      case 'FeatureLevel':
        return this.#translateLevel(record, place);
      case 'UnregisterBroker': {
        this.#unusable.remove(`broker ${record.brokerId}`, place);
        const registration = state.brokers.get(record.brokerId);
        return registration === undefined ? NO_OP : { ...record, brokerEpoch: registration.brokerEpoch };
      }
      case 'ClientQuota':
        // Kafka 3.9 accepts Infinity and NaN. Neither limits a client.
        return record.value === null || Number.isFinite(record.value) ? record : { ...record, value: Number.MAX_VALUE };
      case 'DelegationToken': {
        // In Kafka 3.9, a very long period overflows to a time before 1970. Such a token has expired.
        const maxTimestampMs = Math.max(0, record.maxTimestampMs);
        const expiryTimestampMs = Math.min(Math.max(0, record.expiryTimestampMs), maxTimestampMs);
        return { ...record, expiryTimestampMs, maxTimestampMs };
      }
      case 'RemoveDelegationToken':
        return state.delegationTokens.get(record.tokenId) === undefined ? NO_OP : record;
      case 'RemoveUserScramCredential':
        return state.scramCredentials.of(record.name, record.mechanism) === null ? NO_OP : record;
      case 'RemoveAccessControlEntry':
        return state.acls.has(record.id) ? record : NO_OP;
      default:
        return record;
    }
  }

  #translateLevel(record: RecordOf<'FeatureLevel'>, place: RecordPlace): SingleRecord {
    // Kafka takes this level only from control records, too.
    if (record.name === KRAFT_VERSION) return NO_OP;
    if (record.name !== METADATA_VERSION) return record;
    this.#unusable.remove(METADATA_VERSION, place);
    if (record.level <= NEWEST_METADATA_VERSION) return record;
    const why = `it sets ${METADATA_VERSION} to ${record.level}, and this release reads at most ${NEWEST_METADATA_VERSION}`;
    this.#unusable.add(METADATA_VERSION, place, why, `${LATER_RELEASE}, or lower the level with kafka-features`);
    return { ...record, level: NEWEST_METADATA_VERSION };
  }
}

/** The broker whose registration the record sets or changes; null: it is another record. */
function brokerOf({ name, fields }: KafkaRecord): number | null {
  if (name === 'RegisterBrokerRecord' || name === 'BrokerRegistrationChangeRecord') return fields.brokerId;
  return name === 'FenceBrokerRecord' || name === 'UnfenceBrokerRecord' ? fields.id : null;
}
