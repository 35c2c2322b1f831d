/**
 * Shares one stream between all tabs of a console. Browsers open at most six connections to an address, and each stream
 * needs one. The stream is open while any tab is visible.
 */
import type { Tick } from '../../../src/server/console/api.ts';
import { openEventStream } from './event-stream.ts';

/** What a tab reports: whether it is visible. */
export type Attention = 'looks' | 'rests';

interface SharedWorkerScope {
  onconnect: ((event: MessageEvent) => void) | null;
}

const looking = new Set<MessagePort>();
let last: Tick | null = null;
let close: (() => void) | null = null;

(globalThis as unknown as SharedWorkerScope).onconnect = ({ ports }) => {
  const port = ports[0];
  if (port === undefined) return;
  port.onmessage = ({ data }: MessageEvent<Attention>) => {
    if (data === 'looks') join(port);
    else leave(port);
  };
};

function join(port: MessagePort): void {
  looking.add(port);
  if (close === null) close = openEventStream(notifyAll);
  else if (last !== null) port.postMessage(last);
}

function leave(port: MessagePort): void {
  looking.delete(port);
  if (looking.size > 0) return;
  close?.();
  close = null;
  last = null;
}

function notifyAll(tick: Tick): void {
  last = tick;
  for (const port of looking) port.postMessage(tick);
}
