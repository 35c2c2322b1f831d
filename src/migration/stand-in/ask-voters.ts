/** Asks the other controllers, with this node's login, what a stand-in would find there. It changes nothing. */
import { ERROR_NUMBERS, errorCodeOf, type Failure, failure } from '../../base/error.ts';
import { type OffsetAndEpoch, ZERO_EPOCH, ZERO_OFFSET } from '../../base/ids.ts';
import { type Address, addressText } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import type { StoredConfigs } from '../../config/kafka/stored/stored-stores.ts';
import { ownLogin } from '../../config/node-config.ts';
import { ChannelTls } from '../../net/channel/channel-tls.ts';
import { fetchRequest } from '../../net/kafka/log/metadata-partition.ts';
import type { ResponseBody } from '../../net/kafka/wire/apis.ts';
import { ControllerPorts } from '../../server/runtime/controller-ports.ts';
import type { KafkaLink, LinkFailure } from '../kafka-link.ts';
import { KafkaConnections } from '../kafka-link.ts';

const LOG_START: OffsetAndEpoch = { offset: ZERO_OFFSET, epoch: ZERO_EPOCH };

export interface VoterQuery {
  readonly config: NodeConfig;
  /** The node's configs in the metadata, which may name other stores than its file. */
  readonly stored?: StoredConfigs;
  readonly clusterId: string;
  readonly addresses: readonly Address[];
  readonly timeoutMs: number;
}

export type VoterResponse =
  /** Kafka's controller, or a stand-in. `leaderId` null: it knows no leader. */
  | { readonly kind: 'accepted'; readonly leaderId: number | null; readonly isStandIn?: true }
  | { readonly kind: 'quorate' }
  | { readonly kind: 'unreachable'; readonly message: string }
  /** A stand-in with this configuration could not follow it. */
  | ({ readonly kind: 'rejected' } & Failure);

export interface VoterAccess {
  /** Asks Kafka's controllers whether they accept this node. */
  askVoters(query: VoterQuery): Promise<readonly VoterResponse[]>;
}

/** One response for each address. Throws INVALID_ARGUMENT if the node's certificates cannot be used. */
export async function askVoters({
  config,
  stored,
  addresses,
  ...query
}: VoterQuery): Promise<readonly VoterResponse[]> {
  const ports = new ControllerPorts(config, () => {}, undefined, stored);
  const link = new KafkaConnections(new ChannelTls(ports.first.tls, ownLogin(config)));
  try {
    return await Promise.all(addresses.map((address) => askWithProgram(link, address, query)));
  } finally {
    link.close();
    ports.close();
  }
}

async function askWithProgram(
  link: KafkaLink,
  address: Address,
  query: Pick<VoterQuery, 'clusterId' | 'timeoutMs'>,
): Promise<VoterResponse> {
  const response = await ask(link, address, query);
  if (response.kind !== 'accepted') return response;
  const probed = await new Promise<object>((resolve) => link.probe(address, query.timeoutMs, resolve));
  return 'program' in probed && probed.program === 'standIn' ? { ...response, isStandIn: true } : response;
}

/** A fetch in epoch 0 gets no records, but passes the same checks as any other. It names no replica. */
function ask(
  link: KafkaLink,
  address: Address,
  { clusterId, timeoutMs }: Pick<VoterQuery, 'clusterId' | 'timeoutMs'>,
): Promise<VoterResponse> {
  const request = fetchRequest({ clusterId, self: null, epoch: 0, maxBytes: 1 }, LOG_START, null, 0);
  return new Promise((resolve) =>
    link.request(address, 'Fetch', request, timeoutMs, (result) =>
      resolve('failure' in result ? ofFailure(result) : ofResponse(result.body, addressText(address), clusterId)),
    ),
  );
}

function ofFailure({ failure: kind, message }: LinkFailure): VoterResponse {
  if (kind === 'quorate') return { kind };
  if (kind !== 'rejected') return { kind: 'unreachable', message };
  const todo = "Check the certificates and the credentials of the controller listener in this node's configuration";
  return { kind, ...failure('CLUSTER_AUTHORIZATION_FAILED', `${message}. ${todo}`) };
}

function ofResponse({ errorCode, responses }: ResponseBody<'Fetch'>, at: string, clusterId: string): VoterResponse {
  if (errorCode === ERROR_NUMBERS.INCONSISTENT_CLUSTER_ID) {
    const what = `this node belongs to cluster ${clusterId}, but the controller at ${at} to another one`;
    const todo = "Check the controllers' addresses and the directories in this node's configuration";
    return { kind: 'rejected', ...failure('INCONSISTENT_CLUSTER_ID', `${what}. ${todo}`) };
  }
  const partition = responses[0]?.partitions[0];
  // Kafka denies the whole request, and a stand-in the partition.
  const isDenied = partition?.errorCode === ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED;
  if (isDenied || errorCode === ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED) {
    const what = `the controller at ${at} does not give this node's principal the permission CLUSTER_ACTION on the cluster`;
    const todo = 'Run the command with the configuration and the variables with which Kafka runs on this node';
    return { kind: 'rejected', ...failure('CLUSTER_AUTHORIZATION_FAILED', `${what}. ${todo}`) };
  }
  if (errorCode !== 0) return { kind: 'unreachable', message: `${at}: it responds with ${errorCodeOf(errorCode)}` };
  const leaderId = partition?.currentLeader.leaderId ?? -1;
  return { kind: 'accepted', leaderId: leaderId < 0 ? null : leaderId };
}
