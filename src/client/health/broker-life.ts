/** Says whether the process of a broker still runs. Nothing may treat such a broker as gone. */
import type { BrokerDescription } from '../../schema/commands/commands.ts';

/** More than two of Kafka's default heartbeat intervals. */
const SILENT_MS = 5_000;
/** A Kafka broker that recovers its logs may send no heartbeats. Then only the reason for its fencing shows it. */
const RUNS_WITHOUT_HEARTBEATS = /\bstarting\b|fetches the metadata/;

export function isRunning({ fenced, fencedReason, msSinceLastContact }: BrokerDescription): boolean {
  if (!fenced || (msSinceLastContact !== null && msSinceLastContact < SILENT_MS)) return true;
  return fencedReason !== null && RUNS_WITHOUT_HEARTBEATS.test(fencedReason);
}
