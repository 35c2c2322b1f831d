/** An operator's client, which repeats its command until the job is done, and accepts every gap that it is shown. */
import type { Failure } from '../../../src/base/error.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { Command, Reply } from '../../../src/schema/commands/commands.ts';
import type { KeptWorld } from './kept-world.ts';
import type { Copy } from './node.ts';
import type { ModelTopic } from './partition.ts';
import type { Job } from './plan.ts';

export class Operator {
  readonly job: Job;
  /** `abandoned`: its client has died, and nobody runs the command again. */
  outcome: 'running' | 'done' | 'refused' | 'abandoned' = 'running';
  /** The last result, for a report. */
  lastText = 'nothing';
  readonly #world: KeptWorld;
  #acceptedGaps: readonly string[] = [];
  /** The restored topic that it has checked. */
  #checkedTopicId: Uuid | null = null;
  #deadUntilMs = 0;

  constructor(world: KeptWorld, job: Job) {
    this.#world = world;
    this.job = job;
  }

  die(durationMs: number): void {
    this.#deadUntilMs = this.#world.timeline.nowMs + durationMs;
    this.#acceptedGaps = [];
    this.#checkedTopicId = null;
    if (!this.job.isRepeated && this.outcome === 'running') this.outcome = 'abandoned';
  }

  tick(topic: ModelTopic): void {
    const world = this.#world;
    const startMs = Math.max(this.#deadUntilMs, (topic.deletedMs ?? Number.POSITIVE_INFINITY) + this.job.afterMs);
    if (this.outcome !== 'running' || world.timeline.nowMs < startMs) return;
    world.callUnreliably(
      this.#command(topic),
      (reply) => this.#take(reply),
      (failure) => this.#takeFailure(topic, failure),
    );
  }

  #command({ name, topicId }: ModelTopic): Command {
    const { newName } = this.job;
    if (newName === null) return { kind: 'PurgeTopic', name, topicId, validateOnly: false };
    const terms = {
      acceptedGaps: this.#acceptedGaps,
      ...(this.#checkedTopicId && { checkedTopicId: this.#checkedTopicId }),
    };
    return { kind: 'RestoreTopic', name, topicId, newName, ...terms, validateOnly: false };
  }

  #take(reply: Reply): void {
    const { oracle, counters } = this.#world;
    if (this.outcome !== 'running') return;
    if (reply.kind === 'PurgeTopic' && reply.remainingBrokerIds.length === 0) {
      this.outcome = 'done';
      counters.add(reply.silentBrokerIds.length > 0 ? 'purge.withNodeDown' : 'purge.done');
    }
    this.#note(JSON.stringify({ ...reply, topic: undefined, topics: undefined }));
    const { newName } = this.job;
    if (reply.kind !== 'RestoreTopic' || newName === null || reply.stage === 'WAITING') return;
    counters.add(`restore.${reply.stage}`);
    if (reply.stage === 'PLANNED') {
      this.#acceptedGaps = reply.gapCodes;
      oracle.accepted(newName, reply.gapCodes);
    } else if (!oracle.restored.has(newName))
      this.#world.fail('U7', `the client is sent ${reply.stage}, but ${newName} was not restored`);
    else if (reply.unchecked === null) this.outcome = 'done';
    else {
      // The oracle has compared the logs.
      this.#checkedTopicId = reply.unchecked.topicId;
      oracle.checked(reply.unchecked.topicId);
    }
  }

  /** The operator gives up only if the model agrees that the job cannot be done. */
  #takeFailure({ topicId }: ModelTopic, { code, message }: Failure): void {
    const { metadata, nodes, operators, counters, oracle } = this.#world;
    const { newName } = this.job;
    if (this.outcome !== 'running') return;
    this.#note(`${code}: ${message}`);
    const isTaken = newName !== null && metadata.state.topics.byName(newName) !== undefined;
    // Only the nodes know that a topic was restored, and they forget it with their copies.
    const isByOthers = !oracle.restored.has(newName ?? '') || nodes.some((node) => node.hasGivenUpCopy);
    const copies = nodes.map((node) => node.copies.get(topicId));
    const isSpent = (copy: Copy): boolean => copy.folders.length === 0 || copy.staged?.isPending === false;
    const hasNoFiles = copies.every((copy) => copy !== undefined && copy.state !== 'KEEPING' && isSpent(copy));
    const isGone = hasNoFiles || operators.some(({ job }) => job.newName === null && newName !== null);
    const isRight = code === 'TOPIC_ALREADY_EXISTS' ? isTaken && isByOthers : isGone;
    // A node that has needed its space no longer says which topic was restored.
    if (code === 'UNKNOWN_TOPIC_ID') this.#checkedTopicId = null;
    if (!isRight || (code !== 'TOPIC_ALREADY_EXISTS' && code !== 'UNKNOWN_TOPIC_OR_PARTITION')) return;
    this.outcome = 'refused';
    counters.add(`refused.${code}`);
  }

  #note(text: string): void {
    if (text !== this.lastText) this.#world.trace?.(`the client for ${this.job.newName ?? 'a purge'} gets ${text}`);
    this.lastText = text;
  }
}
