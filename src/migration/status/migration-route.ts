/** GET /api/migration on a shadow or a stand-in: the verdict, and where the migration stands. */
import { setTimeout as pause } from 'node:timers/promises';
import { isBrokerServing } from '../../brokers/probe/is-serving.ts';
import { findMinimums } from '../../client/minimums/find-minimums.ts';
import { MAX_REPLICAS } from '../../metadata/partitions/isr-mask.ts';
import type { ConsoleReader } from '../../server/console/console-client.ts';
import { asOf } from '../../server/console/console-node.ts';
import { KafkaViews } from '../../server/console/kafka/kafka-views.ts';
import { acceptedIn } from '../../server/console/ok-to-stop.ts';
import { Query } from '../../server/console/query.ts';
import { asController } from '../../server/console/rights/user-readers.ts';
import { viewerOf, visibleTexts } from '../../server/console/rights/visible-topics.ts';
import { type HttpRequest, type HttpResponse, ONLY_THE_ROLE, type Route } from '../../server/http/http-route.ts';
import { json } from '../../server/http/json-response.ts';
import type { FollowedQuorum } from '../follower/ports.ts';
import type { KafkaLink } from '../kafka-link.ts';
import { VoterConfigs } from '../voter-configs.ts';
import { inspectMigration } from './inspect-migration.ts';
import type { MigrationPage } from './migration-description.ts';

/** The second is the former name, which is released. */
const PATHS = ['/api/migration', '/api/move'];

/** The parameters are named like the command's options. Brokers are asked with the login of the console's user. */
export function migrationRoutes(client: ConsoleReader, quorum: FollowedQuorum, link: KafkaLink): readonly Route[] {
  const { node } = client;
  const brokerViews = new KafkaViews(node);
  const voterConfigs = new VoterConfigs(quorum, link, { monotonicMs: () => performance.now(), pause });
  const handle = async (request: HttpRequest): Promise<HttpResponse> => {
    const query = new Query(request.query, ['min-insync-replicas', 'accept-no-spare']);
    const minimum = query.number('min-insync-replicas', 1, MAX_REPLICAS);
    const { voters } = quorum.status();
    const status = await inspectMigration({
      link,
      known: voters.length > 0 ? voters : node.config.bootstrapServers.map((address) => ({ id: null, address })),
      listenerName: node.config.kafkaListenerName,
      accepted: acceptedIn(query),
      kafka: () => Promise.resolve({ quorum, admin: asController(client, request), voterConfigs, failure: null }),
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
      ...(await visibleTexts(viewerOf(node, request), status)),
    } satisfies MigrationPage);
  };
  return PATHS.map((path) => ({ method: 'GET', path, role: 'readOnly', needs: ONLY_THE_ROLE, handle }));
}
