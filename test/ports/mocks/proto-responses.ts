/** What a mock responds to a call of gRPC or to a frame. Both carry the same messages. */
import type protobuf from 'protobufjs';
import type { Described } from '../generate/bytes.ts';
import { brokenMessage, resultsFieldOf, usualMessage } from '../generate/proto-messages.ts';
import type { Fields } from '../generate/trees.ts';
import { CLUSTER_ID, LOOPBACK } from '../generate/values.ts';
import { MOCK_ID } from './kafka-responses.ts';
import type { Link } from './link.ts';

function typeOf(type: protobuf.Type, field: string): protobuf.Type {
  return type.fields[field]?.resolvedType as protobuf.Type;
}

/** As the leader of an empty log, or as a voter that elects the other side. */
function raftResponse(request: Fields, { port, conduct }: Link): Fields {
  const { grantsVotes } = conduct();
  const epoch = Math.max(1, Number(request.epoch ?? 0));
  const leader = { id: MOCK_ID, endpoints: [{ name: 'QUORATE', host: LOOPBACK, port }] };
  const bodies: Fields = {
    vote: { preVote: Number((request.vote as Fields | undefined)?.preVote ?? 0), voteGranted: Number(grantsVotes) },
    fetch: { highWatermark: 0, logStartOffset: 0, batches: {}, readRound: 0 },
    fetchSnapshot: {
      snapshot: (request.fetchSnapshot as Fields | undefined)?.snapshot,
      size: 16,
      bytes: Buffer.alloc(16),
    },
    readOffset: { readOffset: 0 },
    beginQuorumEpoch: {},
    endQuorumEpoch: {},
  };
  const body = Object.entries(bodies).filter(([name]) => name in request);
  return { epoch, ...(grantsVotes ? {} : { leader }), ...Object.fromEntries(body) };
}

function usualResponse(method: protobuf.Method, request: Fields, link: Link): Fields {
  const type = method.resolvedResponseType as protobuf.Type;
  const usual = (of: protobuf.Type): Fields => usualMessage(link.conduct().draw, of, link.port);
  const results = resultsFieldOf(method);
  if (method.parent?.name === 'RaftService')
    return { correlationId: request.correlationId, response: raftResponse(request.request as Fields, link) };
  if (results !== undefined) {
    const commands = Object.values(request).find(Array.isArray) ?? [];
    const replyTo = ({ number, ...command }: Fields): Fields => {
      const [kind = ''] = Object.keys(command);
      return { number, [kind]: usual(typeOf(typeOf(type, results.name), kind)) };
    };
    return { [results.name]: commands.map(replyTo) };
  }
  const asLeader = { clusterId: CLUSTER_ID, role: 'leader', active: 1 };
  return { ...usual(type), ...(method.name === 'DescribeCluster' ? asLeader : {}) };
}

/** `bytes`: a request of Quorate's own code. */
export function responseTo(method: protobuf.Method, bytes: Buffer, link: Link, isBroken: boolean): Described {
  const requestType = method.resolvedRequestType as protobuf.Type;
  const request = requestType.toObject(requestType.decode(bytes), { longs: Number });
  const response = usualResponse(method, request, link);
  const type = method.resolvedResponseType as protobuf.Type;
  return brokenMessage(link.conduct().draw, type, response, link.port, Number(isBroken));
}
