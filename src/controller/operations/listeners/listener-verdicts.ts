/**
 * Decides from the nodes' checks whether each advertised listener works. Health, metrics and restarts all ask here.
 *
 * Invariants:
 * 1. A result counts only for the incarnation that was checked, and only until its report expires.
 * 2. Clients are on other machines. So a node's check of itself counts only if no other node has evidence.
 * 3. One other node that gets through is enough, because the fault of the rest may be their own.
 * 4. A failure must last. Slow responses, and a node that is starting, get more time.
 */
import type { ListenerId, ListenerResult, ListenerVerdict } from '../../../schema/commands/listener-checks.ts';
import { listenerAddress, listenerText } from '../../../schema/listener-text.ts';
import { connectionLimitAdvice } from '../../configs/connection-limits.ts';
import type { ControllerContext } from '../context.ts';
import { ListenerPlan, type Server } from './listener-plan.ts';
import type { NodeListeners } from './listener-reports.ts';

/** Invariant 4. With the 30 s between two checks, the first two stay under a minute. */
const CONFIRM_MS = { failure: 5_000, silence: 20_000, startOrOverload: 60_000 };
const NO_RESULT = { failingForMs: 0, isIdentified: false, certificate: null };
const DROPPED = 'it is no longer advertised; put it back into advertised.listeners';

type Finding = Omit<ListenerVerdict, keyof ListenerId | 'address' | 'hasWorked'>;

interface Check {
  readonly node: NodeListeners;
  readonly hasWorked: boolean;
  /** null: none counts (invariant 1). */
  readonly result: ListenerResult | null;
}

/** `nodeId` left out: of all nodes. */
export function listenerVerdicts(
  context: ControllerContext,
  nowMs: number,
  nodeId?: number,
): readonly ListenerVerdict[] {
  const plan = new ListenerPlan(context, nowMs);
  return plan
    .servers()
    .filter((server) => nodeId === undefined || server.nodeId === nodeId)
    .flatMap((server) => [...ofAdvertised(context, plan, server, nowMs), ...ofDropped(plan, server)]);
}

function ofAdvertised(
  { state }: ControllerContext,
  plan: ListenerPlan,
  server: Server,
  nowMs: number,
): readonly ListenerVerdict[] {
  const checkers = plan.checkersOf(server);
  return server.listeners.map(({ name, host, port }) => {
    const id = { nodeId: server.nodeId, role: server.role, name };
    const checks = checkers.map((node): Check => {
      const { hasWorked = false, result = null } = node.sightings.get(listenerText(id)) ?? {};
      return { node, hasWorked, result: result?.incarnation === server.incarnation ? result : null };
    });
    const hasWorked = checks.some((check) => check.hasWorked);
    const current = checks.filter(({ node }) => node.expiresMs >= nowMs);
    const finding =
      withoutCheck('UNCHECKED', plan.exclusionOf(id)) ??
      withoutCheck('PAUSED', server.whyUnchecked) ??
      weigh(
        current.filter(({ node }) => node !== server.node),
        server,
        nowMs,
      ) ??
      withoutCheck('PENDING', plan.awaitsChecker(server) ? 'the nodes have not all reported yet' : null) ??
      weigh(current, server, nowMs) ??
      withoutEvidence(current, hasWorked);
    const isSilent = finding.state === 'FAILING' && current.some(({ result }) => result?.outcome === 'SLOW');
    const limit = isSilent && server.role === 'BROKER' ? connectionLimitAdvice(state, server.nodeId) : null;
    const detail = limit === null ? finding.detail : `${finding.detail}. ${limit}`;
    return { ...id, address: listenerAddress({ host, port }), hasWorked, ...finding, detail };
  });
}

function ofDropped(plan: ListenerPlan, server: Server): readonly ListenerVerdict[] {
  const { nodeId, role, listeners, whyUnchecked } = server;
  if (whyUnchecked !== null) return [];
  const names = plan
    .checkersOf(server)
    .flatMap(({ sightings }) => [...sightings.values()])
    .filter((one) => one.hasWorked && one.nodeId === nodeId && one.role === role)
    .filter((one) => !listeners.some(({ name }) => name === one.name) && plan.isRemembered(one))
    .map(({ name }) => name);
  const finding: Finding = { state: 'FAILING', detail: DROPPED, ...NO_RESULT };
  return [...new Set(names)].map((name) => ({ nodeId, role, name, address: null, hasWorked: true, ...finding }));
}

/** null: these checks are no evidence. */
function weigh(checks: readonly Check[], server: Server, nowMs: number): Finding | null {
  const results = checks.flatMap(({ node, result }) => (result === null ? [] : [{ node, ...result }]));
  const working = results.find(({ outcome }) => outcome === 'WORKS');
  if (working !== undefined) return findingOf('WORKING', working);
  const awaited = checks.find(({ hasWorked, result }) => hasWorked && result === null);
  if (awaited !== undefined) return withoutCheck('PENDING', `node ${awaited.node.nodeId} is checking it`);
  const [newest] = results
    .filter(({ outcome }) => outcome !== 'UNVERIFIED')
    .sort((a, b) => a.failingForMs - b.failingForMs);
  if (newest === undefined) return null;
  const isSlow = newest.outcome === 'SLOW';
  const isExcused = isSlow && (newest.node.isOverloaded || server.node?.isOverloaded === true);
  const readyForMs = Math.max(0, nowMs - (server.node?.readySinceMs ?? Number.NEGATIVE_INFINITY));
  const whileReadyMs = Math.min(newest.failingForMs, readyForMs);
  const isConfirmed =
    newest.failingForMs >= CONFIRM_MS.startOrOverload ||
    (!isExcused && whileReadyMs >= (isSlow ? CONFIRM_MS.silence : CONFIRM_MS.failure));
  return findingOf(isConfirmed ? 'FAILING' : 'PENDING', newest);
}

function withoutEvidence(checks: readonly Check[], hasWorked: boolean): Finding {
  if (hasWorked && !checks.some((check) => check.hasWorked))
    return { state: 'PENDING', detail: 'the nodes that could reach it do not report', ...NO_RESULT };
  const results = checks.flatMap(({ result }) => result ?? []);
  const best = results.find(({ certificate }) => certificate !== null) ?? results[0];
  if (best !== undefined) return findingOf('UNCHECKED', best);
  if (checks.length > 0) return { state: 'PENDING', detail: 'the first check is under way', ...NO_RESULT };
  return { state: 'UNCHECKED', detail: 'no node checks it', ...NO_RESULT };
}

/** null: there is no such reason. */
function withoutCheck(state: Finding['state'], reason: string | null): Finding | null {
  return reason === null ? null : { state, detail: reason, ...NO_RESULT };
}

function findingOf(
  state: Finding['state'],
  { detail, failingForMs, isIdentified, certificate }: ListenerResult,
): Finding {
  return { state, detail, failingForMs, isIdentified, certificate };
}
