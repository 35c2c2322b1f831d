/** The verdicts that the staff gets from a cluster with plug-ins, for all requests. */
import { QuorateError } from '../../../../src/base/error.ts';
import { type Uuid, ZERO_UUID } from '../../../../src/base/uuid.ts';
import { BY_ID, creation, DOOMED, forwardable, type KafkaRequest, onlyDirect, TOPICS } from './requests.ts';
import { asKafkaClient, USERS, type User } from './staff.ts';

/** The errors that plug-ins cause. */
const VERDICTS: Readonly<Record<string, string>> = {
  '-1': 'exception',
  29: 'topic denied',
  30: 'group denied',
  31: 'cluster denied',
  44: 'policy',
  65: 'token denied',
  97: 'unreadable principal',
};

/** An error stands for all that is nested below it. */
function verdictsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  const { errorCode, topicConfigErrorCode, name, resourceName } = value as Readonly<Record<string, unknown>>;
  const verdict = topicConfigErrorCode ? 'configs hidden' : VERDICTS[String(errorCode)];
  if (verdict === undefined) return Object.values(value).flatMap(verdictsIn).sort();
  // A logger has the id of the leader as its name.
  return [`${name ?? resourceName ?? ''} ${verdict}`.replace(/^\d+/, 'logger').trim()];
}

async function verdictOn({ api, body }: KafkaRequest, user: User, address: string, clientId: string): Promise<string> {
  try {
    const verdicts = verdictsIn(await asKafkaClient(user, address, (to) => to.request(api, body), clientId));
    // Quorate denies both fetches in other ways, because Kafka's error would end a broker.
    return api === 'Fetch' ? verdicts.join().replace('topic', 'cluster') : verdicts.join(', ');
  } catch (thrown) {
    if (api === 'FetchSnapshot' && thrown instanceof QuorateError && /closed/.test(thrown.message))
      return 'cluster denied';
    throw thrown;
  }
}

/** Creates the topics that the requests name, and returns the id of the one that is deleted by its id. */
function prepareTopics(address: string): Promise<Uuid> {
  return asKafkaClient('node', address, async (connection) => {
    await connection.request('DeleteTopics', { topics: [{ name: BY_ID, topicId: ZERO_UUID }], timeoutMs: 30_000 });
    const { topics } = await connection.request('CreateTopics', creation([BY_ID, ...DOOMED, ...TOPICS]));
    const created = topics.find(({ name }) => name === BY_ID);
    if (created?.errorCode !== 0) throw new Error(`the topics were not created: ${JSON.stringify(topics)}`);
    return created.topicId;
  });
}

/** One line for each user and request. `controllerId` null: `address` is that of a broker. */
export async function allVerdicts(address: string, controllerId: number | null, clientId: string): Promise<string[]> {
  const lines: string[] = [];
  for (const user of USERS) {
    const requests = {
      ...forwardable(await prepareTopics(address)),
      ...(controllerId !== null && onlyDirect(controllerId)),
    };
    for (const each of Object.values(requests))
      lines.push(`${user} ${each.api}: ${(await verdictOn(each, user, address, clientId)) || 'allowed'}`);
  }
  return lines;
}
