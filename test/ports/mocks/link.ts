/** One connection of a mock server. */
import type { Described } from '../generate/bytes.ts';
import type { Wire } from '../wire.ts';
import type { Conduct } from './conduct.ts';

export interface Link {
  readonly wire: Wire;
  /** The mock's own port, which is the only one that its responses name. */
  readonly port: number;
  /** That of the present case. A node keeps its connection from one case to the next. */
  conduct(): Conduct;
  close(): void;
}

/** As long as a mock holds a fetch that has no new records. */
export const FETCH_WAIT_MS = 40;

export function respond({ wire, conduct }: Link, { text, bytes }: Described): void {
  conduct().note(text);
  conduct().depths.add('got a response');
  wire.send(bytes);
}

/** Sends a response twice, only in part, or not at all. */
export function respondOutOfOrder(link: Link, { text, bytes }: Described): void {
  const { draw } = link.conduct();
  const part = bytes.subarray(0, draw.below(bytes.length));
  const [words, sent] = draw.entry({
    twice: Buffer.concat([bytes, bytes]),
    [`only ${part.length} bytes`]: part,
    nothing: bytes.subarray(0, 0),
  });
  const closes = draw.chance(0.7);
  respond(link, { text: `${words}${closes ? ', and then the end' : ''}: ${text}`, bytes: sent });
  if (closes) link.close();
}
