/** A controller with three Kafka brokers and their nodes, on which the topic `orders` has just been deleted. */
import type { Failure } from '../../../../src/base/error.ts';
import type { ControllerOptions } from '../../../../src/controller/options.ts';
import type { ReportNodeReply } from '../../../../src/schema/commands/commands.ts';
import type { RestoreTopicCommand, RestoreTopicReply } from '../../../../src/schema/commands/kept-topics.ts';
import { KeptNode } from '../../../fixtures/kept-node.ts';
import { createTopics, heartbeat, startKafkaBroker, topic } from '../../requests.ts';
import { activeWorld, type World } from '../../world.ts';

const TURN_MS = 500;

export function restoreCommand(newName = 'orders', acceptedGaps: readonly string[] = []): RestoreTopicCommand {
  return { kind: 'RestoreTopic', name: 'orders', topicId: null, newName, acceptedGaps, validateOnly: false };
}

interface Past {
  readonly options?: Partial<ControllerOptions>;
  beforeDeletion?(world: World): void;
}

export class KeptCluster {
  readonly world: World;
  readonly nodes: readonly [KeptNode, KeptNode, KeptNode] = [new KeptNode(1), new KeptNode(2), new KeptNode(3)];
  /** Their brokers are fenced, and their nodes do not report. */
  readonly #down = new Set<KeptNode>();

  /** `assignments`: the replicas of each partition. */
  constructor(assignments: readonly (readonly number[])[] = [[1, 2, 3]], { options = {}, beforeDeletion }: Past = {}) {
    this.world = activeWorld(options);
    for (const { id } of this.nodes) startKafkaBroker(this.world, id);
    this.create('orders', assignments);
    beforeDeletion?.(this.world);
    this.world.run({ kind: 'DeleteTopics', topics: [{ name: 'orders' }] });
    this.pass(3 * TURN_MS);
  }

  /** Returns the reply. */
  create(name: string, replicas: readonly (readonly number[])[]): unknown {
    const assignments = replicas.map((each, partition) => ({ partition, replicas: each }));
    return createTopics(this.world, [topic(name, { assignments })]);
  }

  stop(...nodes: readonly KeptNode[]): void {
    for (const node of nodes) {
      this.#down.add(node);
      this.world.run(heartbeat(this.world, node.id, { wantFence: true }));
    }
  }

  resume(node: KeptNode): void {
    this.#down.delete(node);
  }

  failOver(): void {
    this.world.controller.deactivate();
    this.world.activate();
  }

  pass(ms: number): void {
    const { world } = this;
    for (const endMs = world.nowMs + ms; world.nowMs < endMs;) {
      world.nowMs += TURN_MS;
      for (const node of this.nodes.filter((each) => !this.#down.has(each))) {
        world.run(heartbeat(world, node.id));
        node.follow(world.run(node.report()).reply as ReportNodeReply);
      }
      while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
    }
  }

  /** Repeats the command while it waits, but for no longer than `maxMs`. */
  restore(command: RestoreTopicCommand, maxMs = 10_000): RestoreTopicReply | Failure {
    for (const endMs = this.world.nowMs + maxMs; ; this.pass(TURN_MS)) {
      const reply = this.world.run(command).reply as RestoreTopicReply | Failure;
      if (!('stage' in reply) || reply.stage !== 'WAITING' || this.world.nowMs >= endMs) return reply;
    }
  }

  /** Restores the topic as a client does that finds it complete. */
  restoreAndCheck(command: RestoreTopicCommand): RestoreTopicReply | Failure {
    const reply = this.restore(command);
    const checkedTopicId = 'unchecked' in reply ? reply.unchecked?.topicId : undefined;
    if (checkedTopicId !== undefined) this.restore({ ...command, checkedTopicId });
    return reply;
  }

  /** Returns the gaps of the plan. */
  gaps(newName = 'orders'): readonly string[] {
    return (this.restore({ ...restoreCommand(newName), validateOnly: true }) as RestoreTopicReply).gaps;
  }
}
