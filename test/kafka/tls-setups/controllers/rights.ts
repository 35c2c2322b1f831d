/** Finds out at a real port what each client may do, and compares that between two controllers. */
import { forwardable, onlyDirect, SOME_ID } from '../../real/authorization/requests.ts';
import type { NodeFiles } from './controllers.ts';
import { NODE_ID } from './draw-changes.ts';
import type { Client } from './draw-clients.ts';
import { SMALL_LIMIT } from './draw-file.ts';
import { Session } from './session.ts';
import type { Stores } from './stores.ts';

const { DescribeQuorum, CreateOneTopic, UnregisterBroker, AlterClientQuotas } = forwardable(SOME_ID);
const { AllocateProducerIds, DescribeLoggers } = onlyDirect(NODE_ID);
/** By the permission that each needs. None changes anything. The first shows whether the client is in. */
const REQUESTS = Object.entries({
  Describe: DescribeQuorum,
  Alter: UnregisterBroker,
  ClusterAction: AllocateProducerIds,
  DescribeConfigs: DescribeLoggers,
  AlterConfigs: AlterClientQuotas,
  'Create a topic': CreateOneTopic,
});

export const GETS_IN = 'get in';

export interface Rights {
  readonly allowed: readonly string[];
  /** Whose certificate the controller has presented. */
  readonly presented: string | null;
  /** Why the client was kept out. */
  readonly reason: string | null;
}

/** The clients of one address come one after the other, so that they reach no limit together. */
export async function rightsOfAll(
  clients: readonly Client[],
  files: NodeFiles,
  stores: Stores,
): Promise<ReadonlyMap<Client, Rights>> {
  const rights = new Map<Client, Rights>();
  const askFrom = async (address: string): Promise<void> => {
    for (const client of clients)
      if (client.address === address) rights.set(client, await rightsOf(client, files.portOf(client.listener), stores));
  };
  await Promise.all([...new Set(clients.map(({ address }) => address))].map(askFrom));
  return rights;
}

async function rightsOf(client: Client, port: number, stores: Stores): Promise<Rights> {
  const session = await Session.open(client, port, stores);
  const replies = await Promise.all(REQUESTS.map(([, request]) => session.send(request)));
  await session.close();
  const allowed = REQUESTS.filter((_, at) => ['done', 'failed'].includes(replies[at]?.kind ?? '')).map(
    ([name]) => name,
  );
  const presented = session.presented === null ? null : (stores.holderOf(session.presented) ?? session.presented);
  const reason = replies[0]?.kind === 'kept out' ? replies[0].message : null;
  return { allowed: reason === null ? [GETS_IN, ...allowed] : allowed, presented, reason };
}

/** Opens connections to the listeners in turn, and keeps them. They are a few more than the small limit. */
export async function rightsOfCrowd(clients: readonly Client[], files: NodeFiles, stores: Stores): Promise<Rights> {
  const sessions: Session[] = [];
  while (sessions.length <= SMALL_LIMIT)
    for (const client of clients) sessions.push(await Session.open(client, files.portOf(client.listener), stores));
  const replies = await Promise.all(sessions.map((session) => session.send(DescribeQuorum)));
  await Promise.all(sessions.map((session) => session.close()));
  const count = replies.filter(({ kind }) => kind !== 'kept out').length;
  const allowed = count > SMALL_LIMIT ? [`hold more than ${SMALL_LIMIT} connections`] : [];
  return { allowed, presented: null, reason: `${count} of ${sessions.length} got in` };
}

/** What only the first controller allows. Another certificate counts, because a client may trust only that one. */
export function surplusOf(one: Rights, other: Rights): readonly string[] {
  const differs = one.presented !== null && other.presented !== null && one.presented !== other.presented;
  return [
    ...one.allowed.filter((right) => !other.allowed.includes(right)),
    ...(differs ? [`see the certificate ${one.presented}`] : []),
  ];
}
