/** Frames of HTTP/2 as bytes, for tests that send what no library would. */

export const PREFACE: Buffer = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');

const TYPES = { DATA: 0, HEADERS: 1, PRIORITY: 2, RST_STREAM: 3, SETTINGS: 4, PING: 6, GOAWAY: 7 } as const;
const END_HEADERS = 4;

export function http2Frame(type: keyof typeof TYPES, streamId: number, body: Uint8Array, flags = 0): Buffer {
  const head = Buffer.alloc(9);
  head.writeUIntBE(body.length, 0, 3);
  head.writeUInt8(TYPES[type], 3);
  head.writeUInt8(flags, 4);
  head.writeUInt32BE(streamId, 5);
  return Buffer.concat([head, body]);
}

/** The start of a connection. */
export const OPENING: Buffer = Buffer.concat([PREFACE, http2Frame('SETTINGS', 0, Buffer.alloc(0))]);

/** Opens a stream. Names and values must be shorter than 127 bytes. */
export function request(
  streamId: number,
  path: string,
  contentType = 'application/grpc',
  more: Record<string, string> = {},
): Buffer {
  const headers = { ':method': 'POST', ':scheme': 'http', ':path': path, ':authority': 'controller' };
  const text = (value: string): Buffer => Buffer.concat([Buffer.of(value.length), Buffer.from(value)]);
  const fields = Object.entries({ ...headers, 'content-type': contentType, ...more }).map(([name, value]) =>
    Buffer.concat([Buffer.of(0), text(name), text(value)]),
  );
  return http2Frame('HEADERS', streamId, Buffer.concat(fields), END_HEADERS);
}

export function cancellation(streamId: number): Buffer {
  return http2Frame('RST_STREAM', streamId, Buffer.of(0, 0, 0, 8));
}
