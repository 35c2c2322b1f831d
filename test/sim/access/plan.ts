/** Draws in advance which ACLs come and go in a run, and what happens to the controllers. */
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import type { Acl, AclOperation } from '../../../src/metadata/security/security-records.ts';
import { aclText } from '../oracles/security-model.ts';
import { between, chance, pick } from '../world/random-streams.ts';
import { GROUP, TOPICS } from './users.ts';

/** Clients and faults begin when the first leader has registered the brokers. */
export const START_MS = 600;
export const END_MS = 3_600;

export const FETCH_TIMEOUT_MS = 200;

export const FAULTS = [
  'crash',
  'longCrash',
  'powerLoss',
  'stop',
  'allCrash',
  'pause',
  'isolation',
  'deposedLeader',
  'slowDisk',
] as const;

export interface Fault {
  /**
   * After `allCrash`, one controller starts at once, and runs alone for the duration. A `deposedLeader` reaches
   * only one follower. That starts when the others have elected a new leader, and the old one has not resigned yet.
   */
  readonly kind: (typeof FAULTS)[number];
  readonly atMs: number;
  readonly durationMs: number;
  readonly node: number | 'leader';
}

export interface Plan {
  readonly seed: number;
  readonly voters: number;
  readonly allowsEveryone: boolean;
  /** The first three give the rights to follow the log, to alter the cluster, and to see half of the topics. */
  readonly acls: readonly Acl[];
  readonly faults: readonly Fault[];
  /** The longest time between two changes of the ACLs by the super user. */
  readonly aclChangeMs: number;
  readonly turnMs: number;
  /** See `BusyClock`. */
  readonly hiccupChance: number;
  readonly snapshotRecords: number;
  /** Small messages make a controller catch up, and a stream advance, in many steps. */
  readonly messageBytes: number;
}

export function drawPlan(seed: number): Plan {
  const random = new SeededRandom(seed, 'access');
  const voters = pick(random, [3, 3, 3, 5]);
  const faults = Array.from({ length: between(random, 3, 6) }, () => drawFault(random, voters));
  return {
    ...{ seed, voters, allowsEveryone: chance(random, 0.3), acls: drawAcls(random), faults },
    aclChangeMs: pick(random, [20, 40, 80]),
    turnMs: pick(random, [0, 1, 4]),
    hiccupChance: pick(random, [0, 0.03, 0.08]),
    snapshotRecords: pick(random, [40, 150, 600]),
    messageBytes: pick(random, [1024, 1024, 65_536]),
  };
}

function drawFault(random: Random, voters: number): Fault {
  const kind = pick(random, FAULTS);
  const node = chance(random, 0.4) ? 'leader' : between(random, 1, voters);
  // Meanwhile the others trim their logs, so that it must install a snapshot.
  if (kind === 'longCrash') return { kind, node, atMs: START_MS, durationMs: between(random, 2_000, 2_700) };
  const atMs = between(random, START_MS + 200, END_MS - 600);
  if (kind === 'deposedLeader') return { kind, node: 'leader', atMs, durationMs: 2 * FETCH_TIMEOUT_MS };
  return { kind, node, atMs, durationMs: between(random, 20, 600) };
}

function drawAcls(random: Random): readonly Acl[] {
  const onCluster = (operation: AclOperation): Acl => ({
    ...{ resourceType: 'CLUSTER', resourceName: 'kafka-cluster', patternType: 'LITERAL' },
    ...{ principal: pick(random, ['User:alice', 'User:bob', 'User:*']), operation, permissionType: 'ALLOW' },
    host: pick(random, ['*', '*', '*', '10.1.0.5', '10.1.0.0/16']),
  });
  const maybeDeny = (acl: Acl): Acl => {
    if (chance(random, 0.7)) return acl;
    // Denying all on the cluster to everybody would include the controllers.
    const isTooWide = acl.resourceType === 'CLUSTER' && acl.operation === 'ALL' && acl.principal === 'User:*';
    return isTooWide
      ? { ...acl, permissionType: 'DENY', principal: 'User:broker', host: '*' }
      : { ...acl, permissionType: 'DENY' };
  };
  const operation = (): AclOperation =>
    pick(random, ['ALL', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE', 'DESCRIBE', 'ALTER_CONFIGS', 'DESCRIBE_CONFIGS']);
  const onTopics = (): Acl => {
    const resourceName = pick(random, ['*', 'pay-', 'log-', 'pay-', pick(random, TOPICS), pick(random, TOPICS)]);
    const patternType = resourceName.endsWith('-') ? 'PREFIXED' : 'LITERAL';
    return { ...onCluster(operation()), resourceType: 'TOPIC', resourceName, patternType };
  };
  const acls: Acl[] = [
    onCluster('CLUSTER_ACTION'),
    onCluster('ALTER'),
    { ...onCluster('DESCRIBE'), resourceType: 'TOPIC', resourceName: 'pay-', patternType: 'PREFIXED' },
    ...Array.from({ length: 3 }, () => maybeDeny(onCluster(operation()))),
    ...Array.from({ length: 5 }, () => maybeDeny(onTopics())),
    { ...onCluster('ALTER_CONFIGS'), resourceType: 'GROUP', resourceName: GROUP },
    { ...onCluster('CREATE_TOKENS'), resourceType: 'USER', resourceName: 'User:dave' },
    { ...onCluster('READ'), resourceType: 'TOPIC', resourceName: 'log-', patternType: 'PREFIXED' },
  ];
  // A restore needs six rights at once.
  if (chance(random, 0.5))
    acls.push({ ...onCluster('ALL'), resourceType: 'TOPIC', resourceName: 'log-', patternType: 'PREFIXED' });
  return [...new Map(acls.map((acl) => [aclText(acl), acl])).values()];
}
