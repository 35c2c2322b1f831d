/** Finds the min.insync.replicas that applies to partitions. Kafka's brokers may have it in their own files. */
import { succeeded } from '../../base/error.ts';
import { isDynamic } from '../../brokers/effective-configs.ts';
import type { Admin } from '../../client/admin.ts';
import { type BrokerQueryOptions, kafkaBrokers, requestConfigs } from '../../client/broker-requests.ts';
import type { ConfigDescription, TopicDescription } from '../../schema/commands/commands.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import type { CliIo } from '../cli-io.ts';

const NAME = 'min.insync.replicas';

type Topic = Pick<TopicDescription, 'name' | 'configs'>;

/** The minimum for a partition of the topic that this broker leads. */
export type MinIsr = (topic: Topic, leader: number) => number;

/** Prints a warning if the value is not known for sure. */
export async function findMinIsr(
  io: CliIo,
  admin: Admin,
  options: BrokerQueryOptions,
  topics: readonly Topic[],
): Promise<MinIsr> {
  const plain = topics.find((topic) => ownValue(topic) === undefined);
  const defaultOf = plain === undefined ? () => 1 : await findDefaultMinIsr(io, admin, options, plain.name);
  return (topic, leader) => Number(ownValue(topic) ?? defaultOf(leader));
}

function ownValue({ configs }: Topic): string | undefined {
  return configs.find(({ name }) => name === NAME)?.value;
}

/** `topic` has no value of its own, so its effective value is the default. */
export async function findDefaultMinIsr(
  io: CliIo,
  admin: Admin,
  options: BrokerQueryOptions,
  topic: string,
): Promise<(leader: number) => number> {
  const resource = { resourceType: 'TOPIC', resourceName: topic } as const;
  const resources = [{ ...resource, names: [NAME] }];
  const reply = await admin.execute({ kind: 'DescribeConfigs', resources, ...queryOptionsOf(options) });
  const stored: ConfigDescription | undefined = reply.resources.flatMap(({ result }) => succeeded(result).configs)[0];
  const ofControllers = Number(stored?.value ?? 1);
  const brokers = await kafkaBrokers(admin, options);
  if (typeof brokers !== 'string' && brokers.length === 0) return () => ofControllers;
  const reports = await requestConfigs(io, options, brokers, { resources: [resource], names: [NAME] });
  const values = new Map<number, number>();
  for (const { brokerId, resources: found } of typeof reports === 'string' ? [] : reports) {
    const value = found[0]?.[0]?.value ?? null;
    if (value !== null) values.set(brokerId, Number(value));
  }
  if (values.size > 0) {
    const highest = Math.max(...values.values());
    return (leader) => values.get(leader) ?? highest;
  }
  if (stored === undefined || !isDynamic(stored)) {
    const why = typeof reports === 'string' ? reports : `they do not know topic ${topic} yet`;
    io.err(
      `warning: ${NAME} in the brokers' own files is not known, so the controllers' value ${ofControllers} is used: ${why}\n`,
    );
  }
  return () => ofControllers;
}
