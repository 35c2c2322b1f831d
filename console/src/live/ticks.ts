/** The current state as this tab knows it: the last tick, the cluster's clock, and whether the controller answers. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ApiFailure, Tick } from '../../../src/server/console/api.ts';
import { EVENTS, openEventStream } from './event-stream.ts';
import type { Attention } from './stream-worker.ts';
import { token, withToken } from './token.ts';

/** Ticks come every second. Without one for this time, the controller counts as gone. */
const GONE_MS = 2_600;
const CLOCK_MS = 500;
const UNAUTHORIZED = 401;

const lastTick = signal<Tick | null>(null);
/** By this machine's monotonic clock. */
const heardAt = signal(performance.now());
const localNow = signal(performance.now());

export const tick: ReadonlySignal<Tick | null> = lastTick;

/** Kafka's controllers lead, and a shadow or a stand-in serves this page. It changes nothing, and has no history. */
export const followsKafka: ReadonlySignal<boolean> = computed(() => lastTick.value?.followsKafkaAs !== undefined);

/** When a request last got no response. */
const missedAt = signal(Number.NEGATIVE_INFINITY);

/** Milliseconds since the last tick, if that is too long or a request got no response; null: the controller answers. */
export const goneMs: ReadonlySignal<number | null> = computed(() => {
  const silentMs = Math.max(0, localNow.value - heardAt.value);
  return silentMs > GONE_MS || missedAt.value > heardAt.value ? silentMs : null;
});

const loginEnded = signal(false);

/** The controller answers, but no longer accepts the login of this page. */
export const isLoggedOut: ReadonlySignal<boolean> = loginEnded;

/** Call this with the status of each response. */
export function noteStatus(status: number): void {
  loginEnded.value = status === UNAUTHORIZED;
}

const overviewRefusal = signal<ApiFailure | null>(null);

/** Why the controller refuses the overview, for example because it has not caught up; null: it does not. */
export const refusal: ReadonlySignal<ApiFailure | null> = overviewRefusal;

/** Call this after each request for the overview. */
export function noteRefusal(failure: ApiFailure | null): void {
  overviewRefusal.value = failure;
}

/** Call this when a request gets no response. */
export function noteMissing(): void {
  missedAt.value = performance.now();
}

/** The present time by the clock of the controller that answers. Times in its responses are compared only with this. */
export const clusterNow: ReadonlySignal<number> = computed(() => {
  const tick = lastTick.value;
  if (tick === null) return Date.now();
  return tick.wallMs + Math.max(0, localNow.value - heardAt.value);
});

function onTick(tick: Tick): void {
  localNow.value = performance.now();
  heardAt.value = localNow.value;
  lastTick.value = tick;
}

/** Starts listening for ticks. It pauses while the tab is hidden. */
export function startListening(): void {
  const attend = attention();
  const turn = (): void => {
    const isVisible = document.visibilityState === 'visible';
    // The tab was hidden and received no ticks. That does not mean that the controller was silent.
    if (isVisible) heardAt.value = performance.now();
    attend(isVisible ? 'looks' : 'rests');
  };
  document.addEventListener('visibilitychange', turn);
  addEventListener('pagehide', () => attend('rests'));
  addEventListener('pageshow', ({ persisted }) => persisted && turn());
  setInterval(() => {
    localNow.value = performance.now();
  }, CLOCK_MS);
  turn();
}

function attention(): (state: Attention) => void {
  if (typeof SharedWorker === 'undefined' || token !== null) return ownStream();
  const worker = new SharedWorker(new URL('./stream-worker.ts', import.meta.url), { type: 'module', name: 'events' });
  worker.port.onmessage = ({ data }: MessageEvent<Tick>) => onTick(data);
  return (state) => worker.port.postMessage(state);
}

/** For browsers without shared workers, and for a shadow's token, which a worker cannot read. */
function ownStream(): (state: Attention) => void {
  let close: (() => void) | null = null;
  return (state) => {
    close?.();
    close = state === 'looks' ? openEventStream(onTick, withToken(EVENTS)) : null;
  };
}
