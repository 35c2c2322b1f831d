/**
 * The differences from Kafka that the comparison of real nodes cannot produce. That comparison shows that the usual
 * verdict is Kafka's, so here the usual verdict stands for Kafka's.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Failure } from '../../../src/base/error.ts';
import { authorizePeer } from '../../../src/controller/access/authorize-peer.ts';
import { authorizeRequest, requestWithRole } from '../../../src/controller/access/authorize-request.ts';
import type { AccessState, Client } from '../../../src/controller/access/client.ts';
import { AclTable } from '../../../src/metadata/security/acls.ts';
import { type Need, onCluster } from '../../../src/schema/commands/needs.ts';
import { aclDenials, OWN_HOST, randomAcls } from '../../kafka/real/authorization/comparison/acl-sets.ts';
import {
  ALLOWED,
  DENIED,
  DIFFERENCES,
  expectationFor,
  type Verdict,
  WHOLE,
} from '../../kafka/real/authorization/comparison/differences.ts';
import { Dice } from '../../kafka/real/random-log/write/dice.ts';
import { TEST_SEED } from '../../seed.ts';
import { client } from './clients.ts';

type Case = Pick<Verdict, 'situation' | 'name' | 'like' | 'item' | 'kafka'> & { readonly quorate: string };

const NO_TOPICS = { all: () => [], byId: () => undefined, byName: () => undefined };
const CLUSTER_ACTION = onCluster('CLUSTER_ACTION');

const alice = (options: Parameters<typeof client>[1] = {}): Client => client('alice', { host: OWN_HOST, ...options });
const verdictOf = (refusal: Failure | null): string => (refusal === null ? ALLOWED : DENIED);
const onPayroll = (operation: Need['operation']): Need => ({
  operation,
  resourceType: 'TOPIC',
  resourceName: 'payroll',
});

function verdictOn(need: Need, state: AccessState, caller: Client): string {
  return verdictOf(authorizeRequest(caller, state, { name: 'request', role: 'readOnly', need }));
}

/** Expects the table's verdicts for generated ACLs, and that some of them differ from Kafka's. */
function expectDifference(title: string, casesOn: (state: AccessState) => readonly Case[]): void {
  const seen = new Set<string | null>();
  for (let seed = TEST_SEED; seed < TEST_SEED + 200; seed++) {
    const dice = new Dice(seed);
    const [acls, table] = [randomAcls(dice), new AclTable()];
    for (const acl of acls) table.add({ ...acl, id: dice.uuid() });
    const facts = {
      way: 'unary gRPC',
      aspect: 'error',
      hasJavaAuthorizer: false,
      plannedTopics: [],
      mayDeleteOnCluster: false,
      seesAllTopics: () => false,
      kafkaLists: () => false,
    } as const;
    const state = { acls: table, topics: NO_TOPICS, lag: null };
    const kafkaAllows = (request: string): boolean =>
      request === 'DescribeQuorum' && verdictOn(onCluster('DESCRIBE'), state, alice()) === ALLOWED;
    for (const each of casesOn(state)) {
      const aclDenies = aclDenials(acls, 'alice', OWN_HOST);
      const expectation = expectationFor({ ...each, ...facts, kafkaAllows, aclDenies });
      expect(each.quorate, `seed ${seed}: ${JSON.stringify(each)}`).toBe(expectation.expected);
      if (each.quorate !== each.kafka) seen.add(expectation.title);
    }
  }
  expect([...seen]).toEqual([title]);
}

test('the manual has a row for each difference, and no other', () => {
  const sections = readFileSync('docs/access-differences.md', 'utf8').split('\n## ');
  const section = sections.find((text) => text.startsWith("Where Quorate differs from Kafka's controllers"));
  const rows = section?.match(/(?<=^\| ).*?(?= \|)/gm) ?? [];
  expect(rows.slice(1).sort()).toEqual(DIFFERENCES.map(({ title }) => title).sort());
});

test('a controller without a leader shows only the state of the quorum', () => {
  const names = [
    'DescribeCluster',
    'DescribeQuorum',
    'DescribeElectionHistory',
    'GET /metrics',
    'GET /api/quorum',
    'GET /api/elections',
    'GET /api/events',
    'GET /api/acls',
    'Follow',
  ];
  expectDifference('Without a leader, an operator may ask why', (state) =>
    (['no leader', 'behind the leader'] as const).flatMap((lag) =>
      names.map((name) => ({
        ...({ name, like: 'DescribeQuorum', item: WHOLE, kafka: DENIED } as const),
        situation: lag === 'no leader' ? lag : 'usual',
        quorate: verdictOf(authorizeRequest(alice(), { ...state, lag }, requestWithRole(name, 'readOnly'))),
      })),
    ),
  );
});

test('on a listener without logins, only a voter at its own address needs no ACL', () => {
  expectDifference('Without authentication, a voter needs no ACL', (state) =>
    (['voter at its address', 'voter elsewhere', 'no voter'] as const).map((sender) => ({
      ...({ name: 'Fetch', like: 'Fetch', item: WHOLE, kafka: verdictOn(CLUSTER_ACTION, state, alice()) } as const),
      situation: sender === 'voter at its address' ? 'voter without a login' : 'usual',
      quorate: verdictOf(authorizePeer(alice({ isOnOpenListener: true }), state, { name: 'Fetch', sender })),
    })),
  );
});

test('the roles of members allow what members do, and no change', () => {
  const requests = [
    ['Fetch', CLUSTER_ACTION],
    ['DescribeQuorum', onCluster('DESCRIBE')],
    ['Metadata', onPayroll('DESCRIBE')],
    ['DescribeConfigs', onPayroll('DESCRIBE_CONFIGS')],
    ['UnregisterBroker', onCluster('ALTER')],
    ['AlterConfigs', onPayroll('ALTER_CONFIGS')],
  ] as const;
  expectDifference('The roles of brokers and controllers grant permissions', (state) =>
    (['broker', 'controller'] as const).flatMap((role) =>
      requests.map(([like, need]) => ({
        ...({ situation: `role ${role}`, name: like, like } as const),
        item: need.resourceType === 'TOPIC' ? 'payroll' : WHOLE,
        kafka: verdictOn(need, state, alice()),
        quorate: verdictOn(need, state, alice({ roles: [role] })),
      })),
    ),
  );
});
