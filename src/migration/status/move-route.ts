/** GET /api/move on a shadow or a stand-in: the verdict, and where the move stands. */
import { setTimeout as pause } from 'node:timers/promises';
import { isBrokerServing } from '../../brokers/broker-probe.ts';
import type { KafkaLink } from '../../brokers/kafka-link.ts';
import { findMinimums } from '../../client/health/min-insync-replicas.ts';
import { MAX_REPLICAS } from '../../metadata/partitions/isr-mask.ts';
import { asOf, type ConsoleNode } from '../../server/console/console-node.ts';
import { KafkaViews } from '../../server/console/kafka/kafka-views.ts';
import { Query } from '../../server/console/query.ts';
import type { HttpRequest, HttpResponse, Route } from '../../server/http/http-route.ts';
import { json } from '../../server/http/json-response.ts';
import type { FollowedQuorum } from '../follower/ports.ts';
import { adminOf } from '../shadow/shadow-service.ts';
import { VoterConfigs } from '../voter-configs.ts';
import { inspectMove } from './inspect-move.ts';
import type { MovePage } from './move-description.ts';

/** The parameter is named like the option of the command. Brokers are asked with the login of the console's user. */
export function moveRoute(node: ConsoleNode, quorum: FollowedQuorum, link: KafkaLink): Route {
  const brokerViews = new KafkaViews(node);
  const voterConfigs = new VoterConfigs(quorum, link, { monotonicMs: () => performance.now(), pause });
  const handle = async (request: HttpRequest): Promise<HttpResponse> => {
    const minimum = new Query(request.query, ['min-insync-replicas']).number('min-insync-replicas', 1, MAX_REPLICAS);
    const { voters } = quorum.status();
    const status = await inspectMove({
      link,
      known: voters.length > 0 ? voters : node.config.bootstrapServers.map((address) => ({ id: null, address })),
      listenerName: node.config.kafkaListenerName,
      kafka: () => Promise.resolve({ quorum, admin: adminOf(node.service), voterConfigs, failure: null }),
      withQuorate: null,
      isBrokerServing,
      requestMinimums: (admin, brokers) =>
        minimum === null
          ? findMinimums(admin, brokers, async (resource) => (await brokerViews.configs(resource, request)) ?? [])
          : Promise.resolve(brokers.map(({ brokerId }) => [brokerId, minimum])),
      pause,
    });
    return json({
      asOf: asOf(node),
      command: 'quorate adopt --status server.properties',
      ...status,
    } satisfies MovePage);
  };
  return { method: 'GET', path: '/api/move', role: 'readOnly', handle };
}
