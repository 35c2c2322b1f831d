/** An API server in memory. Like the real one, it refuses a write that is based on an old version. */
import type { KubernetesApi, ObjectMetadata } from '../../../../src/node/pods/kubernetes/kubernetes-api.ts';

interface Stored {
  readonly metadata?: ObjectMetadata;
}

export class FakeKubernetes implements KubernetesApi {
  readonly namespace = 'n';
  /** By the end of their path, such as `nodes/a`. */
  readonly objects = new Map<string, object>();
  /** Every request fails with this error. */
  failure: Error | null = null;
  serverTimeMs = 1_700_000_000_000;
  #version = 0;

  async get<T>(path: string): Promise<T | null> {
    if (this.failure !== null) throw this.failure;
    return (this.objects.get(keyOf(path)) as T | undefined) ?? null;
  }

  async put<T>(path: string, object: T): Promise<T | null> {
    if (this.failure !== null) throw this.failure;
    const { metadata } = object as Stored;
    const old: Stored | undefined = this.objects.get(keyOf(path));
    if (old?.metadata?.resourceVersion !== metadata?.resourceVersion) return null;
    const stored = { ...object, metadata: { ...metadata, resourceVersion: `${++this.#version}` } };
    this.objects.set(keyOf(path), stored);
    return stored;
  }
}

function keyOf(path: string): string {
  return path.split('/').slice(-2).join('/');
}
