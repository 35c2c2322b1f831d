/** Which connections count as those of brokers. */
import { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { accountOf } from '../../../src/net/budget/connection-budget.ts';
import { encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { FrameHandler } from '../../../src/server/kafka/frame-handler.ts';
import { accessState, allow } from '../../controller/access/clients.ts';
import { FakeService, quiet } from '../grpc/fake-service.ts';
import { ownNode } from './own-node.ts';
import { ServedConnection, TURNS_WITHOUT_DELAYS } from './served-connection.ts';

const ROLES = { controller: [], broker: ['User:broker'], admin: [], readOnly: ['User:reader'] };
const STATE = accessState([allow('CLUSTER_ACTION', null)]);
const PARTITION = { partition: 0, currentLeaderEpoch: 1, fetchOffset: 0, lastFetchedEpoch: 0, partitionMaxBytes: 1 };
const FETCH = encodeRequest('Fetch', 17, 1, null, {
  maxWaitMs: 0,
  minBytes: 0,
  replicaState: { replicaId: 7, replicaEpoch: -1 },
  topics: [{ topicId: ONE_UUID, partitions: [PARTITION] }],
});
const HEARTBEAT = encodeRequest('BrokerHeartbeat', 1, 1, null, {
  brokerId: 7,
  brokerEpoch: 1,
  currentMetadataOffset: 1,
  wantFence: false,
  wantShutDown: false,
});

test.each([
  ['roles', 'broker', true],
  ['roles', 'reader', false],
  ['roles', 'bob', false],
  ['ACLs', 'alice', true],
  ['ACLs', 'bob', false],
])('with %s, takes the connection of %s for that of a broker: %s', async (rules, user, isBroker) => {
  const acls = rules === 'ACLs' ? { allowsIfNoAcl: false } : null;
  const options = { acls, state: () => STATE, anonymous: null };
  const authorizer = new Authorizer({ roles: ROLES, principalRules: [], superUsers: [] }, quiet, options);
  const caller = authorizer.callerOf({ peer: '10.0.0.1:1', certificate: null, certificateProblem: null, user });
  for (const frame of [FETCH, HEARTBEAT]) {
    const service = new FakeService();
    service.respond = () => ({ kind: 'failed', failure: { code: 'NOT_CONTROLLER', message: '' }, leader: null });
    const { context } = new ServedConnection(service, TURNS_WITHOUT_DELAYS, '4.4.0', ownNode(), 0, { caller });
    const account = accountOf(new Socket());
    const handler = new FrameHandler(context, account, 4096, {
      peer: '',
      refuse: quiet,
      refused: quiet,
      loginFailed: quiet,
    });
    expect(await new Promise((done) => handler.serve(frame, done))).not.toBeNull();
    expect(account.rank === 'member').toBe(isBroker);
    expect(service.evidence.some(({ kind }) => kind === 'connected')).toBe(isBroker);
  }
});
