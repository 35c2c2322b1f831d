/**
 * Lets the pods of a cluster stop in turn. A yes of `ok-to-stop` reserves nothing, and Kubernetes can stop two pods at
 * once: those of two StatefulSets, or one for an update and one for a drain. So a pod holds a Lease while it asks.
 *
 * Invariants:
 * 1. A pod stops only after a yes that it got while it held the lease without a break.
 * 2. It then holds the lease for long enough that the next pod's check sees it stop.
 * 3. A pod that must wait takes no lease, so it never blocks the pod that it waits for.
 */
import type { KubernetesApi, ObjectMetadata } from './kubernetes-api.ts';

/** Invariant 2. The API server's clock measures it. */
export const LEASE_SECONDS = 30;

interface Lease {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: ObjectMetadata & { readonly ownerReferences?: readonly object[] };
  readonly spec?: {
    readonly holderIdentity?: string;
    readonly renewTime?: string;
    readonly leaseDurationSeconds?: number;
  };
}

export interface Turn {
  readonly api: KubernetesApi;
  readonly lease: string;
  readonly pod: string;
  /** The pod's StatefulSet. The lease is deleted with it. */
  readonly owner: ObjectMetadata;
}

/** Why the node must not stop now; null: it may. */
export type StopCheck = () => Promise<string | null>;

/** Like `check`, but a yes is this pod's alone. Call it when `check` has just said yes (invariant 3). */
export async function checkInTurn(turn: Turn, check: StopCheck): Promise<string | null> {
  const { api, lease: name, pod, owner } = turn;
  const path = `/apis/coordination.k8s.io/v1/namespaces/${api.namespace}/leases/${encodeURIComponent(name)}`;
  const write = (metadata: ObjectMetadata): Promise<Lease | null> =>
    api.put<Lease>(path, {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: {
        ...metadata,
        ownerReferences: [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: owner.name, uid: owner.uid }],
      },
      // Kubernetes needs six digits for the fraction of a second.
      spec: {
        holderIdentity: pod,
        renewTime: new Date(api.serverTimeMs).toISOString().replace('Z', '000Z'),
        leaseDurationSeconds: LEASE_SECONDS,
      },
    });
  const found = await api.get<Lease>(path);
  const { holderIdentity: holder = pod, renewTime = '', leaseDurationSeconds = 0 } = found?.spec ?? {};
  if (holder !== pod && api.serverTimeMs < Date.parse(renewTime) + 1_000 * leaseDurationSeconds)
    return `it is the turn of ${holder}`;
  const taken = await write(found?.metadata ?? { name });
  const lost = 'it is the turn of another pod';
  if (taken === null) return lost;
  // The second write fails if another pod has had the lease meanwhile (invariant 1).
  return (await check()) ?? ((await write(taken.metadata)) === null ? lost : null);
}
