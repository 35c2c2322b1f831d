import { ERROR_NUMBERS, type Failure, isFailure } from '../../base/error.ts';
import { excerptOf } from '../../base/text/excerpt.ts';
import { SMALL_REQUEST } from '../../controller/access/allowance.ts';
import { API_NAMES, APIS, type ApiName, NOT_SERVED, type ResponseFields } from '../../net/kafka/wire/apis.ts';
import {
  apiKeyOf,
  type DecodedRequest,
  decodeRequestUpTo,
  encodeResponse,
  encodeResponseInSteps,
  type Request,
  type RequestOf,
} from '../../net/kafka/wire/frames.ts';
import { orWireError, WireError } from '../../net/kafka/wire/wire-error.ts';
import type { Caller, Forwarded } from '../access/caller.ts';
import { forwardedBy } from '../access/forwarded.ts';
import { consultPlugins } from './consult-plugins.ts';
import { decodeLargeRequest } from './large-request.ts';
import { guardOf, guardRefusal, refusedResponse } from './refusals.ts';
import * as acl from './requests/acl.ts';
import * as broker from './requests/broker.ts';
import * as config from './requests/config.ts';
import * as election from './requests/election.ts';
import { reportedFeatures, updateFeatures } from './requests/feature.ts';
import { fetch } from './requests/fetch.ts';
import { fetchSnapshot } from './requests/fetch-snapshot.ts';
import { metadata } from './requests/metadata.ts';
import * as quorum from './requests/quorum.ts';
import * as reassignment from './requests/reassignment.ts';
import * as token from './requests/token.ts';
import * as topic from './requests/topic.ts';
import { describeTopicPartitions } from './requests/topic-pages.ts';
import * as user from './requests/user.ts';
import { saslAuthenticate, saslHandshake } from './sasl-session.ts';
import { type Context, type Handler, type Handlers, inTurns, isNotLeading, type Respond } from './serving.ts';

/**
 * Called once with the frame of the response, or null to end the connection. `servedFor`: the caller with the verdicts
 * for this request; left out: it was refused before it reached its handler.
 */
type Done = (frame: Uint8Array | null, servedFor?: Caller | null) => void;

const PRINCIPAL_DESERIALIZATION_FAILURE = 97;
/** The name and the version of a client's software are kept for as long as its connection. */
const MAX_SOFTWARE_LETTERS = 100;

export const apiVersions: Handler<'ApiVersions'> = ({ body, apiVersion }, context, respond) => {
  context.client.software = {
    name: excerptOf(body.clientSoftwareName, MAX_SOFTWARE_LETTERS),
    version: excerptOf(body.clientSoftwareVersion, MAX_SOFTWARE_LETTERS),
  };
  respond({ ...versionsServed(ERROR_NUMBERS.NONE), ...reportedFeatures(context, apiVersion) });
};

/** A client's request that a broker forwards. */
const envelope: Handler<'Envelope'> = ({ body }, context, respond) => {
  const { caller, plugins } = context;
  const { requestPrincipal: principal, requestData } = body;
  const address = addressText(body.clientHostAddress);
  const serveFor = (client: Forwarded | Failure): void => {
    if (isFailure(client)) {
      context.refused(client.message);
      respond({ errorCode: PRINCIPAL_DESERIALIZATION_FAILURE });
    } else serveForwarded(requestData, client, address, context, respond);
  };
  if (plugins === undefined || caller?.readForwarded === undefined) serveFor(forwardedBy(caller, principal, address));
  else if (![4, 16].includes(body.clientHostAddress.length)) respond({ errorCode: ERROR_NUMBERS.INVALID_REQUEST });
  else plugins.after(caller.readForwarded(principal ?? new Uint8Array(), address), serveFor);
};

function serveForwarded(
  requestData: Uint8Array,
  { name, isByToken, caller }: Forwarded,
  address: string,
  context: Context,
  respond: Respond<'Envelope'>,
): void {
  let isElsewhere = false;
  const client: Context = {
    ...context,
    // The broker does not say which software its client uses.
    client: { software: { name: '', version: '' } },
    sasl: null,
    notLeading: () => {
      isElsewhere = true;
    },
    caller,
    forwarder: context.caller,
    origin: { principal: name, address },
    isTokenAuthenticated: isByToken,
  };
  // The broker's connection stays open, since it carries requests of other clients.
  const unreadable = ({ code, message }: WireError): void => {
    context.refused(message);
    respond({
      errorCode: code === 'MALFORMED_MESSAGE' ? ERROR_NUMBERS.INVALID_REQUEST : ERROR_NUMBERS.UNSUPPORTED_VERSION,
    });
  };
  try {
    const key = apiKeyOf(requestData);
    const api = API_NAMES.get(key) ?? NOT_SERVED.get(key);
    if (api !== undefined && !(api in FORWARDED))
      throw new WireError(
        'MALFORMED_MESSAGE',
        `${api} is not allowed in an Envelope, because brokers do not forward it`,
      );
    serveFrame(
      requestData,
      client,
      (frame) => {
        // The broker finds the leader and sends the request again. It does not read the content of the response, and
        // its client could do nothing with it.
        if (isElsewhere) respond({ errorCode: ERROR_NUMBERS.NOT_CONTROLLER });
        else if (frame === null) respond({ errorCode: ERROR_NUMBERS.UNSUPPORTED_VERSION });
        else respond({ errorCode: ERROR_NUMBERS.NONE, responseData: frame });
      },
      unreadable,
    );
  } catch (thrown) {
    if (!(thrown instanceof WireError)) throw thrown;
    unreadable(thrown);
  }
}

/** The text of an address of 4 or 16 bytes. */
function addressText(bytes: Uint8Array): string {
  if (bytes.length === 4) return bytes.join('.');
  const groups = Array.from(
    { length: bytes.length >> 1 },
    (_, i) => ((bytes[2 * i] ?? 0) << 8) | (bytes[2 * i + 1] ?? 0),
  );
  return groups.map((group) => group.toString(16)).join(':');
}

/** The only requests that brokers may forward for their clients. They are authorized by the client's principal. */
const FORWARDED = {
  AllocateProducerIds: broker.allocateProducerIds,
  UnregisterBroker: quorum.unregisterBroker,
  CreateTopics: topic.createTopics,
  DeleteTopics: topic.deleteTopics,
  CreatePartitions: topic.createPartitions,
  ElectLeaders: topic.electLeaders,
  AlterConfigs: config.alterConfigs,
  IncrementalAlterConfigs: config.incrementalAlterConfigs,
  UpdateFeatures: updateFeatures,
  AlterPartitionReassignments: reassignment.alterPartitionReassignments,
  ListPartitionReassignments: reassignment.listPartitionReassignments,
  CreateAcls: acl.createAcls,
  DeleteAcls: acl.deleteAcls,
  AlterClientQuotas: user.alterClientQuotas,
  AlterUserScramCredentials: user.alterUserScramCredentials,
  CreateDelegationToken: token.createDelegationToken,
  RenewDelegationToken: token.renewDelegationToken,
  ExpireDelegationToken: token.expireDelegationToken,
  AddRaftVoter: quorum.addRaftVoter,
  RemoveRaftVoter: quorum.removeRaftVoter,
  UnregisterController: quorum.unregisterController,
  DescribeQuorum: quorum.describeQuorum,
} satisfies Partial<Handlers>;

/** All requests that are served. Those that are not commands have a guard in `refusals.ts`. */
const HANDLERS: Handlers = {
  ...FORWARDED,
  ApiVersions: apiVersions,
  Fetch: fetch,
  FetchSnapshot: fetchSnapshot,
  BrokerRegistration: broker.registerBroker,
  BrokerHeartbeat: broker.brokerHeartbeat,
  AlterPartition: broker.alterPartition,
  AssignReplicasToDirs: broker.assignReplicasToDirs,
  DescribeConfigs: config.describeConfigs,
  DescribeAcls: acl.describeAcls,
  DescribeUserScramCredentials: user.describeUserScramCredentials,
  Metadata: metadata,
  DescribeTopicPartitions: describeTopicPartitions,
  DescribeCluster: quorum.describeCluster,
  Envelope: envelope,
  Vote: election.vote,
  BeginQuorumEpoch: election.beginOrEndEpoch,
  EndQuorumEpoch: election.beginOrEndEpoch,
  SaslHandshake: saslHandshake,
  SaslAuthenticate: saslAuthenticate,
};

/**
 * Serves one request. Throws a WireError for bytes that are not a request. If that shows only after the beginning of a
 * large one, `malformed` gets the error instead, and `done` is not called.
 */
export function serveFrame(
  frame: Uint8Array,
  context: Context,
  done: Done,
  malformed: (error: WireError) => void = (error) => {
    context.refused(error.message);
    done(null);
  },
): void {
  let beginning: DecodedRequest;
  try {
    beginning = decodeRequestUpTo(frame, SMALL_REQUEST);
  } catch (thrown) {
    const respond = versionRefusal(thrown);
    if (respond === null) throw thrown;
    done(respond);
    return;
  }
  const { request, isWhole } = beginning;
  if (isWhole) consultAndServe(request, frame, context, done);
  else
    decodeLargeRequest(request, frame, context, {
      serve: (whole) => consultAndServe(whole, frame, context, done),
      refuse: (why) => refuse(request, why, context, done),
      malformed,
      disconnect: () => done(null),
    });
}

function consultAndServe(request: Request, frame: Uint8Array, context: Context, done: Done): void {
  if (context.caller?.consult === undefined) serve(request, frame, context, done);
  else
    consultPlugins(
      request,
      context,
      (consulted) => serve(request, frame, consulted, done),
      () => done(null),
    );
}

function serve<A extends ApiName>(request: RequestOf<A>, frame: Uint8Array, context: Context, done: Done): void {
  if (context.sasl?.hasEndedFor(request.api) === true) {
    context.refused(
      'a client must authenticate again: its session has expired, its user was removed, or its password has changed',
    );
    done(null);
    return;
  }
  const refusal = context.caller && guardRefusal(request, context.caller);
  if (refusal !== null) {
    refuse(request, refusal, context, done);
    return;
  }
  const { interceptor } = context;
  const handler: Handler<A> = interceptor?.handlers[request.api] ?? HANDLERS[request.api];
  const served = (response: Uint8Array | null): void => done(response, context.caller);
  const serveHere = (): void => handler(request, context, (fields) => encode(request, context, fields, served));
  if (interceptor === undefined) serveHere();
  else interceptor.route(request as Request, frame, context, served, serveHere);
}

function refuse<A extends ApiName>(request: RequestOf<A>, why: Failure, context: Context, done: Done): void {
  if (isNotLeading(why)) context.notLeading?.();
  // Encoded at once, so that the request need not stay in memory.
  const afterMs = guardOf(request.api)?.afterMs ?? 0;
  encode(request, context, refusedResponse(request, why), (response) =>
    context.turns.after(afterMs, () => done(response)),
  );
}

/** null: there is no response, or it cannot be encoded, such as a text of 40,000 letters. */
function encode<A extends ApiName>(
  { api, apiVersion, correlationId }: RequestOf<A>,
  context: Context,
  fields: ResponseFields<A> | null,
  done: (response: Uint8Array | null) => void,
): void {
  if (fields === null) done(null);
  else
    inTurns(context, orWireError(encodeResponseInSteps(api, apiVersion, correlationId, fields)), (result) => {
      if (result instanceof WireError) context.refused(result.message);
      done(result instanceof WireError ? null : result);
    });
}

/** The response to ApiVersions in an unknown version, which every client can read. */
function versionRefusal(thrown: unknown): Uint8Array | null {
  if (!(thrown instanceof WireError) || thrown.code !== 'UNSUPPORTED_VERSION') return null;
  const { header } = thrown;
  if (header === null || API_NAMES.get(header.apiKey) !== 'ApiVersions') return null;
  return encodeResponse('ApiVersions', 0, header.correlationId, versionsServed(ERROR_NUMBERS.UNSUPPORTED_VERSION));
}

const SERVED_VERSIONS = Object.values(APIS)
  .map(({ key, versions }) => ({ apiKey: key, minVersion: versions[0], maxVersion: versions[1] }))
  .sort((a, b) => a.apiKey - b.apiKey);

function versionsServed(errorCode: number): ResponseFields<'ApiVersions'> {
  return { errorCode, apiKeys: SERVED_VERSIONS };
}
