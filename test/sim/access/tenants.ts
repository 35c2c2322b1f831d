/**
 * Tenants with random ACLs delete, restore and purge each other's topics, through the production gate and controller.
 * The oracle has no table of needs. It looks at what a command has done, and at who could have done that on Kafka.
 *
 * Invariants:
 * T1. Nobody can read restored messages who could not read them before the deletion, unless a user who can change ACLs
 *     has accepted that reader.
 * T2. A user who fills a topic by a restore may create that topic, and write to it.
 * T3. A user who destroys a topic may delete it. One who destroys a kept copy could have deleted its topic, or can
 *     change ACLs.
 */
import { isFailure } from '../../../src/base/error.ts';
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import { authorizeCommand } from '../../../src/controller/access/authorize-command.ts';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { RestoreTopicCommand, RestoreTopicReply } from '../../../src/schema/commands/kept-topics.ts';
import { allow, client } from '../../controller/access/clients.ts';
import { KeptCluster } from '../../controller/operations/kept/kept-cluster.ts';
import { Counters } from '../counters.ts';
import { chance, pick } from '../world/random-streams.ts';
import { cluster, has, type Rules, topic, topicOrCluster } from './rights.ts';
import { ORDINARY_USERS, SMALL_TOPICS, type User, userText } from './users.ts';

const STEPS = 120;
const MAX_ACLS = 12;
const TURN_MS = 500;
const MAX_TURNS = 40;

interface Deletion {
  readonly name: string;
  readonly topicId: Uuid;
  /** At the time of the deletion. */
  readonly rules: Rules;
}

export interface TenantsRun {
  readonly violations: readonly string[];
  readonly counters: Counters;
}

export function runTenants(seed: number): TenantsRun {
  const tenants = new Tenants(new SeededRandom(seed, 'tenants'));
  for (let step = 0; step < STEPS; step++) tenants.step();
  return tenants;
}

class Tenants implements TenantsRun {
  readonly violations: string[] = [];
  readonly counters = new Counters();
  readonly #random: Random;
  readonly #cluster = new KeptCluster();
  readonly #deletions: Deletion[] = [];
  #rules: Rules;

  constructor(random: Random) {
    this.#random = random;
    this.#rules = { acls: [], allowsEveryone: chance(random, 0.4) };
  }

  step(): void {
    const random = this.#random;
    const [user, name] = [pick(random, ORDINARY_USERS), pick(random, SMALL_TOPICS)];
    const deletion = this.#deletions.length > 0 ? pick(random, this.#deletions.slice(-4)) : null;
    const act = pick(random, ['acls', 'acls', 'create', 'delete', 'restore', 'restore', 'purge'] as const);
    const [before, keptBefore] = [this.#topics(), this.#keptIds()];
    if (act === 'acls') this.#changeAcls();
    else if (act === 'create') this.#cluster.create(name, [[1, 2]]);
    else if (act === 'delete') {
      const topicId = chance(random, 0.5) ? before.get(name) : undefined;
      this.#send(user, { kind: 'DeleteTopics', topics: [topicId === undefined ? { name } : { topicId }] });
    } else if (deletion !== null) {
      // A tenant may pair a name on which it has rights with the id of another topic.
      const selector = {
        name: chance(random, 0.7) ? deletion.name : name,
        topicId: pick(random, [deletion.topicId, null]),
      };
      if (act === 'purge') this.#send(user, { kind: 'PurgeTopic', ...selector, validateOnly: false });
      else
        this.#restore(user, { ...selector, newName: chance(random, 0.5) ? deletion.name : pick(random, SMALL_TOPICS) });
    }
    this.#cluster.pass(3 * TURN_MS);
    this.#checkDestruction(user, before, keptBefore);
  }

  #changeAcls(): void {
    const [random, { acls }] = [this.#random, this.#rules];
    if (acls.length > 0 && chance(random, acls.length / MAX_ACLS)) {
      const removed = pick(random, acls);
      this.#cluster.world.run({ kind: 'DeleteAcls', filters: [removed], validateOnly: false });
      this.#rules = { ...this.#rules, acls: acls.filter((acl) => JSON.stringify(acl) !== JSON.stringify(removed)) };
    } else {
      const added = drawAcl(random);
      this.#cluster.world.run({ kind: 'CreateAcls', acls: [added], validateOnly: false });
      this.#rules = { ...this.#rules, acls: [...acls, added] };
    }
  }

  #restore(user: User, asked: Pick<RestoreTopicCommand, 'name' | 'topicId' | 'newName'>): void {
    const command = { kind: 'RestoreTopic', ...asked, acceptedGaps: [], validateOnly: true } as const;
    const plan = this.#untilDone(user, command);
    const acceptedGaps = chance(this.#random, 0.7) ? (plan?.gapCodes ?? []) : [];
    const reply = this.#untilDone(user, { ...command, acceptedGaps, validateOnly: false });
    const deletion = this.#deletions.find(({ topicId }) => topicId === reply?.topic?.topicId);
    if (reply?.stage !== 'CREATED' || deletion === undefined) return;
    this.counters.add(asked.newName === deletion.name ? 'restored' : 'restored under another name');
    const what = `${userText(user)} has restored ${deletion.name} as ${asked.newName}`;
    for (const reader of ORDINARY_USERS) {
      if (!has(this.#rules, reader, topic('READ', asked.newName))) continue;
      if (has(deletion.rules, reader, topic('READ', deletion.name))) continue;
      const isNamed = acceptedGaps.some((code) => [reader.name, 'User:*'].some((each) => code.includes(`:${each} at`)));
      if (isNamed && this.#canChangeAcls(user)) this.counters.add('accepted a new reader');
      else this.violations.push(`T1: ${what}, which ${userText(reader)} can now read`);
    }
    if (
      ![topicOrCluster('CREATE', asked.newName), topic('WRITE', asked.newName)].every((right) =>
        has(this.#rules, user, right),
      )
    )
      this.violations.push(`T2: ${what}`);
    if (reply.unchecked !== null)
      this.#untilDone(user, { ...command, acceptedGaps, validateOnly: false, checkedTopicId: reply.unchecked.topicId });
  }

  #checkDestruction(user: User, before: ReadonlyMap<string, Uuid>, keptBefore: readonly Uuid[]): void {
    const [after, keptAfter] = [this.#topics(), this.#keptIds()];
    for (const [name, topicId] of before) {
      if (after.get(name) === topicId) continue;
      this.counters.add('deleted');
      this.#deletions.push({ name, topicId, rules: this.#rules });
      if (!has(this.#rules, user, topicOrCluster('DELETE', name)))
        this.violations.push(`T3: ${userText(user)} has deleted ${name}`);
    }
    for (const { name, topicId, rules } of this.#deletions) {
      if (!keptBefore.includes(topicId) || keptAfter.includes(topicId)) continue;
      this.counters.add('destroyed a kept copy');
      if (!has(rules, user, topicOrCluster('DELETE', name)) && !this.#canChangeAcls(user))
        this.violations.push(`T3: ${userText(user)} has destroyed the kept copy of ${name}`);
    }
  }

  #canChangeAcls(user: User): boolean {
    return has(this.#rules, user, cluster('ALTER'));
  }

  #topics(): ReadonlyMap<string, Uuid> {
    return new Map(Array.from(this.#cluster.world.state.topics.all(), ({ name, id }) => [name, id]));
  }

  #keptIds(): readonly Uuid[] {
    const copies = this.#cluster.nodes.flatMap((node) => [...node.copies.values()]);
    return copies.filter(({ partitions }) => partitions.length > 0).map((copy) => copy.topic.topicId);
  }

  #untilDone(user: User, command: RestoreTopicCommand): RestoreTopicReply | null {
    for (let turn = 0; turn < MAX_TURNS; turn++, this.#cluster.pass(TURN_MS)) {
      const reply = this.#send(user, command) as RestoreTopicReply | null;
      if (reply?.stage !== 'WAITING') return reply;
    }
    return null;
  }

  /** Returns the reply; null: the command has failed. */
  #send({ name, host }: User, command: Command): unknown {
    const { world } = this.#cluster;
    const rules = { kind: 'acls', allowsIfNoAcl: this.#rules.allowsEveryone } as const;
    const sender = client(name.replace('User:', ''), { host, rules });
    const allowed = authorizeCommand(
      sender,
      { acls: world.state.acls, topics: world.state.topics, lag: null },
      command,
    );
    if (isFailure(allowed)) {
      this.counters.add(`denied ${command.kind}`);
      return null;
    }
    const { outcome, reply } = world.run(allowed.command, sender);
    return outcome.kind === 'failed' ? null : reply;
  }
}

function drawAcl(random: Random): Acl {
  const { name, host } = pick(random, ORDINARY_USERS);
  const whom = {
    principal: chance(random, 0.15) ? 'User:*' : name,
    host: chance(random, 0.2) ? host : '*',
    permissionType: chance(random, 0.15) ? 'DENY' : 'ALLOW',
  } as const;
  if (chance(random, 0.2)) return allow(pick(random, ['ALTER', 'ALTER', 'CREATE', 'DELETE'] as const), null, whom);
  const operation = pick(random, ['ALL', 'ALL', 'ALL', 'READ', 'WRITE', 'CREATE', 'DELETE'] as const);
  if (chance(random, 0.5))
    return allow(operation, pick(random, ['pay-', 'log-']), { ...whom, patternType: 'PREFIXED' });
  return allow(operation, pick(random, [...SMALL_TOPICS, '*']), whom);
}
