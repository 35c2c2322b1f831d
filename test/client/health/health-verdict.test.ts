import { describe, expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { findHealth } from '../../../src/client/health/find-health.ts';
import type { HealthAdmin } from '../../../src/client/health/health-admin.ts';
import { evaluateHealth, type HealthFindings } from '../../../src/client/health/health-verdict.ts';
import { RECENT_MS } from '../../../src/client/health/remarks.ts';
import type { SurveyedController } from '../../../src/client/health/survey.ts';
import type { BrokerDescription } from '../../../src/schema/commands/commands.ts';
import type { ReplicaDescription } from '../../../src/schema/descriptions.ts';
import { DIRECTORY_IDS, STATE_ALARM, TOPIC_ID } from '../../cli/fake-admin.ts';
import { sickness } from '../../fixtures/sickness.ts';
import {
  broker,
  clockOf,
  counts,
  END,
  gaveUp,
  isSilent,
  NO_LEADER,
  on,
  QUIET,
  quorum,
  replica,
  responses,
  TWO_OF_THREE,
  WELL,
} from './findings.ts';

/**
 * Each case has the findings and the expected report: problems by code and a part of their text, remarks, and how many
 * controllers can be lost if that is not one.
 */
const CASES: readonly (readonly [name: string, found: Partial<HealthFindings>, ...said: string[]])[] = [
  ['three voters that have caught up are healthy', {}],
  ['a sole voter is healthy, but cannot be lost', { controllers: [responses(1)], quorum: quorum([]) }, 'can lose 0'],
  [
    'five voters that have caught up can lose two',
    { quorum: quorum([2, 3, 4, 5].map((id) => replica(id, 0, 10))) },
    'can lose 2',
  ],
  [
    'recommends a repair for a follower whose state differs',
    { quorum: { ...QUIET, stateAlarm: STATE_ALARM } },
    'states-differ: controller 3 holds a different state than the majority (1, 2) at offset 96; repair it from the leader',
  ],
  [
    "recommends a leadership transfer if the leader's state differs",
    { quorum: { ...QUIET, leaderId: 3, stateAlarm: STATE_ALARM } },
    'states-differ: at offset 96, and 3 leads; transfer leadership to a controller of the majority',
  ],
  [
    'names all suspects if states differ and no majority agrees',
    { quorum: { ...QUIET, stateAlarm: { ...STATE_ALARM, hasMajority: false, suspects: [1, 2, 3] } } },
    'states-differ: any of 1, 2, 3 may be wrong; find out which state is right',
  ],
  [
    'reports a voter that is down, and that no other can be lost',
    { controllers: [responses(1), responses(2), isSilent(3)], quorum: TWO_OF_THREE },
    'voter-silent: voter 3 has not fetched for 5.2 s and does not answer (connection refused): start it',
    'no-spare-voter: the quorum needs 2 of its 3 voters, and only that many are caught up',
    'can lose 0',
  ],
  [
    'five voters can lose another one while one is down',
    {
      controllers: [1, 2, 3, 4].map((id) => responses(id)),
      quorum: quorum([...[2, 3, 4].map((id) => replica(id, 0, 10)), replica(5, 0, null)]),
    },
    'voter-silent: voter 5 has not fetched in epoch 4, and its address is not known',
  ],
  [
    'blames the disk of a voter that has unflushed records and does not fetch',
    { quorum: TWO_OF_THREE },
    'voter-silent: although its process answers at host3:9090: its disk is slow, 7 records',
    'no-spare-voter',
    'can lose 0',
  ],
  [
    'blames disk or network if a voter has no unflushed records and does not fetch',
    { quorum: TWO_OF_THREE, controllers: [responses(1), responses(2), responses(3, END - 7)] },
    'voter-silent: its disk is slow, or it cannot reach the leader',
    'no-spare-voter',
    'can lose 0',
  ],
  [
    'reports a voter that does not fetch because its disk is full',
    { quorum: TWO_OF_THREE, controllers: [responses(1), responses(2), on(responses(3), { diskIsFull: true })] },
    'voter-silent: its disk is full; free some space, and it resumes by itself',
    'no-spare-voter',
    'can lose 0',
  ],
  [
    'reports a voter that does not fetch because it runs on a new disk',
    {
      quorum: quorum([replica(2, 0, 40), replica(3, 0, null)]),
      controllers: [responses(1), responses(2), on(responses(3), { directoryId: TOPIC_ID })],
    },
    `voter-silent: it runs on directory ${TOPIC_ID}, but the voter's directory is ${DIRECTORY_IDS[2]}`,
    'no-spare-voter',
    'can lose 0',
  ],
  [
    'reports a voter that has another log with the same cluster id',
    { quorum: quorum([replica(2, 0, 40), { ...replica(3, 0, null), directoryId: null }]) },
    'voter-silent: it has another log under this cluster id, up to offset 1000: one of the two clusters',
    'no-spare-voter',
    'can lose 0',
  ],
  [
    'reports two controllers that both lead',
    { controllers: [responses(1), responses(2), responses(3), on(responses(4), { active: true, epoch: epoch(1) })] },
    'several-leaders: controllers 1 (host1:9090) in epoch 4 and 4 (host4:9090) in epoch 1 lead',
  ],
  [
    'reports a voter that fetches but does not catch up',
    { quorum: quorum([replica(2, 0, 40), replica(3, 900, 10, 60_000)]) },
    'voter-behind: voter 3 is 900 records behind the leader, last caught up 60.0 s ago',
    'no-spare-voter',
    'can lose 0',
  ],
  [
    'accepts a voter that lags briefly, as is normal under load',
    { quorum: quorum([replica(2, 0, 40), replica(3, 900, 10, 300)]) },
  ],
  [
    'only remarks on a voter that the leader can reach but the client cannot',
    { controllers: [responses(1), responses(2), isSilent(3)] },
    'remark: controller 3 cannot be reached from here: connection refused',
  ],
  [
    'reports that there is no leader because the majority is down',
    { ...NO_LEADER, controllers: [responses(1), isSilent(2), isSilent(3)] },
    'no-leader: no leader: 1 of the 3 controllers known here answers, and a majority',
    'remark: controller 2 cannot be reached from here: connection refused',
    'remark: controller 3 cannot be reached from here: connection refused',
    'can lose null',
  ],
  [
    'explains that there is no leader because two of three directories are empty',
    { ...NO_LEADER, controllers: [responses(1, 0), responses(2, 0), responses(3)] },
    'no-leader: controllers 1 and 2 are empty, and only 3 (up to offset 1000) has a log of this cluster: empty',
    'can lose null',
  ],
  [
    'does not advise to start a controller that may only be paused',
    {
      ...NO_LEADER,
      controllers: [responses(1), isSilent(2), { ...isSilent(3), status: 'no response within 3000 ms' }],
    },
    'no-leader: check 2 (host2:9090) and 3 (host3:9090), which may be paused, unreachable or down',
    'remark: controller 2 cannot be reached from here: connection refused',
    'remark: controller 3 cannot be reached from here: no response within 3000 ms',
    'can lose null',
  ],
  [
    'says which controller to start if a new cluster has no leader yet',
    { ...NO_LEADER, controllers: [responses(1, 0), responses(2, 0), isSilent(3)] },
    'no-leader: start 3 (host3:9090); those that answer are empty, as in a new cluster',
    'remark: controller 3 cannot be reached from here: connection refused',
    'can lose null',
  ],
  [
    'expects an election soon if a majority responds but has no leader',
    { ...NO_LEADER, controllers: [responses(1), responses(2), isSilent(3)] },
    'no-leader: 2 of the 3 controllers known here answer, enough to elect one; an election takes a moment',
    'remark: controller 3 cannot be reached from here: connection refused',
    'can lose null',
  ],
  [
    'lists offline partitions first if all brokers are fenced',
    {
      brokers: [broker(101, { fenced: true, msSinceLastContact: null })],
      proposal: { tookMs: 3, counts: counts(3, 3, 3) },
    },
    'offline-partitions: 3 partitions without a leader',
    'under-min-isr-partitions: min.insync.replicas: brokers may refuse writes with acks=all',
    'under-replicated-partitions',
    'broker-fenced',
    'remark: broker 101 is away: start it unless it is starting, or if it is gone for good, run: quorate cluster remove-node 101',
  ],
  [
    'does not advise to remove a broker that is starting',
    {
      brokers: [
        broker(101, {
          fenced: true,
          msSinceLastContact: null,
          fencedReason: 'it is starting, and is loading or recovering its logs',
        }),
      ],
    },
    'broker-fenced',
  ],
  [
    'remarks that only one of three controllers votes after a recovery',
    {
      controllers: [responses(1), responses(2), { ...isSilent(3), id: null }],
      quorum: quorum([], [replica(2, 0, 9)]),
    },
    'remark: the controller at host3:9090 cannot be reached from here: connection refused',
    'remark: only 1 of the 3 controllers known here can vote, so it must not be lost; make the others voters (quorate quorum add-controller)',
    'can lose 0',
  ],
  [
    'reports that two voters have none to spare',
    { controllers: [responses(1), responses(2)], quorum: quorum([replica(2, 0, 9)]) },
    'no-spare-voter: no voter can be lost: the quorum needs 2 of its 2 voters; add a third',
    'can lose 0',
  ],
  [
    'names the way out for a voter that was adopted while Kafka leads',
    {
      controllers: [on(responses(2), { followsKafka: true }), responses(3)],
      quorum: { ...TWO_OF_THREE, ledByKafka: true },
    },
    'voter-silent: run `quorate adopt --back server.properties`, then `quorate adopt --rolling server.properties`',
    'no-spare-voter',
    'can lose 0',
  ],
  [
    'remarks on a clock that is hours off',
    { histories: [clockOf(1, 0), clockOf(2, 2_000), clockOf(3, -3 * 3_600_000)] },
    "remark: the clock of controller 3 is 10800.0 s behind the others': synchronise all controllers with a time server",
  ],
  [
    'suggests trying again if all controllers run but none leads',
    NO_LEADER,
    'no-leader: all are running: try again in a moment',
    'can lose null',
  ],
  [
    'reports a proposal that is not committed',
    { proposal: { failed: 'no answer within 10 s' }, brokers: null },
    'proposal-failed: a proposal was not committed: no answer within 10 s',
  ],
  [
    'reports a proposal that is slow to commit',
    { proposal: { tookMs: 1400, counts: counts(0, 0, 0) } },
    'proposal-slow: a proposal took 1.4 s to commit',
  ],
  [
    'reports a fenced broker, and only remarks on one that is shutting down',
    {
      brokers: [
        broker(101, { fenced: true, fencedReason: 'it was shut down', msSinceLastContact: 9000 }),
        broker(102, { inControlledShutdown: true }),
      ],
    },
    'broker-fenced: broker 101 is fenced: it was shut down',
    'remark: broker 101 is away, and no partition needs it: start it unless it is starting, or run: quorate cluster remove-node 101',
    'remark: broker 102 is shutting down',
  ],
  [
    'does not advise to start or remove a broker that its node is starting',
    {
      controllers: [responses(1), on(responses(2), { brokerProblem: 'the broker is starting' }), responses(3)],
      brokers: [broker(2, { fenced: true, fencedReason: 'it was shut down', msSinceLastContact: 9000 })],
    },
    'broker-fenced: broker 2 is fenced: it was shut down',
    'remark: node 2 is running, and starts its broker itself: the broker is starting; if that lasts, see its log',
  ],
  [
    'remarks on a backup that has failed',
    { controllers: [responses(1), on(responses(2), { backupProblem: 'the disk is full' }), responses(3)] },
    'remark: the last backup of controller 2 has failed: the disk is full',
  ],
  [
    'only remarks on a demoted broker',
    { brokers: [broker(101, { demotion: { by: 'OPERATOR', reason: 'new disk', sinceTimestampMs: 0 } })] },
    'remark: broker 101 was demoted by an operator at 1970-01-01T00:00:00.000Z (new disk); to let it lead again, run: quorate brokers promote 101',
  ],
  [
    'reports that the brokers are unknown if the leader does not describe them',
    { brokers: 'no answer within 10 s' },
    'brokers-unknown: the leader did not describe the brokers: no answer within 10 s',
  ],
  [
    'reports the numbers of unhealthy partitions in singular and plural',
    { proposal: { tookMs: 3, counts: counts(1, 40, 2) } },
    'offline-partitions: 1 partition without a leader',
    'under-min-isr-partitions: 2 partitions with fewer',
    'under-replicated-partitions: 40 partitions with replicas out of sync',
  ],
  [
    'remarks on observers that lag',
    { quorum: quorum([replica(2, 0, 40), replica(3, 0, 9)], [replica(4, 1, 50), replica(5, 0, 50)]) },
    'remark: observer 4 is 1 record behind the leader',
  ],
  [
    'remarks on each limit that is or was reached',
    {
      controllers: [
        responses(1, END, [
          { name: 'observers', inUse: 1000, limit: 1000, refused: 12 },
          { name: 'waiting_commands', inUse: 3, limit: 10_000, refused: 7 },
          { name: 'waiting_reads', inUse: 9_999, limit: 10_000, refused: 0 },
        ]),
        responses(2),
      ],
    },
    'remark: controller 1: observers is at its limit: 1000 of 1000, 12 refused since it started',
    'remark: controller 1: waiting_commands was at its limit earlier: 3 of 10000, 7 refused since it started',
  ],
  [
    'names the brokers that had newer metadata than a restored backup',
    {
      controllers: [
        on(responses(1), { brokersWithNewerMetadata: [101] }),
        on(responses(2), { brokersWithNewerMetadata: [101, 102] }),
      ],
    },
    'remark: brokers 101, 102 had newer metadata than the restored one',
  ],
  [
    'remarks on a leader that recently resigned because of its disk',
    { histories: [gaveUp(90_000, 'slow-flush')] },
    'remark: controller 2 resigned 90.0 s ago because of its disk: no flush for 300 ms',
  ],
  [
    'ignores a resignation that is old or had another cause',
    { histories: [gaveUp(RECENT_MS + 1, 'slow-flush'), gaveUp(1000, 'leadership-transferred')] },
  ],
];

test('reports voters that share an address, and names them', () => {
  const at = (id: number, host: string, port = 9093): ReplicaDescription => ({
    ...replica(id, 0, 0),
    endpoints: [
      { name: 'QUORATE', host, port },
      { name: 'CONTROLLER', host, port },
    ],
  });
  const problemsOf = (...followers: readonly ReplicaDescription[]) =>
    evaluateHealth({
      controllers: [1, 2, 3].map((id) => responses(id)),
      quorum: quorum(followers),
      proposal: null,
      brokers: [],
      histories: [],
    }).problems;
  expect(problemsOf(at(2, 'localhost'), at(3, 'localhost', 9094))).toEqual([]);
  expect(problemsOf(at(2, 'localhost'), at(3, 'localhost'))).toEqual([
    {
      code: 'voters-share-address',
      message: expect.stringContaining('voters 2, 3 all have the address localhost:9093'),
    },
  ]);
});

for (const [name, found, ...said] of CASES) {
  test(name, () => {
    const { problems, remarks, canLose, healthy } = evaluateHealth({ ...WELL, ...found });
    const reported = [
      ...problems.map(({ code, message }) => `${code}: ${message}`),
      ...remarks.map((remark) => `remark: ${remark}`),
      ...(canLose === 1 ? [] : [`can lose ${canLose}`]),
    ];
    expect(reported).toHaveLength(said.length);
    for (const [index, line] of said.entries()) {
      const [start = '', part = ''] = line.split(/(?<=^[\w-]+: )/);
      expect(reported[index]?.startsWith(start)).toBe(true);
      expect(reported[index]).toContain(part);
    }
    expect(healthy).toBe(problems.length === 0);
  });
}

test('reports the state of each voter', () => {
  const voters = [replica(2, 0, 10), replica(3, 5, 10, 9000), replica(4, 0, null), replica(5, 0, 10)];
  const states = evaluateHealth({ ...WELL, quorum: quorum(voters) }).voters.map(({ id, state }) => `${id} ${state}`);
  expect(states).toEqual(['1 leader', '2 in-step', '3 behind', '4 silent', '5 in-step']);
});

test('reports at once a leader that has not loaded its metadata, and proposes nothing to it', async () => {
  const offsets = { active: false, logEndOffset: offset(1_000_000), appliedOffset: offset(400_000) };
  const controllers = [on(responses(1), offsets)];
  const admin = { describeElectionHistory: async () => 'none' } as unknown as HealthAdmin;
  const propose = (): never => expect.unreachable();
  const found = await findHealth(admin, { controllers, quorum: quorum([]) }, propose);
  expect(evaluateHealth(found).problems[0]).toMatchObject({
    code: 'proposal-failed',
    message: expect.stringContaining('has loaded only 40 % of its metadata'),
  });
});

test.each([1, 2, 3])('gives %d voters the same verdict, whatever else the configuration names', (count) => {
  const ids = [1, 2, 3].slice(0, count);
  const [voters, followers] = [ids.map((id) => responses(id)), ids.slice(1).map((id) => replica(id, 0, 9))];
  const verdictWith = (removed: readonly SurveyedController[], observers: readonly ReplicaDescription[] = []) => {
    const findings = { ...WELL, controllers: [...voters, ...removed], quorum: quorum(followers, observers) };
    const { healthy, problems, canLose } = evaluateHealth(findings);
    return { healthy, problems, canLose };
  };
  const afterRestart = verdictWith([]);
  expect(afterRestart.healthy).toBe(count !== 2);
  expect(verdictWith([responses(4)], [replica(4, 0, 9)])).toEqual(afterRestart);
  expect(verdictWith([{ ...isSilent(4), id: null }])).toEqual(afterRestart);
});

test("says which unfenced brokers' min.insync.replicas is not known", () => {
  const unknown = { minInsyncReplicas: { value: null, isFromFile: true, problem: 'no login' } };
  const known = { minInsyncReplicas: { value: 2, isFromFile: true, problem: null } };
  const brokers = [broker(101, unknown), broker(102, known), broker(103, { ...unknown, fenced: true }), broker(104)];
  expect(evaluateHealth({ ...WELL, brokers }).remarks).toEqual([
    expect.stringMatching(/^min.insync.replicas of broker 101 is not known: no login\. .*--broker-defaults/),
  ]);
});

describe('with a sick broker', () => {
  /** Node 3 does not fetch, its broker is fenced, and replicas are missing. */
  function problemsWith(third: Partial<BrokerDescription>, second: Partial<BrokerDescription> = {}): readonly string[] {
    const { problems } = evaluateHealth({
      ...WELL,
      quorum: TWO_OF_THREE,
      proposal: { tookMs: 3, counts: counts(1, 9, 0) },
      brokers: [broker(1), broker(2, second), broker(3, { fenced: true, ...third })],
    });
    return problems.map(({ code, causedBy }) => (causedBy === undefined ? code : `${code} by ${causedBy}`));
  }

  test.each(['REPORTED', 'SIDELINED'] as const)('says no for the stage %s, with the whole story', (stage) => {
    const story = sickness({ stage });
    const { healthy, problems } = evaluateHealth({ ...WELL, brokers: [broker(101, { sickness: story })] });
    expect({ healthy, problems }).toMatchObject({ healthy: false, problems: [{ code: 'broker-sick', brokerId: 101 }] });
    for (const text of ['its disk hangs', ...story.seen, story.done, story.remedy])
      expect(problems[0]?.message).toContain(text);
  });

  test('only remarks on a broker that recovers', () => {
    const brokers = [broker(101, { sickness: sickness({ stage: 'RECOVERING' }) })];
    expect(evaluateHealth({ ...WELL, brokers })).toMatchObject({
      healthy: true,
      remarks: [expect.stringContaining('broker 101 is recovering')],
    });
  });

  test('marks what the broker has caused, but not that clients cannot use a partition', () => {
    expect(problemsWith({ sickness: sickness() })).toEqual([
      'broker-sick',
      'offline-partitions',
      'voter-silent by 3',
      'no-spare-voter by 3',
      'under-replicated-partitions by 3',
      'broker-fenced by 3',
    ]);
  });

  test('does not blame a frozen broker for a silent voter, or for replicas that another broker may lack', () => {
    expect(problemsWith({ sickness: sickness({ symptom: 'FROZEN' }) }, { fenced: true }).slice(2)).toEqual([
      'voter-silent',
      'no-spare-voter',
      'under-replicated-partitions',
      'broker-fenced',
      'broker-fenced by 3',
    ]);
  });
});
