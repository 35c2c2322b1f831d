/**
 * The stream of events from the controller that serves the page. It always reconnects. A browser alone would give up
 * after an error response, and would not notice a process that hangs.
 */
import type { Tick } from '../../../src/server/console/api.ts';

export const EVENTS = '/api/events';

const RETRY_MS = 1_000;
/** Ticks come every second. Without one for this time, connect again. */
const SILENCE_MS = 8_000;

/** Calls `onTick` with each tick. Returns a function that closes the stream. */
export function openEventStream(onTick: (tick: Tick) => void, path: string = EVENTS): () => void {
  let source: EventSource | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const later = (ms: number): void => {
    clearTimeout(timer);
    timer = setTimeout(open, ms);
  };
  const open = (): void => {
    source?.close();
    source = new EventSource(path);
    source.addEventListener('tick', ({ data }: MessageEvent<string>) => {
      later(SILENCE_MS);
      onTick(JSON.parse(data) as Tick);
    });
    source.addEventListener('error', () => {
      source?.close();
      later(RETRY_MS);
    });
    later(SILENCE_MS);
  };

  open();
  return () => {
    clearTimeout(timer);
    source?.close();
  };
}
