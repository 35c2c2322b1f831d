/** Commands, and requests of controllers, in Quorate's frames. */
import { GREETINGS } from '../../../src/net/port/detect-protocol.ts';
import { splitMessages } from '../generate/http2-frames.ts';
import { brokenMessage, usualMessage } from '../generate/proto-messages.ts';
import { brokenFrameOf, frameOf, KINDS, methodOfKind, requestTypeOf } from '../generate/quorate-frames.ts';
import { grantsInMessage } from './proto-grants.ts';
import { type Script, type ScriptContext, type Step, spread } from './script.ts';

const OF_CLIENTS = [KINDS.commands, KINDS.commands, KINDS.commands, KINDS.session];
const OF_PEERS = [KINDS.fetch, KINDS.epoch];

export function framesScript({ draw, port, breaks }: ScriptContext): Script {
  const isPeer = draw.chance(0.25);
  const greeting = isPeer ? GREETINGS.peer : GREETINGS.client;
  const frames = spread(draw, breaks, 1 + draw.below(4)).map((share): Step => {
    const flaw = share === 0 ? null : draw.pick(['message', 'message', 'message', 'frame', 'stream', 'ping']);
    if (flaw === 'ping') return { text: 'a ping with content', bytes: frameOf(KINDS.ping, draw.bytes(1, 40)) };
    const kind = draw.pick(isPeer === (flaw === 'stream') ? OF_CLIENTS : OF_PEERS);
    const type = requestTypeOf(kind);
    const message = brokenMessage(draw, type, usualMessage(draw, type, port), port, flaw === 'message' ? share : 0);
    return flaw === 'frame' ? brokenFrameOf(draw, kind, message) : { ...message, bytes: frameOf(kind, message.bytes) };
  });
  const framesIn = (received: Buffer): ReturnType<typeof splitMessages> =>
    received.toString('latin1', 0, 4) === greeting ? splitMessages(received.subarray(4), 'frames') : [];
  return {
    steps: [{ text: greeting, bytes: Buffer.from(greeting) }, ...frames],
    requestCount: frames.length,
    countResponses: (received) => framesIn(received).length,
    grantsIn: (received, standing) =>
      framesIn(received).flatMap(({ kind, content }) => {
        const method = methodOfKind(kind);
        return method === undefined ? [] : grantsInMessage(method, content, standing);
      }),
  };
}
