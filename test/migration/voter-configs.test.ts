import { expect, test } from 'vitest';
import { ERROR_NUMBERS } from '../../src/base/error.ts';
import { KafkaReplayer } from '../../src/migration/follower/kafka-replayer.ts';
import type { FollowedQuorum } from '../../src/migration/follower/ports.ts';
import type { KafkaLink } from '../../src/migration/kafka-link.ts';
import { migrationVerdict } from '../../src/migration/verdict.ts';
import { VoterConfigs } from '../../src/migration/voter-configs.ts';
import { peer } from './follower/core/kafka-messages.ts';
import { topic } from './kafka-files/kafka-files.ts';
import { LEVEL } from './kafka-files/kafka-log-files.ts';

const VOTERS = [1, 2, 3].map(peer);
const RETENTION = 'retention.ms';

/** Three voters that have the topic `scratch`, and know one config. */
class Voters {
  readonly log = new KafkaReplayer().end();
  readonly errors = new Map<string, number>();
  /** The hosts on which the topic sets the config. */
  setOn: readonly string[] = [];
  requests = 0;
  nowMs = 0;
  onPause: () => void = () => {};
  readonly #link: Pick<KafkaLink, 'request'> = {
    request: ({ host }, _api, _body, _timeoutMs, done) => {
      this.requests++;
      const configs = [{ name: RETENTION, configSource: this.setOn.includes(host) ? 1 : 5 }];
      const results = [{ errorCode: this.errors.get(host) ?? 0, resourceName: 'scratch', configs }];
      queueMicrotask(() => done({ body: { results } as never }));
    },
  };
  readonly configs = new VoterConfigs({ committed: () => this.log } as FollowedQuorum, this.#link, {
    monotonicMs: () => this.nowMs,
    pause: async () => this.onPause(),
  });

  constructor() {
    this.log.state.apply(LEVEL, 0);
    this.log.state.apply(topic('scratch'), 1);
  }

  setInLog(name: string): void {
    this.log.state.apply({ kind: 'Config', resourceType: 'TOPIC', resourceName: 'scratch', name, value: '1' }, 2);
  }

  async verdict(): Promise<ReturnType<typeof migrationVerdict>> {
    const rest = { voterIds: [1, 2, 3], haveVotersChanged: false, failure: null, lateVoterIds: [] };
    return migrationVerdict({ ...rest, log: this.log, configs: await this.configs.compare(VOTERS) });
  }
}

test('names a config that only a follower has, until all voters agree', async () => {
  const voters = new Voters();
  voters.setOn = ['node2'];
  const problem = "retention.ms of topic scratch is set in voter 2, but not in voter 1, voter 3, the leader's log";
  expect((await voters.verdict()).obstacles).toMatchObject([
    { code: 'voters-differ', problem: expect.stringContaining(problem) },
  ]);
  voters.setOn = [];
  expect((await voters.verdict()).canMove).toBe(true);
});

test("names a config that only the leader's snapshot has", async () => {
  const voters = new Voters();
  voters.setInLog(RETENTION);
  voters.setOn = ['node1'];
  expect((await voters.configs.compare(VOTERS)).differences).toMatchObject([{ setOnIds: [1], unsetOnIds: [2, 3] }]);
});

test('ignores a config that the voters no longer know', async () => {
  const voters = new Voters();
  voters.setInLog('message.format.version');
  expect((await voters.verdict()).canMove).toBe(true);
});

test('does not take a change under way for a difference', async () => {
  const voters = new Voters();
  voters.setInLog(RETENTION);
  voters.onPause = () => {
    voters.setOn = ['node1', 'node2', 'node3'];
  };
  expect((await voters.verdict()).canMove).toBe(true);
});

test('says that it has not checked a voter that denies the request', async () => {
  const voters = new Voters();
  voters.errors.set('node3', ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED);
  await voters.verdict();
  expect((await voters.verdict()).unchecked).toContainEqual(expect.stringMatching(/voter 3 .*DESCRIBE_CONFIGS/));
});

test('asks again only after minutes, or if a voter did not have the topic yet', async () => {
  const voters = new Voters();
  voters.errors.set('node3', ERROR_NUMBERS.UNKNOWN_TOPIC_OR_PARTITION);
  await voters.verdict();
  voters.errors.clear();
  await voters.verdict();
  await voters.verdict();
  expect(voters.requests).toBe(6);
  voters.nowMs = 600_000;
  await voters.verdict();
  expect(voters.requests).toBe(9);
});
