/**
 * GET /api/elections: the role changes of all controllers. Each controller records its own. The last answers are kept here, so that a
 * controller that is down still has its lane.
 */

import { orWhy } from '../../client/health/survey.ts';
import type { ElectionHistory, RoleChange } from '../../schema/descriptions.ts';
import type { ElectionChange, ElectionLane, Elections } from './api.ts';
import type { Asker } from './asker.ts';
import { told } from './command-line.ts';
import type { Query } from './query.ts';
import { SharedAnswer } from './shared-answer.ts';

const FRESH_MS = 1_000;
/** Smaller differences between clocks cannot be measured with a request and its answer. */
const CLOCK_ERROR_MS = 50;

interface Told {
  readonly changes: readonly RoleChange[];
  readonly clockAheadMs: number;
  isSilent: boolean;
}

export class ElectionsView {
  readonly #asker: Asker;
  /** The last answer of each controller, by id. */
  readonly #told = new Map<number, Told>();
  readonly #asked = new SharedAnswer(FRESH_MS, () => this.#ask());

  constructor(asker: Asker) {
    this.#asker = asker;
    asker.node.history.watch(() => this.#asked.forget());
  }

  /** Parameters `from`, `to`: times by this node's clock. */
  async get(query: Query): Promise<Elections> {
    const from = query.number('from') ?? 0;
    const to = query.number('to') ?? Number.POSITIVE_INFINITY;
    await this.#asked.get();
    const lanes = [...this.#told].sort(([a], [b]) => a - b).map(([nodeId, told]) => laneOf(nodeId, told, from, to));
    return { lanes, ...told(this.#asker.node, 'quorum', 'history') };
  }

  async #ask(): Promise<void> {
    const found = await Promise.all(this.#asker.client.addresses().map((address) => this.#historyAt(address)));
    const answering = new Map(
      found.flatMap((history) => (history === null ? [] : [[history.nodeId, history] as const])),
    );
    const { voters } = this.#asker.node.driver.inspect().raft;
    for (const id of [...voters.map((voter) => voter.id), ...this.#told.keys()]) {
      if (answering.has(id)) continue;
      this.#told.set(id, { ...(this.#told.get(id) ?? { changes: [], clockAheadMs: 0 }), isSilent: true });
    }
    for (const [id, { changes, clockAheadMs }] of answering)
      this.#told.set(id, { changes, clockAheadMs, isSilent: false });
  }

  /** null: no answer from this address. */
  async #historyAt(address: string): Promise<(ElectionHistory & { readonly clockAheadMs: number }) | null> {
    const startMs = Date.now();
    const history = await orWhy(() => this.#asker.describeElectionHistory({ address }));
    if (typeof history === 'string') return null;
    const aheadMs = Math.round(history.wallMs - (startMs + Date.now()) / 2);
    return { ...history, clockAheadMs: Math.abs(aheadMs) < CLOCK_ERROR_MS ? 0 : aheadMs };
  }
}

/** Includes the last change before `from`, which gives the role at that time. */
function laneOf(nodeId: number, { changes, clockAheadMs, isSilent }: Told, from: number, to: number): ElectionLane {
  const all = changes.map((change): ElectionChange => ({ ...change, wallMs: change.wallMs - clockAheadMs }));
  const first = all.findLastIndex(({ wallMs }) => wallMs < from);
  return {
    nodeId,
    clockAheadMs,
    isSilent,
    changes: all.slice(Math.max(0, first)).filter(({ wallMs }) => wallMs <= to),
  };
}
