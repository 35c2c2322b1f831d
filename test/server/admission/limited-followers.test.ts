/** A shadow and a stand-in take their limits from the metadata of Kafka's quorum. */
import { expect, test } from 'vitest';
import type { FollowerStatus } from '../../../src/migration/follower/ports.ts';
import { FakeKafka } from '../../migration/shadow/fake-kafka.ts';
import { servedShadow, servedStandIn } from '../../migration/shadow/served-shadow.ts';
import { HAS_ADDRESSES, OTHER, send, socketFrom, THIRD, versionsRequest } from './clients.ts';

const VOTER = '127.0.0.4';

class KafkaOnLoopback extends FakeKafka {
  override status(): FollowerStatus {
    return { ...super.status(), voters: [{ id: 1, address: { host: VOTER, port: 9093 } }] };
  }
}

test.runIf(HAS_ADDRESSES).each([
  ['shadow', servedShadow],
  ['stand-in', servedStandIn],
])("a %s obeys a stored list of addresses, and lets Kafka's voters in", async (_name, serve) => {
  const kafka = new KafkaOnLoopback();
  const list = { 'max.connections.per.ip': '0', 'max.connections.per.ip.overrides': `${THIRD}:1` };
  kafka.world.state.configs.replace('BROKER', '', new Map(Object.entries(list)));
  const port = Number((await serve(kafka)).address.split(':')[1]);
  const ofVoter = versionsRequest('raft-client-1');
  const outcomes = [OTHER, THIRD, VOTER].map((from) => send(socketFrom(from, port), ofVoter));
  expect(await Promise.all(outcomes)).toEqual(['closed', 'served', 'served']);
});
