/** The certificates that all set-ups of controllers share, and the settings that name their stores. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Content, issue, keyFor, type Name } from '../../../net/tls/any-certificate.ts';
import type { KafkaEnds } from '../kafka-ends.ts';

const PASSWORD = 'secret';
export const STORE_TYPES = ['PEM', 'text', 'JKS', 'PKCS12'] as const;
export type StoreType = (typeof STORE_TYPES)[number];
export type Settings = Readonly<Record<string, string>>;

type Authority = 'root' | 'former' | 'partner' | 'unknown';
export const TRUST_STORES = ['root', 'root+former', 'root+partner', 'root+former+partner', 'partner'] as const;
export type TrustStore = (typeof TRUST_STORES)[number];

const NODE: Name = [[['CN', 'node']]];
const ADMIN: Name = [[['CN', 'admin']]];
const ALICE: Name = [[['O', 'Example']], [['OU', 'Apps']], [['CN', 'alice']]];
const BOB: Name = [[['O', 'Example']], [['OU', 'Admins']], [['CN', 'Bob']]];
const HOSTS = ['localhost', '127.0.0.1'];

const HOLDERS = {
  node: { name: NODE, by: 'root', hosts: HOSTS },
  'renewed-node': { name: NODE, by: 'root', hosts: HOSTS, period: 'longer' },
  'partner-node': { name: NODE, by: 'partner', hosts: HOSTS },
  'renamed-node': { name: [[['CN', 'renamed']]], by: 'root', hosts: HOSTS },
  admin: { name: ADMIN, by: 'root' },
  alice: { name: ALICE, by: 'root' },
  bob: { name: BOB, by: 'root' },
  'expired-admin': { name: ADMIN, by: 'root', period: 'past' },
  'former-admin': { name: ADMIN, by: 'former' },
  'partner-admin': { name: ADMIN, by: 'partner' },
  'partner-alice': { name: ALICE, by: 'partner' },
  'unknown-admin': { name: ADMIN, by: 'unknown' },
} as const satisfies Record<string, Omit<Content, 'key'> & { readonly by: Authority }>;
export type Holder = keyof typeof HOLDERS;
export const KEY_STORES = ['node', 'renewed-node', 'partner-node', 'renamed-node'] as const satisfies Holder[];
export type KeyStore = (typeof KEY_STORES)[number];

export class Stores {
  readonly #dir: string;
  readonly #holdersBySerial = new Map<string, Holder>();

  static async write(dir: string, kafka: KafkaEnds): Promise<Stores> {
    mkdirSync(dir, { recursive: true });
    const stores = new Stores(dir);
    for (const holder of Object.keys(HOLDERS) as Holder[]) await stores.#writeKeyStores(holder, kafka);
    for (const trusted of TRUST_STORES) await stores.#writeTrustStores(trusted, kafka);
    return stores;
  }

  private constructor(dir: string) {
    this.#dir = dir;
  }

  /** The key and the certificate, in PEM. */
  textOf(holder: Holder): string {
    return readFileSync(join(this.#dir, `${holder}.PEM`), 'utf8');
  }

  holderOf(serialNumber: string): Holder | undefined {
    return this.#holdersBySerial.get(serialNumber);
  }

  /** The settings that are the same for all stores of this type. */
  formatSettings(type: StoreType): Settings {
    if (type === 'PEM' || type === 'text') return { 'ssl.keystore.type': 'PEM', 'ssl.truststore.type': 'PEM' };
    return {
      'ssl.keystore.type': type,
      'ssl.keystore.password': PASSWORD,
      'ssl.truststore.type': type,
      'ssl.truststore.password': PASSWORD,
    };
  }

  keySettings(holder: KeyStore, type: StoreType): Settings {
    if (type !== 'text') return { 'ssl.keystore.location': join(this.#dir, `${holder}.${type}`) };
    const [key = '', chain = ''] = this.textOf(holder).split(/(?=-----BEGIN CERTIFICATE)/);
    return { 'ssl.keystore.key': key, 'ssl.keystore.certificate.chain': chain };
  }

  trustSettings(trusted: TrustStore, type: StoreType): Settings {
    if (type !== 'text') return { 'ssl.truststore.location': join(this.#dir, `${trusted}.${type}`) };
    return { 'ssl.truststore.certificates': readFileSync(join(this.#dir, `${trusted}.PEM`), 'utf8') };
  }

  async #writeKeyStores(holder: Holder, kafka: KafkaEnds): Promise<void> {
    const key = keyFor('RSA 2048', holder.endsWith('node') ? holder : 'client');
    const certificate = issue({ ...HOLDERS[holder], key }, contentOf(HOLDERS[holder].by));
    this.#holdersBySerial.set(certificate.serialNumber, holder);
    this.#write(`${holder}.PEM`, `${key.privateKey.export({ type: 'pkcs8', format: 'pem' })}${certificate}`);
    if (!holder.endsWith('node')) return;
    const keyFile = this.#write(`${holder}.der`, key.privateKey.export({ type: 'pkcs8', format: 'der' }));
    const entry = [holder, this.#write(`${holder}.crt`, String(certificate)), 'rsa', keyFile];
    await this.#writeInJava(holder, entry, kafka);
  }

  async #writeTrustStores(trusted: TrustStore, kafka: KafkaEnds): Promise<void> {
    const authorities = trusted.split('+').map((name) => [name, String(issue(contentOf(name as Authority)))] as const);
    this.#write(`${trusted}.PEM`, authorities.map(([, text]) => text).join(''));
    const entries = authorities.flatMap(([name, text]) => [name, this.#write(`${name}.crt`, text), '-', '-']);
    await this.#writeInJava(trusted, entries, kafka);
  }

  async #writeInJava(name: string, entries: readonly string[], kafka: KafkaEnds): Promise<void> {
    for (const type of ['JKS', 'PKCS12']) {
      const { isOk, text } = await kafka.ask('store', type, join(this.#dir, `${name}.${type}`), PASSWORD, ...entries);
      assert(isOk, text);
    }
  }

  #write(name: string, content: string | Buffer): string {
    writeFileSync(join(this.#dir, name), content);
    return join(this.#dir, name);
  }
}

function contentOf(authority: Authority): Content {
  return { name: [[['CN', authority]]], key: keyFor('RSA 2048', authority), isAuthority: true };
}
