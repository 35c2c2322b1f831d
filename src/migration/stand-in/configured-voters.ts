/** The voters of Kafka's quorum, as far as a node knows them from its configuration and its log. */
import type { NodeConfig } from '../../config/config.ts';
import type { Voter } from '../../raft/membership/voters.ts';
import type { KafkaVoter } from '../follower/ports.ts';

export type VoterConfig = Pick<NodeConfig, 'controllers' | 'bootstrapServers' | 'kafkaListenerName'>;

/** `inLog` null: the log names no voters. Empty: the configuration has only bootstrap servers. */
export function knownVoters(config: VoterConfig, inLog: readonly Voter[] | null): readonly KafkaVoter[] {
  const { controllers, bootstrapServers, kafkaListenerName } = config;
  // A configuration without voters has this node as its only controller.
  if (inLog === null && controllers.length === 1 && bootstrapServers.length > 0) return [];
  return (inLog ?? controllers).flatMap(({ id, endpoints }) => {
    const found = endpoints.find(({ name }) => name === kafkaListenerName) ?? endpoints[0];
    return found === undefined ? [] : { id, address: { host: found.host, port: found.port } };
  });
}
