/**
 * API responses for the views. A path is requested again when a tick says that something changed, at most once a
 * second. Views that show the same data share one request. An old response stays until there is a newer one.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { ApiFailure, Tick } from '../../../src/server/console/api.ts';
import { noteMissing, noteRefusal, noteStatus, tick } from './ticks.ts';
import { withToken } from './token.ts';

export interface ApiResponse<T> {
  /** null: no response yet. */
  readonly data: T | null;
  /** Why the last request failed; null: it succeeded. */
  readonly failure: ApiFailure | null;
}

/** The code of failures without a response from a controller. */
export const NO_RESPONSE = 'NO_ANSWER';

/** These failures are permanent until the metadata change. */
const FINAL: ReadonlySet<string> = new Set([
  'INVALID_ARGUMENT',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'BROKER_ID_NOT_REGISTERED',
  'RESOURCE_NOT_FOUND',
  'UNSUPPORTED_VERSION',
  'CLUSTER_AUTHORIZATION_FAILED',
  'TOPIC_AUTHORIZATION_FAILED',
  'GROUP_AUTHORIZATION_FAILED',
]);
/** The controller runs, but has not caught up, denies the user, or cannot ask its authorizer. */
const REFUSALS: ReadonlySet<string> = new Set([
  'NOT_CONTROLLER',
  'CLUSTER_AUTHORIZATION_FAILED',
  'UNKNOWN_SERVER_ERROR',
]);
const SPACING_MS = 1_000;
/** How often to refresh responses that come from other controllers or brokers, or that the server caches briefly. */
const OLDER_MS = 5_000;
const MAY_BE_OLDER = /^\/api\/(audit|elections|job-pace|kafka|move|partitions)\b/;
const TIMEOUT_MS = 15_000;
/** The plan of a move job in a large cluster takes longer. */
const CHANGE_TIMEOUT_MS = 120_000;
/** These follow the metadata, but brokers or the active controller add to them a little later. */
const PARTLY_FROM_BROKERS = /^\/api\/(settings|stop-check|healing|explain\/partitions)\b/;
/** Heartbeats, fetches and reports change these responses all the time, without a change of the metadata. */
const ALWAYS_MOVING = /^\/api\/(overview|quorum|brokers|explain\/brokers|kept-topics|lab)\b/;
/** No-op records are written all the time. */
const SHOWS_NO_OPS = /\bnoOps=true\b/;

const sources = new Map<string, Source>();

/** The response to GET `path`, kept up to date while the component exists. null: no request. */
export function useResponse<T>(path: string | null): ApiResponse<T> {
  const source = useMemo(() => (path === null ? null : sourceOf(path)), [path]);
  useEffect(() => {
    source?.join();
    return () => source?.leave();
  }, [source]);
  const response = (source?.response.value ?? { data: null, failure: null }) as ApiResponse<T>;
  // After a change of filters, show the old data until the new response arrives.
  const place = path?.split('?')[0] ?? null;
  const before = useRef<{ place: string | null; data: T | null }>({ place, data: null });
  if (response.data !== null || before.current.place !== place) before.current = { place, data: response.data };
  return response.data === null ? { ...response, data: before.current.data } : response;
}

function sourceOf(path: string): Source {
  const known = sources.get(path);
  if (known !== undefined) return known;
  const source = new Source(path, () => sources.delete(path));
  sources.set(path, source);
  return source;
}

class Source {
  readonly #path: string;
  readonly #forget: () => void;
  readonly #response = signal<ApiResponse<unknown>>({ data: null, failure: null });
  #users = 0;
  #askedAt = Number.NEGATIVE_INFINITY;
  #shown = '';
  #isAsking = false;
  #isWanted = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #stopListening: (() => void) | null = null;

  constructor(path: string, forget: () => void) {
    this.#path = path;
    this.#forget = forget;
  }

  get response(): ReadonlySignal<ApiResponse<unknown>> {
    return this.#response;
  }

  join(): void {
    this.#users++;
    if (this.#users > 1) return;
    // The request is as new as the last tick, so that tick needs no other one.
    if (tick.value !== null) this.#shown = moving(this.#path, tick.value);
    this.#want();
    this.#stopListening = tick.subscribe((now) => this.#onTick(now));
  }

  leave(): void {
    this.#users--;
    if (this.#users > 0) return;
    this.#stopListening?.();
    clearTimeout(this.#timer);
    this.#forget();
  }

  #onTick(now: Tick | null): void {
    if (now === null) return;
    const { failure } = this.#response.value;
    const isFinal = failure !== null && FINAL.has(failure.code);
    const state = moving(isFinal ? '' : this.#path, now);
    if (state === this.#shown && (failure === null || isFinal)) return;
    this.#shown = state;
    this.#want();
  }

  #want(): void {
    this.#isWanted = true;
    if (this.#isAsking) return;
    clearTimeout(this.#timer);
    const waitMs = this.#askedAt + SPACING_MS - performance.now();
    if (waitMs <= 0) void this.#ask();
    else this.#timer = setTimeout(() => void this.#ask(), waitMs);
  }

  async #ask(): Promise<void> {
    this.#isAsking = true;
    this.#isWanted = false;
    this.#askedAt = performance.now();
    const { data } = this.#response.value;
    const response = await get(this.#path);
    this.#response.value = 'failure' in response ? { data, failure: response.failure } : { ...response, failure: null };
    this.#isAsking = false;
    if (this.#isWanted && this.#users > 0) this.#want();
  }
}

/** A new response is needed when this value changes. */
function moving(path: string, tick: Tick): string {
  const { wallMs, stableOffset, metadataChanges, changes, epoch, leaderId, nodeId } = tick;
  const quorum = [nodeId, leaderId, epoch, changes];
  if (ALWAYS_MOVING.test(path)) return String(wallMs);
  if (PARTLY_FROM_BROKERS.test(path)) return [...quorum, metadataChanges, Math.floor(wallMs / OLDER_MS)].join();
  if (MAY_BE_OLDER.test(path)) return [...quorum, Math.floor(wallMs / OLDER_MS)].join();
  return [...quorum, SHOWS_NO_OPS.test(path) ? stableOffset : metadataChanges].join();
}

type Exchanged = { readonly data: unknown } | { readonly failure: ApiFailure };

/** Sends one GET request. */
export async function get(path: string): Promise<Exchanged> {
  const response = await exchange(path, { headers: { Accept: 'application/json' } }, TIMEOUT_MS);
  if (path === '/api/overview')
    noteRefusal('failure' in response && REFUSALS.has(response.failure.code) ? response.failure : null);
  return response;
}

/** Requests a change. */
export function post(path: string, body: unknown): Promise<Exchanged> {
  const headers = { 'Content-Type': 'application/json', 'x-quorate-console': '1' };
  return exchange(path, { method: 'POST', headers, body: JSON.stringify(body) }, CHANGE_TIMEOUT_MS);
}

async function exchange(path: string, init: RequestInit, timeoutMs: number): Promise<Exchanged> {
  try {
    const response = await fetch(withToken(path), { ...init, signal: AbortSignal.timeout(timeoutMs) });
    noteStatus(response.status);
    const body: unknown = await response.json();
    return response.ok ? { data: body } : { failure: body as ApiFailure };
  } catch (thrown) {
    noteMissing();
    const why = thrown instanceof Error ? thrown.message : String(thrown);
    return { failure: { code: NO_RESPONSE, message: `No controller answers at the address of this page (${why}).` } };
  }
}
