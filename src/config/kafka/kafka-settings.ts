/**
 * Reads the numbers and switches of a Kafka file. Every value that Kafka accepts is accepted. If Quorate does not
 * support it, the nearest supported value is used, with a warning.
 */
import { shown } from '../config-problem.ts';
import { HEADROOM_BYTES, KAFKA_SYNONYMS, type NumberSetting, SETTINGS } from '../settings.ts';
import type { KafkaFile } from './kafka-file.ts';

/** Sections in the shape of cluster.yaml. */
type Sections = Record<string, Record<string, unknown>>;

export const FETCH_TIMEOUT = 'controller.quorum.fetch.timeout.ms';
const ELECTION_TIMEOUT = 'controller.quorum.election.timeout.ms';
export const REQUEST_TIMEOUT = 'controller.quorum.request.timeout.ms';
const SESSION_TIMEOUT = 'broker.session.timeout.ms';
const HEARTBEAT_INTERVAL = 'broker.heartbeat.interval.ms';

/** Kafka's default. Ours is shorter. */
const KAFKA_FETCH_TIMEOUT_MS = 2000;

/** The minimum values. They must fit a fetch or a batch, whose sizes a Kafka file does not set. */
const MINIMUMS: Readonly<Record<string, number>> = {
  'socket.request.max.bytes': SETTINGS.limits.maxFetchBytes.default + HEADROOM_BYTES,
  'metadata.log.segment.bytes': SETTINGS.limits.maxBatchBytes.default + HEADROOM_BYTES,
};

export function readKafkaSettings(file: KafkaFile): Sections {
  const numbers = new Map<string, number>();
  for (const [key, { setting }] of KAFKA_SYNONYMS) {
    const value = setting.unit === 'switch' ? null : readNumber(file, key, setting);
    if (value !== null) numbers.set(key, value);
  }
  fitTimers(file, numbers);
  const sections: Sections = {};
  for (const [key, { section, name, setting }] of KAFKA_SYNONYMS) {
    const value = setting.unit === 'switch' ? file.switch(key) : (numbers.get(key) ?? null);
    if (value === null) continue;
    sections[section] = { ...sections[section], [name]: value };
    file.setBy(`${section}.${name}`, key);
  }
  if (file.switch('auto.leader.rebalance.enable') === false)
    sections.timers = { ...sections.timers, leaderImbalanceCheckIntervalMs: 0 };
  return sections;
}

/** The value in our unit; null: missing or invalid. */
function readNumber(file: KafkaFile, key: string, setting: NumberSetting): number | null {
  const text = file.value(key);
  if (text === null) return null;
  const { factor = 1, min = Number.NEGATIVE_INFINITY, unlimited } = setting.kafka ?? {};
  const number = /^[+-]?\d{1,19}$/.test(text) ? Number(text) : Number.NaN;
  if (!(number >= min)) {
    const allowed = `a whole number${min === Number.NEGATIVE_INFINITY ? '' : ` of at least ${min}`}`;
    file.refuse(key, `is ${shown(text)}; allowed: ${allowed}`);
    return null;
  }
  if (unlimited !== undefined && number <= unlimited) return setting.max;
  const low = Math.max(setting.min, MINIMUMS[key] ?? 0) / factor;
  const high = setting.max / factor;
  const used = Math.min(Math.max(number, low), high);
  if (used !== number) warnOverridden(file, key, number, used, number < low ? 'the lowest value' : 'the highest value');
  return used * factor;
}

/** Adapts timers that do not fit together. Kafka does not compare them. */
function fitTimers(file: KafkaFile, numbers: Map<string, number>): void {
  const election = numbers.get(ELECTION_TIMEOUT);
  if (election !== undefined) {
    // An election of Kafka's takes up to twice its timeout. A stand-in waits that long, even if the value is cut below.
    const { default: usual, max } = SETTINGS.timers.kafkaResponseTimeoutMs;
    if (2 * election > (numbers.get(REQUEST_TIMEOUT) ?? usual))
      numbers.set(REQUEST_TIMEOUT, Math.min(2 * election, max));
    const ours = SETTINGS.timers.fetchTimeoutMs.default;
    const fetch = numbers.get(FETCH_TIMEOUT) ?? (election > ours ? KAFKA_FETCH_TIMEOUT_MS : ours);
    numbers.set(FETCH_TIMEOUT, fetch);
    if (election > fetch) {
      warnOverridden(file, ELECTION_TIMEOUT, election, fetch, `the same as ${FETCH_TIMEOUT} and the highest value`);
      numbers.set(ELECTION_TIMEOUT, fetch);
    }
  }
  const heartbeat = numbers.get(HEARTBEAT_INTERVAL);
  const half = Math.floor((numbers.get(SESSION_TIMEOUT) ?? SETTINGS.timers.brokerSessionTimeoutMs.default) / 2);
  if (heartbeat === undefined || heartbeat <= half) return;
  warnOverridden(file, HEARTBEAT_INTERVAL, heartbeat, half, `half of ${SESSION_TIMEOUT} and the highest value`);
  numbers.set(HEARTBEAT_INTERVAL, half);
}

function warnOverridden(file: KafkaFile, key: string, given: number, used: number, why: string): void {
  file.warn(key, `is ${given}; ${used} is used, ${why} that Quorate supports`);
}
