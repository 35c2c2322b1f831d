import { describe, expect, it } from 'vitest';
import { BatchWriter } from '../../../src/net/kafka/log/batch.ts';
import { readBatches } from '../../../src/net/kafka/log/read-batches.ts';
import {
  APIS,
  type ApiName,
  KNOWN_APIS,
  type KnownApiName,
  NOT_SERVED,
  type RequestFields,
  type ResponseFields,
} from '../../../src/net/kafka/wire/apis.ts';
import { decodeRequest, decodeResponse, encodeRequest, encodeResponse } from '../../../src/net/kafka/wire/frames.ts';
import { decodePrincipal, encodePrincipal } from '../../../src/net/kafka/wire/principal.ts';
import { WireReader } from '../../../src/net/kafka/wire/reader.ts';
import {
  CONTROL_RECORDS,
  type ControlName,
  controlWriter,
  METADATA_RECORDS,
  type RecordName,
  readControl,
  readRecord,
  recordWriter,
} from '../../../src/net/kafka/wire/records.ts';
import type { Schema } from '../../../src/net/kafka/wire/schema.ts';
import { WireWriter } from '../../../src/net/kafka/wire/writer.ts';
import { REQUESTS_NOT_SERVED, REQUESTS_ONLY_SENT, VECTORS, type Vector } from './read-vectors.ts';
import { filled } from './vector-values.ts';

/** The vectors of one kind, by name, so that a failure names the message. */
function byName(kind: string): [name: string, vectors: readonly Vector[]][] {
  const ofKind = VECTORS.filter((vector) => vector.kind === kind);
  return [...new Set(ofKind.map(({ name }) => name))].map((name) => [name, ofKind.filter((one) => one.name === name)]);
}

/**
 * Checks that `content` was read correctly. In an empty message, arrays have no elements, and values are null if they
 * may be. That differs between versions, so only fields with a value are compared there.
 */
function expectContent(content: object, schema: Schema, { version, isFilled }: Vector): void {
  const expected = filled(schema, version);
  if (isFilled) expect(content).toMatchObject(expected);
  else {
    for (const [name, value] of Object.entries(expected)) {
      const found: unknown = (content as Record<string, unknown>)[name];
      if (typeof value === 'object') continue;
      expect([value, null]).toContain(found);
    }
  }
}

/** The bytes that `write` writes. */
function written(write: (writer: WireWriter) => void): Uint8Array {
  const writer = new WireWriter();
  write(writer);
  return writer.finish();
}

describe("the bytes of Kafka's own classes", () => {
  it.each(byName('request'))('reads and writes %s requests as Kafka does, in every version', (name, vectors) => {
    const api = name as ApiName;
    const { versions, request: schema } = APIS[api];
    expect([...new Set(vectors.map(({ version }) => version))]).toEqual(range(versions));
    for (const vector of vectors) {
      const { version, isFilled, bytes } = vector;
      const request = decodeRequest(bytes);
      const clientId = isFilled ? '101' : null;
      expect(request).toMatchObject({ api, apiVersion: version, correlationId: 1_234_567, clientId });
      expectContent(request.body, schema, vector);
      const fields = isFilled ? filled(schema, version) : request.body;
      expect(encodeRequest(api, version, 1_234_567, clientId, fields as RequestFields<ApiName>)).toEqual(bytes);
    }
  });

  it.each(['ListOffsets', 'DescribeLogDirs', 'AlterReplicaLogDirs', 'ControllerRegistration'] as const)(
    'writes %s requests as Kafka does, in every version',
    (api) => {
      const { versions, request: schema } = KNOWN_APIS[api];
      const vectors = REQUESTS_ONLY_SENT.filter(({ name, isFilled }) => name === api && isFilled);
      expect(vectors.map(({ version }) => version)).toEqual(range(versions));
      for (const { version, bytes } of vectors) {
        const fields = filled(schema, version) as RequestFields<typeof api>;
        expect(encodeRequest(api, version, 1_234_567, '101', fields)).toEqual(bytes);
      }
    },
  );

  it('rejects unsupported requests by name, in every version', () => {
    expect(new Set(REQUESTS_NOT_SERVED.map(({ name }) => name))).toEqual(new Set(NOT_SERVED.values()));
    for (const { name, bytes } of REQUESTS_NOT_SERVED)
      expect(() => decodeRequest(bytes)).toThrow(
        expect.objectContaining({ code: 'UNSUPPORTED_VERSION', message: `${name} is not supported` }),
      );
  });

  it.each(byName('response'))('reads and writes %s responses as Kafka does, in every version', (name, vectors) => {
    const api = name as KnownApiName;
    const { response: schema } = KNOWN_APIS[api];
    for (const vector of vectors) {
      const { version, isFilled, bytes } = vector;
      const { correlationId, body } = decodeResponse(api, version, bytes);
      expect(correlationId).toBe(1_234_567);
      expectContent(body, schema, vector);
      const fields = isFilled ? filled(schema, version) : body;
      expect(encodeResponse(api, version, correlationId, fields as ResponseFields<KnownApiName>)).toEqual(bytes);
    }
  });

  it.each(byName('record'))('reads and writes %s as Kafka does, in every version', (name, vectors) => {
    const { fields: schema, versions } = METADATA_RECORDS[name as RecordName];
    expect([...new Set(vectors.map(({ version }) => version))]).toEqual(range(versions));
    for (const vector of vectors) {
      const record = readRecord(new WireReader(vector.bytes));
      expect(record).toMatchObject({ name, version: vector.version });
      expectContent(record.fields, schema, vector);
      const write = recordWriter(record.name, record.version);
      expect(written((writer) => write(writer, record.fields))).toEqual(vector.bytes);
    }
  });

  it.each(byName('control'))('reads and writes %s as Kafka does', (name, vectors) => {
    for (const vector of vectors) {
      const { key, write } = controlWriter(name as ControlName);
      const record = readControl(key, new WireReader(vector.bytes));
      expectContent(record.fields, CONTROL_RECORDS[record.name].fields, vector);
      expect(written((writer) => write(writer, record.fields))).toEqual(vector.bytes);
    }
  });

  it.each(byName('principal'))('reads and writes %s as Kafka does', (_, [vector]) => {
    const bytes = vector?.bytes ?? new Uint8Array(0);
    const principal = decodePrincipal(bytes);
    expect(principal).toEqual(filled({ type: 'string', name: 'string', tokenAuthenticated: 'bool' }, 0));
    expect(encodePrincipal(principal)).toEqual(bytes);
  });

  it.each(byName('batch'))('reads and writes a batch with a %s as Kafka does', (name, [vector]) => {
    const bytes = vector?.bytes ?? new Uint8Array(0);
    const [batch] = readBatches(bytes);
    if (batch?.control !== true) throw new Error('not a control batch');
    expect(batch).toMatchObject({ baseOffset: 5_000_000_000, epoch: 7, appendTimeMs: 1_797_558_605_982 });
    const writer = new BatchWriter(batch);
    for (const record of batch.records) {
      expect(record.name).toBe(name);
      writer.addControl(record.name, record.fields);
    }
    expect(writer.finish()).toEqual(bytes);
  });
});

function range([from, to]: readonly [number, number]): number[] {
  return Array.from({ length: to - from + 1 }, (_, i) => from + i);
}
