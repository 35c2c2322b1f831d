/** What a mock responds in Kafka's protocol: as the leader of a quorum, or with any usual values. */
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import { LOG_TOPIC } from '../../../src/net/kafka/log/metadata-partition.ts';
import { API_NAMES, KNOWN_APIS, type KnownApiName, type ResponseFields } from '../../../src/net/kafka/wire/apis.ts';
import { decodeRequest, decodeResponse, encodeResponse, type Request } from '../../../src/net/kafka/wire/frames.ts';
import { pause } from '../../e2e/until.ts';
import { fetchResponse } from '../../migration/follower/core/kafka-messages.ts';
import { segmentBytes } from '../../migration/kafka-files/kafka-log-files.ts';
import { sized, uint, wrongLength } from '../generate/bytes.ts';
import { breakStruct, damagedMessage, unlessMalformed, usualStruct } from '../generate/kafka-messages.ts';
import type { Fields } from '../generate/trees.ts';
import { CLUSTER_ID, LOOPBACK, shown } from '../generate/values.ts';
import { KAFKA_LOG } from '../setups/files.ts';
import { FETCH_WAIT_MS, type Link, respond, respondOutOfOrder } from './link.ts';
import type { SaslServer } from './sasl-server.ts';

export const MOCK_ID = 2;
const FIRST_EPOCH = 5;
const NAMES = Object.keys(KNOWN_APIS) as KnownApiName[];

function fetched({ topics }: (Request & { api: 'Fetch' })['body'], port: number): Fields {
  const { fetchOffset = 0, currentLeaderEpoch = 0 } = topics[0]?.partitions[0] ?? {};
  const leader = { leaderId: MOCK_ID, leaderEpoch: Math.max(FIRST_EPOCH, currentLeaderEpoch) };
  const records = segmentBytes(KAFKA_LOG.slice(fetchOffset), fetchOffset);
  const rest = currentLeaderEpoch < FIRST_EPOCH ? ({ error: 'FENCED_LEADER_EPOCH' } as const) : { records };
  const nodeEndpoints = [{ nodeId: MOCK_ID, host: LOOPBACK, port, rack: null }];
  return { ...fetchResponse({ ...leader, highWatermark: KAFKA_LOG.length, ...rest }), nodeEndpoints };
}

function quorum(port: number): ResponseFields<'DescribeQuorum'> {
  const voter = { replicaId: MOCK_ID, replicaDirectoryId: ZERO_UUID, logEndOffset: KAFKA_LOG.length };
  const leader = { leaderId: MOCK_ID, leaderEpoch: FIRST_EPOCH, highWatermark: KAFKA_LOG.length };
  const partition = { partitionIndex: 0, errorCode: 0, ...leader, currentVoters: [voter], observers: [] };
  return {
    errorCode: 0,
    topics: [{ topicName: LOG_TOPIC, partitions: [partition] }],
    nodes: [{ nodeId: MOCK_ID, listeners: [{ name: 'CONTROLLER', host: LOOPBACK, port }] }],
  };
}

/** The fields that a client needs to go on. */
function decisiveFields(request: Request, link: Link, sasl: SaslServer): Fields {
  switch (request.api) {
    case 'ApiVersions': {
      const apis = Object.values(KNOWN_APIS);
      const apiKeys = apis.map(({ key, versions }) => ({
        apiKey: key,
        minVersion: versions[0],
        maxVersion: versions[1],
      }));
      const supportedFeatures = [{ name: 'metadata.version', minVersion: 7, maxVersion: 33 }];
      return { apiKeys, supportedFeatures, finalizedFeatures: [], throttleTimeMs: 0 };
    }
    case 'SaslHandshake':
      sasl.begin(request.body.mechanism);
      return { mechanisms: [request.body.mechanism] };
    case 'SaslAuthenticate':
      return {
        authBytes: sasl.step(Buffer.from(request.body.authBytes).toString(), link.conduct()),
        sessionLifetimeMs: 0,
      };
    case 'Fetch':
      return fetched(request.body, link.port);
    case 'DescribeQuorum':
      return quorum(link.port);
    case 'DescribeCluster':
      return { clusterId: CLUSTER_ID, endpointType: request.body.endpointType, controllerId: MOCK_ID };
    case 'Envelope':
      // A stand-in leaves the verdict on a forwarded request to Kafka's leader.
      return { errorCode: ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED };
    default:
      return {};
  }
}

/** `frame`: a request of Quorate's own code, without its size. */
export async function respondInKafka(frame: Buffer, link: Link, sasl: SaslServer): Promise<void> {
  const [key, version, id] = [frame.readInt16BE(0), frame.readInt16BE(2), frame.readInt32BE(4)];
  const api = NAMES.find((name) => KNOWN_APIS[name].key === key);
  if (api === undefined) return link.close();
  if (version > KNOWN_APIS[api].versions[1]) {
    // A probe asks in a version that no server has.
    const refusal = encodeResponse('ApiVersions', 0, id, { errorCode: ERROR_NUMBERS.UNSUPPORTED_VERSION, apiKeys: [] });
    return link.wire.send(sized(4, refusal));
  }
  if (api === 'Fetch') await pause(FETCH_WAIT_MS);
  const conduct = link.conduct();
  const { draw } = conduct;
  const schema = KNOWN_APIS[api].response;
  const decisive = API_NAMES.has(key) ? decisiveFields(decodeRequest(frame), link, sasl) : {};
  // The fixtures share some of their objects.
  const body = structuredClone({ ...usualStruct(draw, schema, link.port), ...decisive });
  const encode = (): Uint8Array => encodeResponse(api, version, id, body as ResponseFields<KnownApiName>);
  const usual = encode();
  const isBroken = api.startsWith('Sasl')
    ? conduct.tryBreak('SASL', 0.3)
    : conduct.tryBreak('Kafka', api === 'ApiVersions' ? 0.2 : 0.6);
  const text = `${api} v${version}${api.startsWith('Sasl') ? ` ${shown(Buffer.from((body.authBytes as Uint8Array) ?? []).toString())}` : ''}`;
  const flaw = isBroken ? draw.pick(['field', 'field', 'field', 'field', 'bytes', 'size', 'order']) : null;
  if (flaw === null) respond(link, { text, bytes: sized(4, usual) });
  else if (flaw === 'order') respondOutOfOrder(link, { text, bytes: sized(4, usual) });
  else if (flaw === 'size') {
    const size = wrongLength(draw, usual.length);
    respond(link, { text: `${text}, with the size ${size}`, bytes: Buffer.concat([uint(4, size), usual]) });
  } else if (flaw === 'bytes') {
    const result = damagedMessage(draw, usual, link.port, (bytes) => decodeResponse(api, version, bytes));
    respond(link, { text: `${text}, with ${result.text}`, bytes: sized(4, result.bytes) });
  } else {
    const words = breakStruct(draw, schema, body);
    // Some versions cannot express null in a field that later ones can.
    respond(link, { text: `${text}, with ${words}`, bytes: sized(4, unlessMalformed(encode) ?? usual) });
  }
}
