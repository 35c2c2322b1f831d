/**
 * Decides whether the preStop hook of a pod may end. Kubernetes stops the pod as soon as it does, whatever its exit
 * code, so an error is a reason to wait.
 */
import { QuorateError } from '../../../base/error.ts';
import type { Host } from '../../../base/host.ts';
import { ApiError, type KubernetesApi, type ObjectMetadata } from './kubernetes-api.ts';
import { checkInTurn, type StopCheck } from './stop-turn.ts';

/** How long Kubernetes must have failed before a pod stops without the lease, or takes its account for deleted. */
export const API_FAILURE_MS = 30_000;

export interface StopHookOptions {
  /** null: there is none, so pods do not take turns. */
  readonly api: KubernetesApi | null;
  readonly statefulSet: string;
  readonly lease: string;
  readonly pod: string;
}

interface StatefulSet {
  readonly metadata: ObjectMetadata;
  readonly spec: { readonly replicas?: number };
}

/** Returns a check like `checkNode`, to be repeated until it says yes. */
export function stopHook(
  io: Pick<Host, 'err' | 'monotonicMs'>,
  { api, statefulSet, lease, pod }: StopHookOptions,
  checkNode: StopCheck,
): StopCheck {
  const check: StopCheck = () => checkNode().catch(reasonOf);
  if (api === null) return check;
  const path = `/apis/apps/v1/namespaces/${api.namespace}/statefulsets/${encodeURIComponent(statefulSet)}`;
  const withKubernetes: StopCheck = async () => {
    const set = await api.get<StatefulSet>(path);
    // All pods are stopping on purpose, and would only wait for each other.
    if (set === null || set.metadata.deletionTimestamp !== undefined || set.spec.replicas === 0) return null;
    return (await check()) ?? checkInTurn({ api, lease, pod, owner: set.metadata }, check);
  };
  let failingSinceMs: number | null = null;
  let rejectedSinceMs: number | null = null;
  return async () => {
    try {
      const reason = await withKubernetes();
      failingSinceMs = null;
      rejectedSinceMs = null;
      return reason;
    } catch (thrown) {
      const failure = reasonOf(thrown);
      const nowMs = io.monotonicMs();
      // `helm uninstall` deletes the account together with the StatefulSet. But an API server also rejects a token
      // when it fails to look the account up, as during its own upgrade.
      rejectedSinceMs = thrown instanceof ApiError && thrown.isTokenRejected ? (rejectedSinceMs ?? nowMs) : null;
      if (rejectedSinceMs !== null && nowMs - rejectedSinceMs >= API_FAILURE_MS) return null;
      failingSinceMs ??= nowMs;
      if (nowMs - failingSinceMs < API_FAILURE_MS) return failure;
      const reason = await check();
      if (reason === null) io.err(`warning: this pod stops without the lease ${lease}. ${failure}\n`);
      return reason;
    }
  };
}

function reasonOf(thrown: unknown): string {
  if (thrown instanceof QuorateError) return thrown.message;
  throw thrown;
}
