/** A mock's side of gRPC. Node's server reads the requests, and the frames that it writes may be broken afterwards. */
import { createServer, type IncomingHttpHeaders, type ServerHttp2Stream } from 'node:http2';
import { Duplex } from 'node:stream';
import { NOTHING, uint, wrongLength } from '../generate/bytes.ts';
import { brokenFrame, controlFrame, encodeFrame, splitFrames, splitMessages } from '../generate/http2-frames.ts';
import { METHODS, pathOf } from '../generate/proto-messages.ts';
import { oddText, shown } from '../generate/values.ts';
import type { Link } from './link.ts';
import { responseTo } from './proto-responses.ts';

const ODD_HEADERS: Readonly<Record<string, readonly string[]>> = {
  'grpc-status': ['', '-1', '2', '7', '9', '14', '16', '99', 'x'],
  'grpc-message': ['%', '%ff', 'NOT_CONTROLLER: x', 'constructor: x', 'NONE: x'],
  'grpc-encoding': ['gzip', 'snappy'],
  'grpc-status-details-bin': ['', '=', 'AAAA'],
  'grpc-retry-pushback-ms': ['-1', '99999999999'],
  'content-type': ['text/html'],
};

export async function serveGrpc(link: Link): Promise<void> {
  const { wire } = link;
  let unsent = NOTHING;
  const stream = new Duplex({
    read: () => undefined,
    write(bytes: Buffer, _, done): void {
      unsent = Buffer.concat([unsent, bytes]);
      for (const frame of splitFrames(unsent)) {
        const usual = encodeFrame(frame);
        unsent = unsent.subarray(usual.length);
        const conduct = link.conduct();
        if (!conduct.tryBreak('gRPC', 0.06)) wire.send(usual);
        else {
          const isAdded = conduct.draw.chance(0.5);
          const odd = isAdded ? controlFrame(conduct.draw, frame.stream) : brokenFrame(conduct.draw, frame);
          conduct.note(`${isAdded ? 'before' : 'in'} a frame of the type ${frame.type}: ${odd.text}`);
          wire.send(isAdded ? Buffer.concat([odd.bytes, usual]) : odd.bytes);
        }
      }
      done();
    },
  });
  const server = createServer().on('stream', (call: ServerHttp2Stream, headers) => serveCall(call, headers, link));
  // The client rejects a broken frame with an error of its own.
  server.on('sessionError', () => link.close()).emit('connection', stream);
  while (await wire.until(() => wire.bytes.length > 0)) stream.push(wire.take(wire.bytes.length));
  stream.destroy();
}

function serveCall(call: ServerHttp2Stream, headers: IncomingHttpHeaders, link: Link): void {
  const method = METHODS.find((each) => pathOf(each) === headers[':path']);
  const conduct = link.conduct();
  const { draw } = conduct;
  const withOddOne = (usual: Record<string, string>): Record<string, string> => {
    if (!conduct.tryBreak('gRPC', 0.15)) return usual;
    const [name, values] = draw.entry(ODD_HEADERS);
    const value = draw.chance(0.8) ? draw.pick(values) : Buffer.from(oddText(draw).slice(0, 1000)).toString('base64');
    conduct.note(`the header ${name}: ${shown(value)}`);
    return { ...usual, ...(name === 'grpc-message' && { 'grpc-status': '9' }), [name]: value };
  };
  call.on('error', () => call.destroy());
  if (method === undefined || call.destroyed || call.closed) return void call.destroy();
  call.respond(withOddOne({ 'content-type': 'application/grpc' }), { waitForTrailers: true });
  call.once('wantTrailers', () => call.sendTrailers(withOddOne({ 'grpc-status': '0' })));
  let received = NOTHING;
  call.on('end', () => call.end());
  call.on('data', (bytes: Buffer) => {
    received = Buffer.concat([received, bytes]);
    for (const { content } of splitMessages(received, 'grpc')) {
      received = received.subarray(5 + content.length);
      const message = responseTo(method, content, link, conduct.tryBreak('gRPC'));
      const hasOddHead = conduct.tryBreak('gRPC', 0.1);
      const length = hasOddHead ? wrongLength(draw, message.bytes.length) : message.bytes.length;
      conduct.note(hasOddHead ? `${message.text}, with the length ${length}` : message.text);
      conduct.depths.add('got a response');
      if (call.writable) call.write(Buffer.concat([uint(1, 0), uint(4, length), message.bytes]));
    }
  });
}
