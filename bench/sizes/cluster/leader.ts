/** Connections in Kafka's protocol to controllers of either kind, and the search for the active one. */
import { must } from '../../../src/base/assert.ts';
import type { ClientLogin } from '../../../src/base/sasl.ts';
import { ChannelTls } from '../../../src/net/channel/channel-tls.ts';
import { OutgoingConnection } from '../../../src/net/kafka/outgoing-connection.ts';
import type { RequestFields } from '../../../src/net/kafka/wire/apis.ts';
import { until } from '../../../test/e2e/until.ts';

export const ADMIN = 'admin';
export const METADATA_TOPIC = '__cluster_metadata';
export const DESCRIBE_QUORUM: RequestFields<'DescribeQuorum'> = {
  topics: [{ topicName: METADATA_TOPIC, partitions: [{ partitionIndex: 0 }] }],
};

/** Kafka's controllers may first have to start, and to load a large cluster. */
const ELECTION_TIMEOUT_MS = 180_000;

export interface Quorum {
  /** Controller 1 is the first. */
  readonly addresses: readonly string[];
  readonly isSecure: boolean;
}

export interface Leader {
  readonly id: number;
  readonly epoch: number;
  readonly highWatermark: number;
  readonly connection: OutgoingConnection;
}

export function passwordOf(user: string): string {
  return `password-of-${user}`;
}

export function loginOf(name: string): ClientLogin {
  return { mechanism: 'PLAIN', name, password: passwordOf(name) };
}

export function connect(
  { addresses, isSecure }: Quorum,
  id: number,
  user: string = ADMIN,
): Promise<OutgoingConnection> {
  const tls = new ChannelTls(null, isSecure ? loginOf(user) : null);
  const address = must(addresses[id - 1], `there is a controller ${id}`);
  return OutgoingConnection.open(tls, address, 'bench', new AbortController().signal);
}

/** Waits until a controller says that it leads. The connection of `last` is used again, or closed. */
export async function findLeader(quorum: Quorum, last: Leader | null): Promise<Leader> {
  const found: Leader[] = [];
  let attempt = 0;
  const askNext = async (): Promise<boolean> => {
    const kept = attempt === 0 ? last?.connection : undefined;
    const id = 1 + (((last?.id ?? 1) - 1 + attempt++) % quorum.addresses.length);
    const connection = kept ?? (await connect(quorum, id));
    const log = (await connection.request('DescribeQuorum', DESCRIBE_QUORUM)).topics[0]?.partitions[0];
    if (log?.errorCode === 0 && log.leaderId === id && log.highWatermark > 0)
      found.push({ id, epoch: log.leaderEpoch, highWatermark: log.highWatermark, connection });
    else connection.close();
    return found.length > 0;
  };
  await until(askNext, 'an active controller', ELECTION_TIMEOUT_MS);
  return must(found[0], 'it was found');
}
