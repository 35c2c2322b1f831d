/** A mock's side of a connection with Quorate's frames. */
import { pause } from '../../e2e/until.ts';
import { damaged, NOTHING } from '../generate/bytes.ts';
import { brokenFrameOf, frameOf, KINDS, methodOfKind } from '../generate/quorate-frames.ts';
import { oddText, shown } from '../generate/values.ts';
import { FRAMINGS } from '../wire.ts';
import { FETCH_WAIT_MS, type Link, respond, respondOutOfOrder } from './link.ts';
import { responseTo } from './proto-responses.ts';

export async function serveFrames(link: Link): Promise<void> {
  const greeting = link.wire.take(4);
  // A client then tries gRPC.
  if (link.conduct().protocol === 'gRPC') return link.close();
  if (link.conduct().tryBreak('frames', 0.05)) respond(link, damaged(link.conduct().draw, greeting));
  else link.wire.send(greeting);
  for (;;) {
    const frame = await link.wire.next(FRAMINGS.frames);
    if (frame === null) return;
    const kind = frame.readUInt8(4);
    if (kind === KINDS.ping) link.wire.send(frameOf(KINDS.pong, NOTHING));
    if (kind === KINDS.fetch) await pause(FETCH_WAIT_MS);
    respondToFrame(kind, frame.subarray(5), link);
  }
}

function respondToFrame(kind: number, content: Buffer, link: Link): void {
  const method = methodOfKind(kind);
  if (method === undefined) return;
  const conduct = link.conduct();
  const { draw } = conduct;
  conduct.requestCount++;
  const flaws = ['message', 'message', 'message', 'message', 'message', 'frame', 'order', 'refusal'] as const;
  const flaw = conduct.tryBreak('frames', 0.8) ? draw.pick(flaws) : null;
  const message = responseTo(method, content, link, flaw === 'message');
  const framed = { ...message, bytes: frameOf(kind, message.bytes) };
  if (flaw === 'order') respondOutOfOrder(link, framed);
  else if (flaw === 'frame') respond(link, brokenFrameOf(draw, kind, message));
  else if (flaw === 'refusal') {
    const reason = draw.pick(['', 'NONE: ', 'NOT_CONTROLLER: ', 'constructor: ', '__proto__: ']) + oddText(draw);
    respond(link, { text: `refused: ${shown(reason)}`, bytes: frameOf(KINDS.refused, Buffer.from(reason)) });
  } else respond(link, framed);
}
