/** The console's API on a shadow or a stand-in. */
import { errorOf, type Failure } from '../../base/error.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import { type ConsoleReader, replyOf, resultOf } from '../../server/console/console-client.ts';
import type { ConsoleNode } from '../../server/console/console-node.ts';
import { metadataRoutes } from '../../server/console/console-routes.ts';
import { ONLY_THE_ROLE, type Route } from '../../server/http/http-route.ts';
import type { KafkaLink } from '../kafka-link.ts';
import { migrationRoutes } from '../status/migration-route.ts';
import type { FollowedView } from './followed-view.ts';
import { adminOf, lacking, readOnly } from './shadow-service.ts';

export function shadowRoutes(node: ConsoleNode, view: FollowedView, link: KafkaLink): readonly Route[] {
  const reader = readerOf(node, view);
  return [
    ...metadataRoutes(reader),
    ...migrationRoutes(reader, view.quorum, link),
    refused('GET', '/api/audit', lacking(view, 'audit log')),
    refused('GET', '/api/elections', lacking(view, 'history of elections')),
    refused('GET', '/api/log', lacking(view, 'log to read')),
    refused('GET', '/api/snapshot', lacking(view, 'snapshots to read')),
    refused('POST', '/api/changes', readOnly(view)),
  ];
}

/** Asks only this node, because Kafka's controllers do not speak Quorate's protocol. */
function readerOf(node: ConsoleNode, view: FollowedView): ConsoleReader {
  return {
    node,
    addresses: () => [view.name],
    ...adminOf(node.service),
    execute: (command, user) => replyOf(node, command, user),
    executeHere: (command, user) => replyOf(node, command, user),
    describeQuorumHere: () => resultOf<QuorumDescription>((done) => node.service.describeQuorum(done, 'local')),
    describeCluster: () => Promise.resolve(node.describe()),
    describeElectionHistory: () => Promise.reject(errorOf(lacking(view, 'history of elections'))),
  };
}

function refused(method: Route['method'], path: string, why: Failure): Route {
  return { method, path, role: 'readOnly', needs: ONLY_THE_ROLE, handle: () => Promise.reject(errorOf(why)) };
}
