/**
 * Records what the client was told, and what follows from it. Each topic name is created by one operation and deleted
 * by at most one. So an acknowledged topic must exist until a deletion is tried, and a topic whose creation was always
 * rejected must never exist.
 */
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { SHARED_NAME } from '../scenario.ts';
import { type NodeView, Oracle } from './oracle.ts';

/** The client's knowledge of one step in a topic's life. */
export type StepState =
  | 'none'
  /** No answer yet, or the outcome is unknown. */
  | 'maybe'
  /** Acknowledged. */
  | 'done'
  /** No attempt was applied. */
  | 'refused';

interface TopicHistory {
  created: StepState;
  deleted: StepState;
  topicId: string | null;
  /** The total is known unless an increase is in progress or in doubt. */
  partitions: number;
  growthInDoubt: boolean;
}

export class ClientLedger extends Oracle {
  readonly id = 'R10';
  readonly invariant = 'acknowledged means present for good, a definite refusal means never present';
  readonly #topics = new Map<string, TopicHistory>();
  #newestActive = 0;

  get topics(): ReadonlyMap<string, Readonly<TopicHistory>> {
    return this.#topics;
  }

  creating(name: string, partitions: number): void {
    this.#historyOf(name).created = 'maybe';
    this.#historyOf(name).partitions = partitions;
  }

  /** `topicId` null: only the existence of the topic is known. */
  created(name: string, topicId: string | null): void {
    const historyOf = this.#historyOf(name);
    historyOf.created = 'done';
    historyOf.topicId = topicId;
  }

  createRefused(name: string): void {
    this.#historyOf(name).created = 'refused';
  }

  /** The controller says that the name exists, although none of our attempts can have created it. */
  foundTaken(name: string): never {
    this.fail(`the creation of ${name} was never accepted, yet the controller says that it exists`);
  }

  deleting(name: string): void {
    this.#historyOf(name).deleted = 'maybe';
  }

  deleted(name: string): void {
    this.#historyOf(name).deleted = 'done';
  }

  deleteRefused(name: string): void {
    this.#historyOf(name).deleted = 'refused';
  }

  growing(name: string): void {
    this.#historyOf(name).growthInDoubt = true;
  }

  grown(name: string, count: number): void {
    const historyOf = this.#historyOf(name);
    historyOf.partitions = count;
  }

  /** What a linearizable read that starts now must and must not show. */
  expectations(): { readonly present: readonly string[]; readonly absent: readonly string[] } {
    const present: string[] = [];
    const absent: string[] = [];
    for (const [name, historyOf] of this.#topics) {
      if (mustExist(historyOf)) present.push(name);
      else if (mustNotExist(historyOf)) absent.push(name);
    }
    return { present, absent };
  }

  /** Whether the topic must exist, as far as the client can know. */
  mustExist(name: string): boolean {
    const historyOf = this.#topics.get(name);
    return historyOf !== undefined && mustExist(historyOf);
  }

  /** The active controller of a new epoch must have everything that was ever acknowledged. */
  override afterEvent(node: NodeView): void {
    if (!node.active || node.raft.epoch <= this.#newestActive) return;
    this.#newestActive = node.raft.epoch;
    this.checkState(node.id, node.state);
  }

  /** Checks a node that has applied everything that was ever acknowledged. */
  checkState(node: number, state: MetadataState): void {
    const byName = new Map([...state.topics.all()].map((topic) => [topic.name, topic]));
    for (const [name, historyOf] of this.#topics) {
      const topic = byName.get(name);
      if (mustExist(historyOf) && topic === undefined)
        this.fail(`${name} was acknowledged; node ${node} does not have it`);
      if (mustNotExist(historyOf) && topic !== undefined) {
        this.fail(
          `node ${node} has ${name}, whose creation is ${historyOf.created} and whose deletion is ${historyOf.deleted}`,
        );
      }
      if (topic === undefined) continue;
      if (historyOf.topicId !== null && topic.id !== historyOf.topicId) {
        this.fail(`${name} was acknowledged with id ${historyOf.topicId}; node ${node} has ${topic.id}`);
      }
      // An active controller may be in the middle of creating it.
      const isWhole = historyOf.created === 'done' || state.openTransactionOffset === null;
      if (isWhole && topic.partitionCount < historyOf.partitions) {
        this.fail(`${name} is to have ${historyOf.partitions} partitions; node ${node} has ${topic.partitionCount}`);
      }
    }
    for (const name of byName.keys()) {
      if (!this.#topics.has(name) && !name.startsWith(SHARED_NAME))
        this.fail(`node ${node} has ${name}, which nobody created`);
    }
  }

  #historyOf(name: string): TopicHistory {
    let historyOf = this.#topics.get(name);
    if (historyOf === undefined) {
      historyOf = { created: 'none', deleted: 'none', topicId: null, partitions: 0, growthInDoubt: false };
      this.#topics.set(name, historyOf);
    }
    return historyOf;
  }
}

function mustExist(historyOf: TopicHistory): boolean {
  return historyOf.created === 'done' && (historyOf.deleted === 'none' || historyOf.deleted === 'refused');
}

function mustNotExist(historyOf: TopicHistory): boolean {
  return historyOf.deleted === 'done' || historyOf.created === 'refused' || historyOf.created === 'none';
}
