/**
 * Limits how many partitions a client may create and delete (`controller_mutation_rate`), like Kafka: a token bucket is
 * refilled at the rate of the quota, and each partition takes one token. The buckets are soft state: they are never in
 * the log, and each active controller starts with none.
 *
 * 1. A client is throttled only while its bucket is overdrawn. So one large request always succeeds.
 * 2. A strict request then takes nothing. One of an older version takes its tokens anyway, and its client is asked to
 *    wait.
 * 3. A full bucket is the same as no bucket, so it may be forgotten.
 * 4. A command is charged with its reply. So one that is rolled back and decided again pays only once.
 */

import { type Failure, failure } from '../../base/error.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { QuotaEntity } from '../../metadata/security/security-records.ts';
import type { MutationClient } from '../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';

const KEY = 'controller_mutation_rate';
/** The maximum in Kafka's responses: 24 days. */
const LONGEST_WAIT_MS = 2_147_483_647;

/** The quota that applies to a client, and the bucket that it shares. */
interface Quota {
  /** Partitions per second. */
  readonly rate: number;
  readonly bucket: string;
  /** Whom the quota is for, as text. */
  readonly whose: string;
}

interface Bucket {
  tokens: number;
  refilledMs: number;
  rate: number;
}

/** How many buckets are kept before full ones are removed. */
const MANY_BUCKETS = 1000;

export class MutationQuotas {
  readonly #burstSeconds: number;
  readonly #buckets = new Map<string, Bucket>();
  #sweepAt = MANY_BUCKETS;

  /** `burstSeconds`: after a pause, a client may use this many seconds' worth of its quota at once. */
  constructor(burstSeconds: number) {
    this.#burstSeconds = burstSeconds;
  }

  /** The number of clients with a bucket. */
  get size(): number {
    return this.#buckets.size;
  }

  /** The allowance for one command of a client. Without a client (`undefined`), it is unlimited. */
  allowanceOf(quotas: ReadonlyState['clientQuotas'], client: MutationClient | undefined, nowMs: number): Allowance {
    const quota = client !== undefined && quotas.isUsed(KEY) ? quotaOf(quotas, client) : null;
    if (client === undefined || quota === null) return UNLIMITED;
    const { rate, whose } = quota;
    const bucket = this.#refillBucket(quota, nowMs);
    let { tokens } = bucket;
    const waitMs = (): number => Math.min(LONGEST_WAIT_MS, Math.max(0, Math.round((-tokens / rate) * 1000)));
    let throttleMs = 0;
    return {
      charge: () => {
        bucket.tokens = tokens;
        return throttleMs === 0 ? {} : { throttleMs };
      },
      take: (partitions) => {
        // Rounded to milliseconds, so that a client that waited for the throttle time succeeds.
        const overdrawnMs = waitMs();
        if (overdrawnMs > 0 && client.isStrict) {
          throttleMs = overdrawnMs;
          return failure(
            'THROTTLING_QUOTA_EXCEEDED',
            `${whose} has exceeded its quota of ${rate} created or deleted partitions per second (${KEY}); try again in ${throttleMs} ms`,
          );
        }
        tokens -= partitions;
        if (!client.isStrict) throttleMs = waitMs();
        return null;
      },
    };
  }

  #refillBucket({ bucket: key, rate }: Quota, nowMs: number): Bucket {
    const known = this.#buckets.get(key);
    if (known !== undefined) {
      known.rate = rate;
      refill(known, this.#burstSeconds, nowMs);
      return known;
    }
    if (this.#buckets.size >= this.#sweepAt) this.#forgetFull(nowMs);
    const bucket = { tokens: rate * this.#burstSeconds, refilledMs: nowMs, rate };
    this.#buckets.set(key, bucket);
    return bucket;
  }

  #forgetFull(nowMs: number): void {
    for (const [key, bucket] of this.#buckets) {
      refill(bucket, this.#burstSeconds, nowMs);
      if (bucket.tokens >= bucket.rate * this.#burstSeconds) this.#buckets.delete(key);
    }
    this.#sweepAt = Math.max(MANY_BUCKETS, 2 * this.#buckets.size);
  }
}

/** How many partitions a command may create and delete. */
export interface Allowance {
  /** Takes this many partitions, or returns why it cannot now. */
  take(partitions: number): Failure | null;
  /** Removes what was taken from the bucket. Returns the field for the reply, if the client should wait. */
  charge(): { readonly throttleMs?: number };
}

/** The allowance for a command. */
export function allowanceOf(
  { mutations, state, now }: Decision,
  { client }: { readonly client?: MutationClient },
): Allowance {
  return mutations.allowanceOf(state.clientQuotas, client, now.monotonicMs);
}

const UNLIMITED: Allowance = { take: () => null, charge: () => ({}) };

function refill(bucket: Bucket, burstSeconds: number, nowMs: number): void {
  const gained = (bucket.rate * Math.max(0, nowMs - bucket.refilledMs)) / 1000;
  bucket.tokens = Math.min(bucket.rate * burstSeconds, bucket.tokens + gained);
  bucket.refilledMs = nowMs;
}

/** The most specific quota for the client, or null. */
function quotaOf(quotas: ReadonlyState['clientQuotas'], { user, clientId }: MutationClient): Quota | null {
  const ofUser = (name: string | null): QuotaEntity[number] => ({ type: 'user', name });
  const ofClient = (name: string | null): QuotaEntity[number] => ({ type: 'client-id', name });
  const both = JSON.stringify([user, clientId]);
  const userAlone = JSON.stringify([user]);
  const clientAlone = JSON.stringify([null, clientId]);
  const candidates: readonly (readonly [entity: QuotaEntity, bucket: string])[] = [
    [[ofUser(user), ofClient(clientId)], both],
    [[ofUser(user), ofClient(null)], both],
    [[ofUser(user)], userAlone],
    [[ofUser(null), ofClient(clientId)], both],
    [[ofUser(null), ofClient(null)], both],
    [[ofUser(null)], userAlone],
    [[ofClient(clientId)], clientAlone],
    [[ofClient(null)], clientAlone],
  ];
  for (const [entity, bucket] of candidates) {
    const rate = quotas.valuesOf(entity).get(KEY);
    if (rate === undefined) continue;
    const whose = [
      ...(bucket === clientAlone ? [] : [`the user '${user}'`]),
      ...(bucket === userAlone ? [] : [`the client id '${clientId}'`]),
    ].join(' with ');
    return { rate, bucket, whose };
  }
  return null;
}
