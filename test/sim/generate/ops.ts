/**
 * Generates the operations of clients. Most topics are created once and deleted at most once, so that each answer can
 * be checked against everything that follows. A few names are created and deleted by several operations at once, for
 * the histories of oracle C1.
 */
import type { Random } from '../../../src/base/random.ts';
import { brokerIds, type ClientOp, controllerIds, type ScenarioConfig, SHARED_NAME } from '../scenario.ts';
import { between, chance, pick, uniform } from '../world/random-streams.ts';

/** The last two have the same name in metrics, so only one of them can exist. */
const SHARED_NAMES = ['0', '1', 'a.b', 'a_b'];
const MAX_OPS = 400;
/** More partitions than any topic has. */
const TRIED_PARTITIONS = 500;
/** With tiny batches, one topic in this many is large. */
const BIG_TOPIC = 3;
/** The minimum size of a new partition in a batch. */
const LEAST_PARTITION_BYTES = 60;

/** Start times of transactions with many batches. Other generators add faults between the first and the last batch. */
export function longTransactions(config: ScenarioConfig, ops: readonly ClientOp[]): number[] {
  if (!hasTinyBatches(config)) return [];
  const isBig = ({ name }: { readonly name: string }): boolean => name === `topic-${BIG_TOPIC - 1}`;
  return ops.flatMap((op) => (op.kind === 'createTopic' && [op, ...op.also].some(isBig) ? [op.atMs] : []));
}

function hasTinyBatches({ limits }: ScenarioConfig): boolean {
  return limits.maxBatchBytes < 10_000;
}

export function generateOps(config: ScenarioConfig, random: Random): ClientOp[] {
  const ops: ClientOp[] = [];
  const created: string[] = [];
  const meanGapMs = pick(random, [50, 120, 400]);
  // Conflicting operations come in bursts. The gaps of other operations would keep them apart.
  const hasConflicts = chance(random, 0.5);
  let atMs = between(random, 300, 1500);
  while (atMs < config.activeMs && ops.length < MAX_OPS) {
    const known = created.length === 0 ? null : pick(random, created);
    const draw = random.nextInt(100);
    if (draw < 48 || known === null) {
      const name = `topic-${created.length}`;
      created.push(name);
      const shape = drawTopic(config, random);
      const isBig = created.length === BIG_TOPIC && hasTinyBatches(config);
      // A batch of 512 bytes contains about ten partitions.
      const partitions = isBig
        ? Math.ceil((config.limits.maxBatchBytes / 512) * between(random, 20, 40))
        : shape.partitions;
      ops.push({ kind: 'createTopic', atMs, name, ...shape, partitions, anywhere: false, also: [] });
    } else if (draw < 57) ops.push({ kind: 'deleteTopic', atMs, name: known, anywhere: false, also: [] });
    else if (draw < 63) {
      const count = between(random, 1, 20);
      ops.push({ kind: 'createPartitions', atMs, name: known, count, anywhere: false, also: [] });
    } else if (draw < 69) {
      const local = draw >= 67;
      ops.push({ kind: 'listTopics', atMs, anywhere: chance(random, 0.5) || local, local });
    } else if (draw < 77) {
      ops.push({ kind: 'describeTopic', atMs, name: known, anywhere: chance(random, 0.5), also: [] });
    } else if (draw < 82) {
      ops.push({ kind: 'electLeaders', atMs, unclean: chance(random, 0.3), place: null });
    } else if (draw < 84) ops.push({ kind: 'describeQuorum', atMs });
    else if (draw < 88) ops.push({ kind: 'describeBrokers', atMs, anywhere: chance(random, 0.5) });
    else if (draw < 89) ops.push(...unregistration(config, atMs, random));
    else if (draw < 90) ops.push({ kind: 'tryTopic', atMs, name: `tried-${ops.length}`, ...drawTopic(config, random) });
    else if (draw < 91) ops.push({ kind: 'tryPartitions', atMs, name: known, count: TRIED_PARTITIONS });
    else if (draw < 93) ops.push(drawUnknownNode(config, atMs, random));
    else if (draw < 96) ops.push(drawWrongIsr(atMs, random));
    else if (hasConflicts) {
      const name = `${SHARED_NAME}${pick(random, SHARED_NAMES)}`;
      for (let left = between(random, 2, 6); left > 0; left--) {
        ops.push(drawConflict(config, atMs + uniform(random, 0, 30), name, random));
      }
    }
    if (chance(random, 0.1)) ops.push(drawWrongIsr(atMs, random));
    atMs += chance(random, 0.3) ? 0 : uniform(random, 0, 2 * meanGapMs);
  }
  return [...varyOps(ops, random), ...largeTopics(config, random)];
}

/** For scenarios with tiny batches. */
function largeTopics(config: ScenarioConfig, random: Random): ClientOp[] {
  const { activeMs, limits } = config;
  const { maxBatchBytes } = limits;
  const ops: ClientOp[] = [];
  if (!hasTinyBatches(config)) return ops;
  for (let atMs = between(random, 800, 2_500); atMs < activeMs; atMs += between(random, 1_000, 10_000)) {
    const partitions = Math.ceil((uniform(random, 0.5, 3) * maxBatchBytes) / LEAST_PARTITION_BYTES);
    ops.push({ kind: 'largeTopics', atMs, partitions, settingBytes: maxBatchBytes });
  }
  return ops;
}

type TopicShape = Pick<
  Extract<ClientOp, { kind: 'createTopic' }>,
  'partitions' | 'replicationFactor' | 'minInsyncReplicas' | 'unclean'
>;

function drawTopic(config: ScenarioConfig, random: Random): TopicShape {
  const brokers = Math.max(1, brokerIds(config).length);
  return {
    partitions: between(random, 1, 12),
    replicationFactor: between(random, 1, brokers),
    minInsyncReplicas: chance(random, 0.2) ? between(random, 1, brokers) : 0,
    unclean: chance(random, 0.1),
  };
}

function drawConflict(config: ScenarioConfig, atMs: number, name: string, random: Random): ClientOp {
  const anywhere = chance(random, 0.3);
  switch (random.nextInt(6)) {
    case 0:
    case 1: {
      const shape = drawTopic(config, random);
      // A name that occurs twice is rejected twice.
      return {
        kind: 'createTopic',
        atMs,
        name,
        ...shape,
        anywhere,
        also: chance(random, 0.1) ? [{ name, ...shape }] : [],
      };
    }
    case 2:
      return { kind: 'deleteTopic', atMs, name, anywhere, also: [] };
    case 3:
      return { kind: 'createPartitions', atMs, name, count: between(random, 2, 16), anywhere, also: [] };
    default:
      return { kind: 'describeTopic', atMs, name, anywhere, also: [] };
  }
}

function unregistration(config: ScenarioConfig, atMs: number, random: Random): ClientOp[] {
  const brokers = brokerIds(config);
  return brokers.length === 0 ? [] : [{ kind: 'unregisterBroker', atMs, brokerId: pick(random, brokers) }];
}

function drawWrongIsr(atMs: number, random: Random): ClientOp {
  const ofEpochs = ['oldLeaderEpoch', 'oldPartitionEpoch', 'oldSender', 'oldMember'] as const;
  const ofMembers = ['notLeader', 'withoutLeader', 'inactiveMember', 'noReplica', 'recovering'] as const;
  return {
    kind: 'wrongIsr',
    atMs,
    place: random.nextInt(1000) / 1000,
    flaw: pick(random, [...ofEpochs, ...ofMembers]),
  };
}

function drawUnknownNode(config: ScenarioConfig, atMs: number, random: Random): ClientOp {
  const disguise = pick(random, ['otherCluster', 'otherCluster', 'otherVoter', 'broker'] as const);
  const ofCluster = ['Vote', 'PreVote', 'BeginQuorumEpoch', 'EndQuorumEpoch', 'Fetch'] as const;
  const message =
    disguise === 'otherVoter' ? pick(random, ['Vote', 'BeginQuorumEpoch'] as const) : pick(random, ofCluster);
  const epochsAhead = between(random, 0, 3);
  return { kind: 'stranger', atMs, node: pick(random, controllerIds(config)), guise: disguise, message, epochsAhead };
}

type Creation = Extract<ClientOp, { kind: 'createTopic' }>;

/** A topic that is never created. */
const UNOWNED_NAME = `${SHARED_NAME}nobodys`;
/** More replicas than there are brokers in any scenario. */
const TOO_MANY_REPLICAS = 30;
/** One request creates two topics if they are at most this many operations apart. */
const NEAR = 3;

/**
 * Varies generated operations: elections of a few partitions, and requests with several topics, of which one may have
 * to be rejected. It runs after everything else is generated, so that the operations themselves do not depend on it.
 */
export function varyOps(ops: readonly ClientOp[], random: Random): ClientOp[] {
  const taken = new Set<ClientOp>();
  const known: string[] = [];
  const others = (name: string): string[] => {
    const other = pick(random, [...known, UNOWNED_NAME, UNOWNED_NAME, `${SHARED_NAME}0`]);
    return other === name ? [] : [other];
  };
  return ops.flatMap((op, index): ClientOp[] => {
    if (taken.has(op)) return [];
    switch (op.kind) {
      case 'electLeaders':
        return [chance(random, 0.4) ? { ...op, place: random.nextInt(1000) / 1000 } : op];
      case 'createTopic': {
        const near = ops.slice(index + 1, index + 1 + NEAR).filter(isOwnCreation);
        const next = near.find((each) => !taken.has(each));
        const also = drawRelatedOps(op, next, `refused-${index}`, random);
        if (next !== undefined && also.some(({ name }) => name === next.name)) taken.add(next);
        for (const { name } of [op, ...also]) if (name.startsWith('topic-')) known.push(name);
        return [{ ...op, also }];
      }
      case 'deleteTopic':
      case 'describeTopic':
        return [chance(random, 0.3) ? { ...op, also: others(op.name) } : op];
      case 'createPartitions':
        if (!chance(random, 0.3)) return [op];
        return [{ ...op, also: others(op.name).map((name) => ({ name, count: between(random, 1, 20) })) }];
      default:
        return [op];
    }
  });
}

function isOwnCreation(op: ClientOp): op is Creation {
  return op.kind === 'createTopic' && !op.name.startsWith(SHARED_NAME);
}

/**
 * The topics to create in the same request: the next one, and before it perhaps one that is invalid or whose name may
 * be taken.
 */
function drawRelatedOps(op: Creation, next: Creation | undefined, refused: string, random: Random): Creation['also'] {
  if (!chance(random, 0.25)) return [];
  const also: Creation['also'][number][] = [];
  const { partitions, minInsyncReplicas, unclean } = op;
  const shape = { partitions, minInsyncReplicas, unclean };
  const obstacle = pick(random, ['impossible', 'impossible', 'taken', 'none'] as const);
  if (obstacle === 'impossible') also.push({ name: refused, ...shape, replicationFactor: TOO_MANY_REPLICAS });
  if (obstacle === 'taken' && !op.name.startsWith(SHARED_NAME))
    also.push({ name: `${SHARED_NAME}0`, ...shape, partitions: 1, replicationFactor: 1 });
  if (next === undefined) return also;
  const { kind: _, atMs: _at, anywhere: _anywhere, also: _also, ...topic } = next;
  return [...also, topic];
}

/** Probability that a scenario has such times. */
const HAS_RUSH_HOURS = 0.2;

/** Moves nearby operations to the same time, because operators and programs often do several things at once. */
export function atRushHours(ops: readonly ClientOp[], activeMs: number, random: Random): readonly ClientOp[] {
  if (!chance(random, HAS_RUSH_HOURS)) return ops;
  const everyMs = between(random, 100, 600);
  const rushMs = between(random, 20, everyMs);
  return ops.map((op) => {
    const hour = Math.ceil(op.atMs / everyMs) * everyMs;
    return hour < activeMs && hour - op.atMs < rushMs ? { ...op, atMs: hour } : op;
  });
}
