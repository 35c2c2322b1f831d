/** Generates operations besides creating and deleting topics. */
import type { Random } from '../../../src/base/random.ts';
import { ASKED, TRIED } from '../admin-op-schema.ts';
import type { AdminOp } from '../admin-ops.ts';
import { brokerIds, type ClientOp, type ScenarioConfig } from '../scenario.ts';
import { between, chance, pick, shuffled, uniform } from '../world/random-streams.ts';

/** Probabilities that a scenario has changes of settings, and of replicas. */
const CHANGES_SETTINGS = 0.25;
const MOVES_PARTITIONS = 0.25;

/** Generates changes of settings and replicas. */
export function generateSettings(config: ScenarioConfig, ops: readonly ClientOp[], random: Random): ClientOp[] {
  const topics = ops.flatMap((op) => (op.kind === 'createTopic' ? [op.name] : []));
  const brokers = brokerIds(config);
  const drawn: ClientOp[] = [];
  if (topics.length === 0 || brokers.length === 0) return drawn;
  const gapMs = between(random, 100, 1_000);
  const [settings, moves] = [chance(random, CHANGES_SETTINGS), chance(random, MOVES_PARTITIONS)];
  for (let atMs = between(random, 500, 1_500); atMs < config.activeMs; atMs += between(random, 1, 2 * gapMs)) {
    if (settings) {
      const [setting, values] = pick(random, SETTINGS);
      const topic = chance(random, 0.2) ? null : pick(random, topics);
      drawn.push({ kind: 'alterSetting', atMs, topic, setting, value: pick(random, values) });
    }
    if (moves) {
      const replicas = shuffled(random, brokers).slice(0, between(random, 1, brokers.length));
      const isCancelled = chance(random, 0.25);
      drawn.push({ kind: 'movePartition', atMs, place: random.nextInt(1000) / 1000, replicas, isCancelled });
    }
  }
  return drawn;
}

const SETTINGS = [
  ['min.insync.replicas', ['1', '2', '2', '3', null]],
  ['unclean.leader.election.enable', ['true', 'false', null]],
] as const;

type AlterOtherSetting = Extract<AdminOp, { kind: 'alterOtherSetting' }>;

/** Probability that a scenario has such operations. */
const HAS_ADMIN_OPS = 0.25;

/** Generates occasional operations: settings of brokers, groups and client metrics, designated leaders, and reads. */
export function generateAdminOps(config: ScenarioConfig, random: Random): ClientOp[] {
  const drawn: ClientOp[] = [];
  if (!chance(random, HAS_ADMIN_OPS)) return drawn;
  const gapMs = between(random, 50, 500);
  for (let atMs = between(random, 300, 1_500); atMs < config.activeMs; atMs += between(random, 1, 2 * gapMs)) {
    const draw = random.nextInt(10);
    if (draw < 4) drawn.push(drawSetting(config, atMs, random));
    else if (draw < 7)
      drawn.push({
        kind: 'designateLeader',
        atMs,
        place: random.nextInt(1000) / 1000,
        leader: random.nextInt(1000) / 1000,
      });
    else drawn.push({ kind: 'ask', atMs, about: pick(random, ASKED) });
  }
  return drawn;
}

/** Settings with some values each. The last value of each is invalid. */
const OTHER_SETTINGS: Readonly<
  Record<AlterOtherSetting['resourceType'], readonly (readonly [string, readonly string[]])[]>
> = {
  TOPIC: [
    ['cleanup.policy', ['delete', 'compact', 'compact,delete', 'shred']],
    ['retention.ms', ['1000', '-1', 'soon']],
  ],
  BROKER: [
    ['min.insync.replicas', ['1', '2', '0']],
    ['log.cleanup.policy', ['delete', 'compact', 'shred']],
  ],
  GROUP: [['consumer.session.timeout.ms', ['45000', '50000', '60001']]],
  CLIENT_METRICS: [
    ['metrics', ['a', 'b', 'a,b', '']],
    ['interval.ms', ['100', '1000', '1']],
  ],
};

function drawSetting(config: ScenarioConfig, atMs: number, random: Random): AlterOtherSetting {
  const resourceType = pick(random, ['TOPIC', 'BROKER', 'GROUP', 'CLIENT_METRICS'] as const);
  const names = {
    TOPIC: ['topic-0', 'topic-1'],
    BROKER: ['', ...brokerIds(config).map(String)],
    GROUP: ['group-1', 'group-2'],
    CLIENT_METRICS: ['metrics-1'],
  };
  const [setting, values] = pick(random, OTHER_SETTINGS[resourceType]);
  // For a missing topic or broker, nothing would be checked.
  const isTried = (resourceType === 'GROUP' || resourceType === 'CLIENT_METRICS') && chance(random, 0.2);
  return {
    kind: 'alterOtherSetting',
    atMs,
    resourceType,
    resourceName: isTried ? TRIED : pick(random, names[resourceType]),
    setting,
    operation: pick(random, ['SET', 'SET', 'DELETE', 'APPEND', 'SUBTRACT', 'REPLACE']),
    value: pick(random, values),
    isTried,
  };
}

/** Probability that a scenario has such changes. */
const CHANGES_LEVELS = 0.25;

function rangeOfAddresses(atMs: number): ClientOp {
  const about = {
    principal: 'User:bob',
    topic: 'topic',
    isPrefix: true,
    host: '10.1.0.0/16',
    operation: null,
  } as const;
  return { kind: 'alterAcl', atMs, ...about, denies: true, isRemoved: false, means: 'named', isTried: false };
}

/** The last level is higher than supported. */
const OTHER_FEATURES = [
  ['group.version', 1],
  ['share.version', 2],
  ['transaction.version', 3],
] as const;

/** Generates changes of feature levels. */
export function generateLevels(config: ScenarioConfig, random: Random): ClientOp[] {
  const drawn: ClientOp[] = [];
  if (!chance(random, CHANGES_LEVELS)) return drawn;
  const gapMs = between(random, 200, 2_000);
  // Alternate between upgrades and downgrades. Otherwise most changes would be rejected.
  let isDowngrade = true;
  for (let atMs = between(random, 500, 2_500); atMs < config.activeMs; atMs += between(random, 1, 2 * gapMs)) {
    isDowngrade = chance(random, 0.1) ? isDowngrade : !isDowngrade;
    const metadataVersion = pick(random, isDowngrade ? [21, 21, 22, 23, 29] : [22, 23, 29, 30, 33, 33]);
    // Below level 23 there are no eligible leader replicas, so the change must be rejected.
    const elr = chance(random, metadataVersion < 23 ? 0.1 : isDowngrade ? 0.3 : 0.8);
    const isSafe = isDowngrade && chance(random, 0.2);
    const isTried = chance(random, 0.1);
    drawn.push({ kind: 'setLevels', atMs, metadataVersion, elr, isDowngrade, isSafe, isTried });
    const laterMs = atMs + between(random, 20, 100);
    if (!isDowngrade && chance(random, 0.3)) {
      const next = { kind: 'setLevels', atMs: laterMs, elr, isSafe: false, isTried: false } as const;
      // An upgrade to a lower level, or a downgrade that would lose a rule that denies access.
      if (metadataVersion < 33) drawn.push({ ...next, metadataVersion: metadataVersion - 1, isDowngrade: false });
      else drawn.push(rangeOfAddresses(atMs + 15), { ...next, metadataVersion: 31, isDowngrade: true });
    }
    if (!chance(random, 0.3)) continue;
    const [feature, level] = pick(random, OTHER_FEATURES);
    drawn.push({ kind: 'setFeature', atMs, feature, level: isDowngrade ? 0 : level, isDowngrade });
  }
  return drawn;
}

/** Probability that a scenario has ACLs. */
const ALTERS_ACLS = 0.25;

/** The second is a range, which not every level supports. */
const HOSTS = ['10.0.0.1', '10.1.0.0/16'];

/** Generates changes of ACLs. */
export function generateAcls(config: ScenarioConfig, random: Random): ClientOp[] {
  const drawn: Extract<AdminOp, { kind: 'alterAcl' }>[] = [];
  if (!chance(random, ALTERS_ACLS)) return drawn;
  const gapMs = between(random, 50, 800);
  for (let atMs = between(random, 300, 1_500); atMs < config.activeMs; atMs += between(random, 1, 2 * gapMs)) {
    drawn.push({
      kind: 'alterAcl',
      atMs,
      // Only a few values, so that many ACLs exist already.
      principal: pick(random, ['User:alice', 'User:*']),
      topic: pick(random, ['topic-1', 'topic', '*']),
      isPrefix: chance(random, 0.5),
      denies: chance(random, 0.3),
      isRemoved: chance(random, 0.4),
      host: chance(random, 0.3) ? pick(random, HOSTS) : '*',
      operation: chance(random, 0.3) ? pick(random, ['ALL', 'DESCRIBE', 'ALTER', 'ALTER_CONFIGS', 'DELETE']) : null,
      means: pick(random, ['applying', 'applying', 'named', 'ofHost']),
      isTried: chance(random, 0.1),
    });
  }
  return drawn;
}

type AlterQuota = Extract<AdminOp, { kind: 'alterQuota' }>;
type AlterPassword = Extract<AdminOp, { kind: 'alterPassword' }>;

/** Probability that a scenario has quotas and passwords. */
const HAS_USERS = 0.2;

/** Only a few entities, so that many have quotas already. The last one is invalid. */
const ENTITIES: readonly AlterQuota['entity'][] = [
  [{ type: 'user', name: 'alice' }],
  [{ type: 'user', name: null }],
  [
    { type: 'client-id', name: 'app' },
    { type: 'user', name: 'alice' },
  ],
  [{ type: 'client-id', name: null }],
  [{ type: 'ip', name: '10.0.0.1' }],
  [
    { type: 'ip', name: null },
    { type: 'user', name: 'alice' },
  ],
];

/** Generates changes of client quotas and passwords. */
export function generateUsers(config: ScenarioConfig, random: Random): ClientOp[] {
  const drawn: ClientOp[] = [];
  if (!chance(random, HAS_USERS)) return drawn;
  const gapMs = between(random, 50, 500);
  for (let atMs = between(random, 300, 1_500); atMs < config.activeMs; atMs += between(random, 1, 2 * gapMs)) {
    const op = chance(random, 0.5) ? drawQuota(atMs, random) : drawPassword(atMs, random);
    drawn.push(op);
    if (!chance(random, 0.3)) continue;
    // Otherwise there would rarely be anything to remove.
    const laterMs = atMs + between(random, 10, 200);
    drawn.push(
      op.kind === 'alterQuota' ? { ...op, atMs: laterMs, value: null } : { ...op, atMs: laterMs, iterations: null },
    );
  }
  return drawn;
}

function drawQuota(atMs: number, random: Random): AlterQuota {
  const entity = pick(random, ENTITIES);
  const isOfAddress = entity[0]?.type === 'ip' && !chance(random, 0.1);
  return {
    kind: 'alterQuota',
    atMs,
    entity,
    limit: isOfAddress ? 'connection_creation_rate' : pick(random, ['producer_byte_rate', 'request_percentage']),
    // Values of 0.5 and 0 are not valid limits.
    value: chance(random, 0.35) ? null : pick(random, [1, 100, 100, 1_000, 0.5, 0]),
    isTried: chance(random, 0.1),
  };
}

function drawPassword(atMs: number, random: Random): AlterPassword {
  return {
    kind: 'alterPassword',
    atMs,
    user: pick(random, ['alice', 'bob']),
    mechanism: pick(random, ['SCRAM-SHA-256', 'SCRAM-SHA-512']),
    iterations: chance(random, 0.35) ? null : pick(random, [4_096, 4_096, 8_192, 16_384, 4_095, 16_385]),
  };
}

/** Probability that a scenario has tokens. */
const HAS_TOKENS = 0.2;
const PEOPLE = ['User:alice', 'User:bob', 'User:eve'];

/** Generates operations on delegation tokens. */
export function generateTokens(config: ScenarioConfig, random: Random): ClientOp[] {
  const drawn: ClientOp[] = [];
  if (!chance(random, HAS_TOKENS)) return drawn;
  const gapMs = between(random, 30, 400);
  for (let atMs = between(random, 300, 1_200); atMs < config.activeMs; atMs += between(random, 1, 2 * gapMs)) {
    drawn.push({
      kind: 'token',
      atMs,
      what: pick(random, ['create', 'create', 'renew', 'renew', 'expire', 'expire']),
      who: pick(random, PEOPLE),
      place: uniform(random, 0, 1),
      byHmac: chance(random, 0.5),
      periodMs: chance(random, 0.5) ? null : Math.floor(between(random, 1, 3_000)),
    });
  }
  return drawn;
}
