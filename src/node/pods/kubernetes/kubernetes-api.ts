/** Reads and writes single objects at the API server of Kubernetes, with the service account of this pod. */
import { existsSync, readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { messageOf, QuorateError } from '../../../base/error.ts';
import type { Environment } from '../../../config/environment/placeholders.ts';
import { ONE_HANDSHAKE } from '../../../net/tls/tls-context.ts';

export const ACCOUNT_DIRECTORY = '/var/run/secrets/kubernetes.io/serviceaccount';
const TIMEOUT_MS = 5_000;

export interface ObjectMetadata {
  readonly name?: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly deletionTimestamp?: string;
  readonly labels?: Readonly<Record<string, string>>;
}

/** Both methods throw {@link ApiError} for other responses, and UNREACHABLE if there is none. */
export interface KubernetesApi {
  readonly namespace: string;
  /** The API server's clock at its last response. All pods share this clock, whatever their machines say. */
  readonly serverTimeMs: number;
  /** null: there is no such object. */
  get<T>(path: string): Promise<T | null>;
  /** Returns the stored object; null: another client has written it since the version that `object` names. */
  put<T>(path: string, object: T): Promise<T | null>;
}

export class ApiError extends QuorateError {
  /** Kubernetes rejects a token that has not expired, as it does when the account has been deleted. */
  readonly isTokenRejected: boolean;

  constructor(status: number, message: string, isTokenRejected: boolean) {
    const code = status === 401 || status === 403 ? 'CLUSTER_AUTHORIZATION_FAILED' : 'UNREACHABLE';
    super(code, `Kubernetes responds with status ${status}: ${message}`);
    this.isTokenRejected = isTokenRejected;
  }
}

/** null: this process has no API server or no account. `directory` has the files token, ca.crt and namespace. */
export function openKubernetes(environment: Environment, directory: string): KubernetesApi | null {
  const { KUBERNETES_SERVICE_HOST: host = '', KUBERNETES_SERVICE_PORT: port = '443' } = environment;
  if (host === '' || !['token', 'ca.crt', 'namespace'].every((name) => existsSync(join(directory, name)))) return null;
  const read = (name: string): string => readFileSync(join(directory, name), 'utf8').trim();
  let serverTimeMs = 0;

  async function send<T>(method: string, path: string, body: T | null, nothing: readonly number[]): Promise<T | null> {
    // The kubelet replaces the token from time to time.
    const token = read('token');
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    const options = { host, port, method, path, headers, ca: read('ca.crt'), signal: AbortSignal.timeout(TIMEOUT_MS) };
    let status: number;
    let result: unknown;
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        const sent = request({ ...options, ...ONE_HANDSHAKE, agent: false }, resolve).on('error', reject);
        sent.end(body === null ? undefined : JSON.stringify(body));
      });
      status = response.statusCode ?? 0;
      serverTimeMs = Date.parse(response.headers.date ?? '') || Date.now();
      result = await json(response);
    } catch (thrown) {
      throw new QuorateError('UNREACHABLE', `Kubernetes at ${host}:${port} does not respond: ${messageOf(thrown)}`);
    }
    if (status === 200 || status === 201) return result as T;
    if (nothing.includes(status)) return null;
    const { message = 'no reason' } = (result ?? {}) as { readonly message?: string };
    throw new ApiError(status, message, status === 401 && expiryMsOf(token) > serverTimeMs);
  }

  return {
    namespace: read('namespace'),
    get serverTimeMs() {
      return serverTimeMs;
    },
    get: (path) => send<never>('GET', path, null, [404]),
    // An object without a version is new. If it exists by now, Kubernetes calls the request invalid.
    put: (path, object) => send('PUT', path, object, [409, 422]),
  };
}

/** 0: the token does not say. */
function expiryMsOf(token: string): number {
  const claims = Buffer.from(token.split('.')[1] ?? '', 'base64url').toString();
  return 1_000 * Number(/"exp": ?(\d+)/.exec(claims)?.[1] ?? 0);
}
