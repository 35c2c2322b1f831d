/** Finds the harm that no load notices: an operator or Prometheus is locked out, or anybody is let in. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { get } from 'node:https';
import type { ProductionNodes } from '../real/production/production-nodes.ts';

export async function checkAccess(nodes: ProductionNodes): Promise<void> {
  for (const id of nodes.ids) {
    assert.equal(await statusOfMetrics(nodes, id, 'admin'), 200, `node ${id} rejects the admin`);
    // `certs init` has issued this certificate, but the manual gives it no rights.
    assert.equal(await statusOfMetrics(nodes, id, 'broker'), 403, `node ${id} admits a client without rights`);
  }
}

function statusOfMetrics(nodes: ProductionNodes, id: number, client: string): Promise<number | undefined> {
  const read = (name: string): Buffer => readFileSync(nodes.path(1, `/root/certs/${name}`));
  const tls = { ca: read('ca.crt'), cert: read(`${client}.crt`), key: read(`${client}.key`) };
  const options = { ...tls, agent: false, signal: AbortSignal.timeout(30_000) };
  return new Promise((resolve, reject) => {
    const url = `https://${nodes.host(id)}:${nodes.port(9190)}/metrics`;
    get(url, options, (response) => resolve(response.resume().statusCode)).on('error', reject);
  });
}
