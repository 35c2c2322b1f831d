/** Clusters with mtls and certificates from `certs init`, and requests to their consoles. */
import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';
import type { Cluster } from './cluster.ts';

/** The settings that `certs init` prints for this many controllers. `roles`: more roles. */
export function securityYaml(controllers: number, roles = ''): string {
  const names = Array.from({ length: controllers }, (_, i) => `"User:controller-${i + 1}"`);
  return `security:
  listeners:
    QUORATE:
      protocol: mtls
      certificateFile: "certs/controller-{nodeId}.crt"
      keyFile: "certs/controller-{nodeId}.key"
      caFile: "certs/ca.crt"
  client:
    certificateFile: "certs/admin.crt"
    keyFile: "certs/admin.key"
  roles:
    controller: [${names.join(', ')}]
    broker: ["User:broker"]
    admin: ["User:admin"]
${roles}`;
}

export function certificateFile(cluster: Cluster, name: string): string {
  return join(cluster.dir, 'certs', name);
}

/** The TLS options of a client with this certificate; null: without one. */
export function keysOf(cluster: Cluster, name: string | null) {
  const read = (file: string): Buffer => readFileSync(certificateFile(cluster, file));
  return { ca: read('ca.crt'), ...(name === null ? {} : { cert: read(`${name}.crt`), key: read(`${name}.key`) }) };
}

/** Sends a request to a controller's console. With a body, it is a change. */
export function askConsole(
  cluster: Cluster,
  id: number,
  path: string,
  name: string | null,
  body?: object,
): Promise<{ readonly status: number; readonly text: string }> {
  const change = { method: 'POST', headers: { 'Content-Type': 'application/json', 'X-Quorate-Console': '1' } };
  const options = { ...keysOf(cluster, name), ...(body === undefined ? {} : change), agent: false };
  return new Promise((resolve, reject) => {
    const sent = request(cluster.url(id).replace('http:', 'https:') + path, options, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (chunk: string) => {
        text += chunk;
      });
      response.on('end', () => resolve({ status: response.statusCode ?? 0, text }));
    });
    sent.on('error', reject).end(body === undefined ? undefined : JSON.stringify(body));
  });
}
