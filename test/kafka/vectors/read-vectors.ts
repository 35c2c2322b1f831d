/** Reads vectors.txt. */
import { readFileSync } from 'node:fs';
import { APIS, KNOWN_APIS, NOT_SERVED } from '../../../src/net/kafka/wire/apis.ts';

/** Bytes as Kafka's own classes write them. */
export interface Vector {
  readonly kind: string;
  readonly name: string;
  readonly version: number;
  /** Otherwise, arrays are empty, and values are null if they may be. */
  readonly isFilled: boolean;
  readonly bytes: Uint8Array;
}

const ALL: readonly Vector[] = readFileSync(new URL('vectors.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .flatMap((line) => {
    const [kind = '', name = '', versions = '', which, hex = ''] = line.split(' ');
    const [first = 0, last = first] = versions.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, i) => {
      const bytes = new Uint8Array(Buffer.from(hex, 'hex'));
      // In a request, the version follows the kind.
      if (kind === 'request') new DataView(bytes.buffer).setInt16(2, first + i);
      return { kind, name, version: first + i, isFilled: which === 'filled', bytes };
    });
  });

const isServed = ({ name }: Vector): boolean => ![...NOT_SERVED.values()].includes(name);
const isOnlySent = ({ kind, name }: Vector): boolean => kind === 'request' && name in KNOWN_APIS && !(name in APIS);

export const VECTORS: readonly Vector[] = ALL.filter(
  (vector) => (isServed(vector) || vector.name in KNOWN_APIS) && !isOnlySent(vector),
);
/** Requests that Quorate only sends. */
export const REQUESTS_ONLY_SENT: readonly Vector[] = ALL.filter(isOnlySent);
/** Requests that Kafka's controllers serve, and Quorate's do not. */
export const REQUESTS_NOT_SERVED: readonly Vector[] = ALL.filter(
  (vector) => vector.kind === 'request' && !isServed(vector),
);
