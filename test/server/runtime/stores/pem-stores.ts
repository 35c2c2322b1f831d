/** Stores in PEM files from several authorities, and a client that tries a controller's port with each. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { REJECTED_CLIENT } from '../../../../src/base/common-errors.ts';
import { OutgoingConnection } from '../../../../src/net/kafka/outgoing-connection.ts';
import { type Content, issue, keyFor } from '../../../net/tls/any-certificate.ts';

export type AuthorityName = 'current' | 'removed' | 'other';

export const TRUST_STORE = 'listener.name.controller.ssl.truststore.location';
export const KEY_STORE = 'listener.name.controller.ssl.keystore.location';

function authority(name: AuthorityName): Content {
  return { name: [[['CN', name]]], key: keyFor('P-256', name), isAuthority: true, period: 'longer' };
}

/** A key and its certificate. */
function keyText(issuer: AuthorityName, differences: Partial<Content> = {}): string {
  const node: Content = { name: [[['CN', 'node']]], key: keyFor('P-256', 'node'), hosts: ['127.0.0.1'] };
  const key = node.key.privateKey.export({ type: 'pkcs8', format: 'pem' });
  return `${key}${issue({ ...node, ...differences }, authority(issuer))}`;
}

export function trustText(...names: readonly AuthorityName[]): string {
  return names.map((name) => issue(authority(name))).join('');
}

export class PemStores {
  readonly #dir: string;
  #count = 0;

  constructor(dir: string) {
    this.#dir = dir;
  }

  /** Returns the path of a new file. */
  keyStore(issuer: AuthorityName, differences: Partial<Content> = {}): string {
    return this.#write(keyText(issuer, differences));
  }

  trustStore(...names: readonly AuthorityName[]): string {
    return this.#write(trustText(...names));
  }

  /** For the file of a node whose controller wants certificates. By default it trusts `current` and `removed`. */
  nodeLines(keyStore: string = this.keyStore('current')): readonly string[] {
    return [
      'listener.security.protocol.map=CONTROLLER:SSL,PLAINTEXT:PLAINTEXT',
      'ssl.client.auth=required',
      'ssl.keystore.type=PEM',
      `ssl.keystore.location=${keyStore}`,
      'ssl.truststore.type=PEM',
      `ssl.truststore.location=${this.trustStore('current', 'removed')}`,
    ];
  }

  #write(text: string): string {
    const path = join(this.#dir, `store-${++this.#count}.pem`);
    writeFileSync(path, text);
    return path;
  }
}

export interface Visit {
  /** `closed`: the port is, or it has ended the connection. `rejected`: Quorate has said that it refuses the client. */
  readonly verdict: 'accepted' | 'rejected' | 'closed';
  readonly isKafka?: boolean;
  /** Of the controller's certificate. */
  readonly issuer?: string | undefined;
}

/** Asks a controller on this machine for the controllers, with a certificate of this authority. */
export async function visit(port: number, issuer: AuthorityName, localAddress = '127.0.0.1'): Promise<Visit> {
  const pem = keyText(issuer);
  const options = { host: '127.0.0.1', port, localAddress, key: pem, cert: pem, rejectUnauthorized: false };
  const socket = connect(options);
  try {
    await once(socket, 'secureConnect');
    const presented = socket.getPeerX509Certificate()?.issuer;
    const connection = OutgoingConnection.withoutLogin(socket, 'test');
    await connection.refreshVersions();
    const { errorMessage } = await connection.request('DescribeCluster', { endpointType: 2 });
    const verdict = errorMessage?.includes(REJECTED_CLIENT) ? 'rejected' : 'accepted';
    return { verdict, isKafka: connection.program === 'kafka', issuer: presented };
  } catch {
    // Kafka gives no reason. So a test also needs a client that is accepted.
    return { verdict: 'closed' };
  } finally {
    socket.destroy();
  }
}
