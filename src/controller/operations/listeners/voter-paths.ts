/**
 * Says to which voters a node must try a new connection, and which nodes have failed. Only health uses the result.
 *
 * Invariants:
 * 1. A voter is checked only while its own node reports, and is not stopping. One that is down has another problem.
 * 2. A failure counts only for the run and the address that the node would be given now, and only until its report
 *    expires. So nothing from before a restart of the voter counts.
 * 3. A node connects to the listener that it would use after a fail-over, because its login may fit no other.
 */
import type { UnreachableVoter, VoterTarget } from '../../../schema/commands/reports/voter-checks.ts';
import { listenerAddress } from '../../../schema/listener-text.ts';
import type { Decision } from '../context.ts';
import { ListenerPlan, type Server } from './listener-plan.ts';
import type { NodeListeners } from './listener-reports.ts';

export class VoterPaths {
  readonly #decision: Decision;
  readonly #plan: ListenerPlan;
  /** Invariant 1. */
  readonly #voters: readonly Server[];

  constructor(decision: Decision) {
    this.#decision = decision;
    this.#plan = new ListenerPlan(decision, decision.now.monotonicMs);
    const observerIds = decision.otherControllers().flatMap(({ id, isVoter }) => (isVoter ? [] : [id]));
    this.#voters = this.#plan
      .controllerServers()
      .filter(({ nodeId, whyUnchecked }) => whyUnchecked === null && !observerIds.includes(nodeId));
  }

  targetsOf(node: NodeListeners): readonly VoterTarget[] {
    return this.#voters.flatMap(({ nodeId, role, incarnation, listeners, node: votersNode }) => {
      // Invariant 3. The first listener is the one that controllers use for each other.
      const listener = listeners.find(({ name }) => name === node.voters?.listenerName) ?? listeners[0];
      if (listener === undefined || votersNode === node) return [];
      if (this.#plan.exclusionOf({ nodeId, role, name: listener.name }) !== null) return [];
      return [{ voterId: nodeId, runId: incarnation, address: listenerAddress(listener) }];
    });
  }

  /** One entry for each voter, address and cause, however many nodes there are. */
  unreachable(): readonly UnreachableVoter[] {
    const { listeners, now } = this.#decision;
    const found = new Map<string, UnreachableVoter & { readonly nodeIds: number[] }>();
    for (const node of listeners.ofNodes()) {
      if (node.isStopping || node.expiresMs < now.monotonicMs) continue;
      for (const { voterId, runId, address } of this.targetsOf(node)) {
        const failure = node.voters?.failures.find((one) => one.voterId === voterId);
        if (failure?.runId !== runId || failure.address !== address) continue; // invariant 2
        const { cause, detail } = failure;
        const key = `${voterId} ${address} ${cause}`;
        const entry = found.get(key) ?? { voterId, address, cause, detail, nodeIds: [] };
        entry.nodeIds.push(node.nodeId);
        found.set(key, entry);
      }
    }
    return [...found.values()].sort((a, b) => a.voterId - b.voterId);
  }
}
