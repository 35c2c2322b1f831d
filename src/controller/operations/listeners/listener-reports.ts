/** What each node has last reported about listeners. This is soft state: the nodes keep the memory, and report it. */
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { BrokerListener } from '../../../metadata/records.ts';
import type { ListenerResult, ListenerSighting } from '../../../schema/commands/listener-checks.ts';
import type { ReportNodeCommand } from '../../../schema/commands/node-reports.ts';
import type { VoterReport } from '../../../schema/commands/reports/voter-checks.ts';
import { listenerText } from '../../../schema/listener-text.ts';
import { reportIntervalMs } from '../sickness/watch-plan.ts';

const LATE_REPORT_MS = 5_000;
/** The nodes find a new active controller within this time after their next report is due. */
const SEARCH_MS = 2_000;
const MAX_LISTENERS = 16;
const MAX_SIGHTINGS = 512;
const MAX_VOTER_FAILURES = 16;
const MAX_TEXT_LENGTH = 1_000;
const WORD = /^\S{1,255}$/;

type ListenersPart = Pick<ReportNodeCommand, 'nodeId' | 'hasBroker' | 'isOverloaded' | 'run' | 'listeners' | 'voters'>;

export interface NodeListeners {
  readonly nodeId: number;
  readonly hasBroker: boolean;
  readonly isOverloaded: boolean;
  readonly isStopping: boolean;
  readonly runId: string;
  /** -Infinity: since before its first report; Infinity: it is not ready. */
  readonly readySinceMs: number;
  readonly controllerListeners: readonly BrokerListener[];
  readonly boundNames: readonly string[];
  /** By `listenerText`. */
  readonly sightings: ReadonlyMap<string, ListenerSighting>;
  /** null: its release tries no new connections to the voters. */
  readonly voters: VoterReport | null;
  readonly expiresMs: number;
}

export class ListenerReports {
  readonly #state: ReadonlyState;
  readonly #activeSinceMs: number;
  /** A broker and a controller may share an id, and run apart. null: its release checks no listeners. */
  readonly #ofBrokers = new Map<number, NodeListeners | null>();
  readonly #ofControllers = new Map<number, NodeListeners | null>();

  constructor(state: ReadonlyState, nowMs: number) {
    this.#state = state;
    this.#activeSinceMs = nowMs;
  }

  note(report: ListenersPart, nowMs: number): NodeListeners | null {
    const { nodeId, hasBroker, listeners } = report;
    const node = this.#read(report, nowMs);
    if (hasBroker) this.#ofBrokers.set(nodeId, node);
    if (!hasBroker || listeners?.controllerListeners.length !== 0) this.#ofControllers.set(nodeId, node);
    return node;
  }

  /** It may have expired. */
  ofBroker(brokerId: number): NodeListeners | null {
    return this.#ofBrokers.get(brokerId) ?? null;
  }

  /** They may have expired. */
  ofControllers(): readonly NodeListeners[] {
    return [...this.#ofControllers.values()].flatMap((node) => node ?? []).sort((a, b) => a.nodeId - b.nodeId);
  }

  /** Of brokers and controllers, and of a node with both only once. They may have expired. */
  ofNodes(): readonly NodeListeners[] {
    const nodes = new Set([...this.#ofBrokers.values(), ...this.#ofControllers.values()]);
    return [...nodes].flatMap((node) => node ?? []).sort((a, b) => a.nodeId - b.nodeId);
  }

  /** Whether the node's first report to this controller may still be on its way. */
  isAwaited(nodeId: number, nowMs: number): boolean {
    if (this.#ofBrokers.has(nodeId) || this.#ofControllers.has(nodeId)) return false;
    return nowMs - this.#activeSinceMs < reportIntervalMs(this.#state.brokers) + SEARCH_MS;
  }

  #read(
    { nodeId, hasBroker, isOverloaded, run, listeners, voters }: ListenersPart,
    nowMs: number,
  ): NodeListeners | null {
    if (listeners === undefined) return null;
    const before = (hasBroker ? this.#ofBrokers : this.#ofControllers).get(nodeId);
    const readySinceMs = Math.min(before?.readySinceMs ?? Number.NEGATIVE_INFINITY, nowMs);
    const sightings = listeners.sightings
      .slice(0, MAX_SIGHTINGS)
      .filter(({ name }) => WORD.test(name))
      .map((one) => [listenerText(one), { ...one, result: one.result && shortened(one.result) }] as const);
    return {
      nodeId,
      hasBroker,
      isOverloaded,
      isStopping: run?.isStopping ?? false,
      runId: cut(run?.runId ?? ''),
      readySinceMs: run?.problem ? Number.POSITIVE_INFINITY : readySinceMs,
      controllerListeners: checkable(listeners.controllerListeners),
      boundNames: (listeners.boundNames ?? []).slice(0, MAX_LISTENERS).map(cut),
      sightings: new Map(sightings),
      voters: voters === undefined ? null : shortenedVoters(voters),
      expiresMs: nowMs + reportIntervalMs(this.#state.brokers) + LATE_REPORT_MS,
    };
  }
}

/** Limits what one registration or report can make the nodes do and store. */
export function checkable(listeners: readonly BrokerListener[]): readonly BrokerListener[] {
  return listeners.slice(0, MAX_LISTENERS).filter(({ name, host }) => WORD.test(name) && WORD.test(host));
}

function shortened(result: ListenerResult): ListenerResult {
  const { incarnation, detail, certificate: served } = result;
  const certificate = served && { ...served, subject: cut(served.subject), serialNumber: cut(served.serialNumber) };
  return { ...result, incarnation: cut(incarnation), detail: detail && cut(detail), certificate };
}

function shortenedVoters({ listenerName, failures }: VoterReport): VoterReport {
  return {
    listenerName: listenerName && cut(listenerName),
    failures: failures
      .slice(0, MAX_VOTER_FAILURES)
      .map((one) => ({ ...one, runId: cut(one.runId), address: cut(one.address), detail: cut(one.detail) })),
  };
}

function cut(text: string): string {
  return text.slice(0, MAX_TEXT_LENGTH);
}
