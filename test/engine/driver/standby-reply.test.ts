/** A node that has lost the active controller asks the others whether its broker is fenced. */
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import type { Client } from '../../../src/controller/access/client.ts';
import type { ReportNodeCommand } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { client } from '../../controller/access/clients.ts';
import { registration } from '../../controller/requests.ts';
import { heartbeatCommand } from '../../fixtures/records.ts';
import { CLUSTER_ID, SmallCluster } from './small-cluster.ts';

const NOT_CONTROLLER = { kind: 'failed', failure: { code: 'NOT_CONTROLLER' } };

/** Brokers 11 and 12 serve. The report is that of node 11, whose last contact is now. */
function serving() {
  const cluster = new SmallCluster([1, 2, 3], []);
  const start = (brokerId: number): number => {
    const { brokerEpoch } = cluster.run(registration(brokerId, { clusterId: CLUSTER_ID }));
    cluster.run(heartbeatCommand({ brokerId, brokerEpoch, metadataEndOffset: brokerEpoch + 1 }));
    return brokerEpoch;
  };
  const brokerEpoch = start(11);
  start(12);
  cluster.settled();
  const leader = must(cluster.leader, 'a leader');
  const report: ReportNodeCommand = {
    kind: 'ReportNode',
    clusterId: CLUSTER_ID,
    nodeId: 11,
    hasBroker: true,
    isOverloaded: false,
    disks: [],
    brokers: [],
    unfencedAtOffset: cluster.driver(leader).status().logEndOffset,
  };
  const fence = (): void => {
    cluster.run(heartbeatCommand({ brokerId: 11, brokerEpoch, wantFence: true }));
    cluster.settled();
  };
  const ask = (id: number, who?: Client): CommandResult | undefined => {
    const results: CommandResult[] = [];
    const sender = who && { principal: who.principal.name, address: who.host, client: who };
    cluster.driver(id).submit(report, (result) => results.push(result), sender);
    cluster.until('a result', () => results.length > 0);
    return results[0];
  };
  return { leader, follower: leader === 1 ? 2 : 1, fence, ask };
}

test('a follower redirects the report of a node whose broker is unfenced', () => {
  const { leader, follower, ask } = serving();
  expect(ask(follower)).toMatchObject({ ...NOT_CONTROLLER, leader: { id: leader } });
});

test('a follower tells a node that its broker is replaced', () => {
  const { follower, fence, ask } = serving();
  fence();
  expect(ask(follower)).toMatchObject({ kind: 'reply', reply: { fencing: 'REPLACED' } });
});

test('the active controller gives its ordinary reply to the same report', () => {
  const { leader, fence, ask } = serving();
  fence();
  const result = ask(leader);
  expect(result).toMatchObject({ kind: 'reply' });
  expect(result).not.toHaveProperty('reply.fencing');
});

test('a follower tells only a client that may report for the node', () => {
  const { follower, fence, ask } = serving();
  fence();
  const withRole = (role: 'broker' | 'readOnly'): Client => client('node', { rules: { kind: 'roles' }, roles: [role] });
  expect(ask(follower, withRole('broker'))).toMatchObject({ reply: { fencing: 'REPLACED' } });
  expect(ask(follower, withRole('readOnly'))).toMatchObject(NOT_CONTROLLER);
  expect(ask(follower, client('alice'))).toMatchObject(NOT_CONTROLLER);
});
