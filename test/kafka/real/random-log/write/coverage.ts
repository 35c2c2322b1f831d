/** Counts what Kafka did with the requests, so that a run which proves little fails. */
import { errorCodeOf } from '../../../../../src/base/error.ts';
import { METADATA_RECORDS, type RecordName } from '../../../../../src/net/kafka/wire/records.ts';
import type { RunPlan } from '../run-plan.ts';

/** The level of metadata.version from which Kafka fences brokers by BrokerRegistrationChangeRecord. */
const REGISTRATION_CHANGES = 6;
/** The level from which Kafka writes its first records in a transaction. */
const TRANSACTIONS = 13;

/** The types of records that not every run has, with the runs that must have them. */
const SOME_RUNS: Readonly<Partial<Record<RecordName, (plan: RunPlan) => boolean>>> = {
  FenceBrokerRecord: ({ firstLevel }) => firstLevel < REGISTRATION_CHANGES,
  UnfenceBrokerRecord: ({ firstLevel }) => firstLevel < REGISTRATION_CHANGES,
  BeginTransactionRecord: ({ firstLevel }) => firstLevel >= TRANSACTIONS,
  EndTransactionRecord: ({ firstLevel }) => firstLevel >= TRANSACTIONS,
  ClearElrRecord: ({ release }) => release === '4.4.0',
  UnregisterControllerRecord: ({ release }) => release === '4.4.0',
  ZkMigrationStateRecord: ({ release, hasDynamicVoters }) => release === '3.9.2' && hasDynamicVoters,
  // No request causes it: a leader would have to fail within its first records, or in a migration from ZooKeeper.
  AbortTransactionRecord: () => false,
};

export function missingRecords(plan: RunPlan, counts: Readonly<Record<string, number>>): string[] {
  const names = Object.keys(METADATA_RECORDS) as RecordName[];
  return names.filter((name) => counts[name] === undefined && (SOME_RUNS[name]?.(plan) ?? true));
}

export class Outcomes {
  readonly byKind: Record<string, Record<string, number>> = {};
  total = 0;

  /** `response` null: there was none. */
  count(kind: string, response: object | null): void {
    const outcome = response === null ? 'no response' : errorCodeOf(firstErrorIn(response));
    const counts = this.byKind[kind] ?? {};
    this.byKind[kind] = { ...counts, [outcome]: (counts[outcome] ?? 0) + 1 };
    this.total++;
  }

  hasSucceeded(kind: string): boolean {
    return this.byKind[kind]?.NONE !== undefined;
  }
}

/** The first error code at any depth of a response; 0: it has none. */
export function firstErrorIn(part: unknown): number {
  if (typeof part !== 'object' || part === null || part instanceof Uint8Array) return 0;
  const codes = Object.entries(part).map(([name, value]) =>
    name === 'errorCode' ? Number(value) : firstErrorIn(value),
  );
  return codes.find((code) => code !== 0) ?? 0;
}
