/** The first message of a handshake, with odd values in its fields and extensions. */
import { NOTHING, sized, uint } from '../generate/bytes.ts';
import type { Draw } from '../generate/draw.ts';
import { oddText, shown } from '../generate/values.ts';

const EXTENSIONS = { name: 0, groups: 10, points: 11, signatures: 13, protocols: 16, renegotiation: 0xff01 } as const;
export const CURVES: ReadonlyMap<number, string> = new Map([
  [23, 'prime256v1'],
  [24, 'secp384r1'],
]);
/** ECDHE with AES-128-GCM and SHA-256, for a server with an EC key and with an RSA key. */
const SUITES = [0xc02b, 0xc02f];
const SIGNATURES = [0x0403, 0x0503, 0x0804, 0x0401, 0x0807];

export interface Hello {
  version: number;
  session: Buffer;
  suites: readonly number[];
  compressions: Buffer;
  extensions: readonly (readonly [number, Buffer])[];
}

function list(numbers: readonly number[]): Buffer {
  return sized(2, ...numbers.map((number) => uint(2, number)));
}

function protocols(names: readonly string[]): readonly [number, Buffer] {
  return [EXTENSIONS.protocols, sized(2, ...names.map((name) => sized(1, Buffer.from(name))))];
}

/** `protocol`: the one to offer by ALPN. */
export function usualHello(protocol: string | null): Hello {
  const extensions: Hello['extensions'] = [
    [EXTENSIONS.groups, list([...CURVES.keys()])],
    [EXTENSIONS.points, sized(1, uint(1, 0))],
    [EXTENSIONS.signatures, list(SIGNATURES)],
    ...(protocol === null ? [] : [protocols([protocol])]),
  ];
  return { version: 0x0303, session: NOTHING, suites: SUITES, compressions: uint(1, 0), extensions };
}

/** Returns the words for the change. */
export function breakHello(draw: Draw, hello: Hello): string {
  const others = (id: number): Hello['extensions'] => hello.extensions.filter(([other]) => other !== id);
  const set = (extension: readonly [number, Buffer]): Partial<Hello> => ({
    extensions: [...others(extension[0]), extension],
  });
  const text = (): string => oddText(draw).slice(0, 80);
  const [words, make] = draw.entry<() => Partial<Hello>>({
    'another version': () => ({ version: draw.pick([0, 0x0300, 0x0301, 0x0302, 0x0304, 0xffff]) }),
    'a session to resume': () => ({ session: draw.bytes(draw.pick([1, 32, 33])) }),
    'other suites': () => ({ suites: draw.pick([[], [0], [0x1301], [0x5600, ...SUITES], [0xff, ...SUITES]]) }),
    compression: () => ({ compressions: draw.pick([NOTHING, Buffer.of(1), Buffer.of(1, 0)]) }),
    'a missing extension': () => ({ extensions: others(draw.pick(Object.values(EXTENSIONS))) }),
    'an extension twice': () => ({ extensions: [...hello.extensions, draw.pick(hello.extensions)] }),
    'a further extension': () => set([draw.pick([1, 5, 15, 21, 22, 35, 41, 42, 43, 51, 0x0a0a]), draw.bytes(0, 6)]),
    'an odd server name': () => set([EXTENSIONS.name, sized(2, uint(1, 0), sized(2, Buffer.from(text())))]),
    'other protocols': () => set(protocols(draw.some(0, 2, () => draw.pick(['h2', 'http/1.1', 'grpc-exp', text()])))),
  });
  const change = make();
  Object.assign(hello, change);
  return `${words} ${shown(change.extensions?.at(-1) ?? change)}`;
}

/** `lastFinished`: of the handshake before this one on the connection, or nothing. */
export function encodeHello(hello: Hello, random: Buffer, lastFinished: Buffer): Buffer {
  const { version, session, suites, compressions } = hello;
  const extensions = [...hello.extensions, [EXTENSIONS.renegotiation, sized(1, lastFinished)] as const];
  const encoded = extensions.flatMap(([id, value]) => [uint(2, id), sized(2, value)]);
  const parts = [uint(2, version), random, sized(1, session), list(suites), sized(1, compressions)];
  return Buffer.concat([...parts, sized(2, ...encoded)]);
}
