import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ONE_UUID } from '../../../../src/base/uuid.ts';
import { APIS, type ApiName, type RequestFields, type ResponseFields } from '../../../../src/net/kafka/wire/apis.ts';
import { decodeRequest, decodeResponse, encodeRequest, encodeResponse } from '../../../../src/net/kafka/wire/frames.ts';
import { decodePrincipal, encodePrincipal } from '../../../../src/net/kafka/wire/principal.ts';
import { WireError } from '../../../../src/net/kafka/wire/wire-error.ts';
import { anyStruct } from './any-message.ts';

const NAMES = Object.keys(APIS) as ApiName[];
/** Any API in any version that is served. */
const anyApi = fc.constantFrom(...NAMES).chain((api) =>
  fc.record({
    api: fc.constant(api),
    version: fc.integer({ min: APIS[api].versions[0], max: APIS[api].versions[1] }),
  }),
);
const anyRequest = anyApi.chain(({ api, version }) =>
  fc.record({ api: fc.constant(api), version: fc.constant(version), body: anyStruct(APIS[api].request, version) }),
);
const anyResponse = anyApi.chain(({ api, version }) =>
  fc.record({ api: fc.constant(api), version: fc.constant(version), body: anyStruct(APIS[api].response, version) }),
);
const anyClientId = fc.option(fc.string({ unit: 'grapheme' }), { nil: null });

const HEARTBEAT: RequestFields<'BrokerHeartbeat'> = {
  brokerId: 101,
  brokerEpoch: 42,
  currentMetadataOffset: 5_000_000_000,
  wantFence: false,
  wantShutDown: false,
};

/** Any bytes must give a message, or a WireError that names a position. */
function onlyTyped(attempt: () => unknown): void {
  try {
    attempt();
  } catch (thrown) {
    if (!(thrown instanceof WireError)) throw thrown;
    if (thrown.code === 'MALFORMED_MESSAGE') expect(thrown.message).toMatch(/byte \d+ of/);
  }
}

function thrownBy(attempt: () => unknown): WireError {
  try {
    attempt();
  } catch (thrown) {
    if (thrown instanceof WireError) return thrown;
    throw thrown;
  }
  throw new Error('nothing was thrown');
}

describe('requests', () => {
  it('any request round-trips in every version', async () => {
    await fc.assert(
      fc.property(anyRequest, fc.integer(), anyClientId, ({ api, version, body }, correlationId, clientId) => {
        const bytes = encodeRequest(api, version, correlationId, clientId, body as unknown as RequestFields<ApiName>);
        const request = decodeRequest(bytes);
        expect(request).toMatchObject({
          api,
          apiKey: APIS[api].key,
          apiVersion: version,
          correlationId,
          clientId,
          body,
        });
        expect(encodeRequest(api, version, correlationId, clientId, request.body)).toEqual(bytes);
      }),
      { numRuns: 300 },
    );
  });

  it('omitted fields get their defaults', () => {
    const request = decodeRequest(encodeRequest('BrokerHeartbeat', 2, 7, '101', HEARTBEAT));
    expect(request).toEqual({
      api: 'BrokerHeartbeat',
      apiKey: 63,
      apiVersion: 2,
      correlationId: 7,
      clientId: '101',
      body: { ...HEARTBEAT, offlineLogDirs: [], cordonedLogDirs: null },
    });
  });

  it('does not write a field that the version lacks', () => {
    const request = encodeRequest('BrokerHeartbeat', 0, 7, '101', { ...HEARTBEAT, offlineLogDirs: [ONE_UUID] });
    expect(decodeRequest(request).body).toMatchObject({ offlineLogDirs: [] });
  });

  it('skips an unknown tagged field', () => {
    const bytes = encodeRequest('BrokerHeartbeat', 1, 7, null, { ...HEARTBEAT, offlineLogDirs: [ONE_UUID] });
    const tagsAt = bytes.length - 20; // one field: number, size, and a list of one uuid
    expect([...bytes.subarray(tagsAt, tagsAt + 4)]).toEqual([1, 0, 17, 2]);
    const later = Uint8Array.of(...bytes, 0xe8, 0x07, 2, 9, 9);
    later[tagsAt] = 2;
    expect(decodeRequest(later)).toEqual(decodeRequest(bytes));
  });

  it('ignores bytes after the last field, as librdkafka sends them', () => {
    const request = encodeRequest('Metadata', 4, 1, null, { topics: null });
    expect(decodeRequest(Uint8Array.of(...request, 1, 0, 0))).toEqual(decodeRequest(request));
  });

  it('the error for an unsupported API or version carries the request header', () => {
    const header = { apiKey: 18, apiVersion: 6, correlationId: 7 };
    const later = thrownBy(() => decodeRequest(Uint8Array.of(0, 18, 0, 6, 0, 0, 0, 7, 1, 2, 3)));
    expect(later).toMatchObject({ code: 'UNSUPPORTED_VERSION', header });
    expect(later.message).toBe('ApiVersions request, version 6: only versions 0 to 5 are supported');
    const unknown = thrownBy(() => decodeRequest(Uint8Array.of(3, 231, 0, 0, 0, 0, 0, 9)));
    expect(unknown).toMatchObject({ code: 'UNSUPPORTED_VERSION', header: { apiKey: 999, correlationId: 9 } });
  });

  it('truncated, altered or random bytes give a message or a typed error', async () => {
    await fc.assert(
      fc.property(anyRequest, fc.nat(), fc.nat(), fc.nat(255), ({ api, version, body }, cut, at, byte) => {
        const bytes = encodeRequest(api, version, 1, null, body as unknown as RequestFields<ApiName>);
        const short = bytes.subarray(0, cut % bytes.length);
        expect(() => decodeRequest(short)).toThrow(WireError);
        bytes[at % bytes.length] = byte;
        onlyTyped(() => decodeRequest(bytes));
      }),
      { numRuns: 500 },
    );
    await fc.assert(fc.property(fc.uint8Array(), (bytes) => onlyTyped(() => decodeRequest(bytes))));
  });

  it('rejects a request with hundreds of thousands of empty names', () => {
    const empty = encodeRequest('DescribeTopicPartitions', 0, 1, null, { topics: [] });
    const names = new Uint8Array(2 * 500_001).fill(1).map((byte, i) => (i % 2 === 0 ? byte : 0));
    const bytes = new Uint8Array([...empty.subarray(0, 11), 0xa2, 0xc2, 0x1e, ...names, ...empty.subarray(12)]);
    expect(thrownBy(() => decodeRequest(bytes)).message).toMatch(/field topics.*: the message has too many elements/);
  });

  it('rejects a length beyond the frame, naming the message, field and position', () => {
    const bytes = encodeRequest('CreateTopics', 7, 1, null, { topics: [], timeoutMs: 5 });
    bytes.set([0xff, 0xff, 0xff, 0xff, 0x0f], 11);
    expect(thrownBy(() => decodeRequest(bytes)).message).toBe(
      'CreateTopics request, version 7, field topics: 4294967294 elements do not fit into the 2 remaining bytes (byte 16 of 18)',
    );
  });
});

describe('responses', () => {
  it('any response round-trips in every version', async () => {
    await fc.assert(
      fc.property(anyResponse, fc.integer(), ({ api, version, body }, correlationId) => {
        const bytes = encodeResponse(api, version, correlationId, body as unknown as ResponseFields<ApiName>);
        const response = decodeResponse(api, version, bytes);
        expect(response).toMatchObject({ correlationId, body });
        expect(encodeResponse(api, version, correlationId, response.body)).toEqual(bytes);
      }),
      { numRuns: 300 },
    );
  });

  it('writes a small tagged field correctly wherever the buffer ends', () => {
    for (let count = 0; count < 300; count++) {
      const apiKeys = Array.from({ length: count }, () => ({ apiKey: 1, minVersion: 0, maxVersion: 1 }));
      const fields = { errorCode: 0, apiKeys, zkMigrationReady: true };
      const { body } = decodeResponse('ApiVersions', 4, encodeResponse('ApiVersions', 4, 1, fields));
      expect(body.zkMigrationReady).toBe(true);
    }
  });

  it('truncates an overlong error message at a character boundary', () => {
    const written = (errorMessage: string): string | null => {
      const fields = { errorCode: 40, errorMessage };
      return decodeResponse('UnregisterBroker', 0, encodeResponse('UnregisterBroker', 0, 1, fields)).body.errorMessage;
    };
    expect(written(`'${'x'.repeat(40_000)}' is no value`)).toBe(`'${'x'.repeat(32_766)}`);
    expect(written('é'.repeat(20_000))).toBe('é'.repeat(16_383));
    expect(written('half a pair: \ud83d')).toBe('half a pair: \ufffd');
  });

  it('rejects a field that cannot be encoded and names its path', () => {
    const topics = [{ name: 'a'.repeat(40_000), partitions: [] }];
    expect(thrownBy(() => encodeResponse('FetchSnapshot', 1, 1, { errorCode: 0, topics })).message).toBe(
      'FetchSnapshot response, version 1, field topics[0].name: a string has 40000 bytes, but at most 32767 are allowed',
    );
  });
});

describe('principals', () => {
  it('any principal round-trips, and other versions are rejected', () => {
    const principal = { type: 'User', name: 'Zoë', tokenAuthenticated: true };
    const bytes = encodePrincipal(principal);
    expect(decodePrincipal(bytes)).toEqual(principal);
    bytes[1] = 1;
    expect(() => decodePrincipal(bytes)).toThrow('a principal: version 1 is not supported (byte 0 of 14)');
  });

  it("reads a principal to which Strimzi's builder has added the token", () => {
    // From OAuthKafkaPrincipalBuilder.serialize of strimzi-kafka-oauth 0.17.1.
    const hex =
      '0000055573657204626f620001bf046d7b226e223a22626f62222c227363223a5b5d2c2274223a22746f6b656e222c227374223a313030302c2265223a323030302c226a223a7b22737562223a22626f62222c22657870223a322c22696174223a317d2c2270223a6e756c6c2c227369223a313339323432353334367d';
    expect(decodePrincipal(Buffer.from(hex, 'hex'))).toEqual({ type: 'User', name: 'bob', tokenAuthenticated: false });
  });
});
