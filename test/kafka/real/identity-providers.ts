/** A Kerberos realm and an issuer of OAuth tokens on loopback, for tests of logins at real brokers. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { freePorts } from '../../e2e/cluster.ts';

const run = promisify(execFile);
const TOOLS = '/usr/sbin';
const REALM = 'EXAMPLE.TEST';

/** What is missing on this host, in one line; null: nothing. */
export function kerberosProblem(): string | null {
  const isInstalled = ['krb5kdc', 'kadmin.local'].every((program) => existsSync(join(TOOLS, program)));
  return isInstalled ? null : 'the test needs a Kerberos server (Debian: krb5-kdc, krb5-admin-server)';
}

export class KerberosRealm {
  /** With this option, Java finds the realm. */
  readonly javaOption: string;
  /** With these, the system's GSS library finds the realm and the keys. */
  readonly nativeVariables: NodeJS.ProcessEnv;
  readonly #keytab: string;
  readonly #server: ChildProcess;

  /** Keeps its files in `dir`. */
  static async start(dir: string, principals: readonly string[], ticketLifetimeMs = 3_600_000): Promise<KerberosRealm> {
    const [port] = await freePorts(1);
    const [config, keytab, address] = [join(dir, 'krb5.conf'), join(dir, 'keytab'), `127.0.0.1:${port}`];
    const lines = [
      '[libdefaults]',
      `default_realm = ${REALM}`,
      'dns_lookup_kdc = false',
      // An expired ticket is accepted for this many seconds.
      'clockskew = 10',
      'udp_preference_limit = 1',
      '[realms]',
      `${REALM} = {`,
      ...['kdc', 'kdc_listen', 'kdc_tcp_listen'].map((key) => `${key} = ${address}`),
      `max_life = ${ticketLifetimeMs / 1000}s`,
      `database_name = ${join(dir, 'principals')}`,
      `key_stash_file = ${join(dir, 'stash')}`,
      '}',
      '[logging]',
      `default = FILE:${join(dir, 'kdc.log')}`,
    ];
    writeFileSync(config, `${lines.join('\n')}\n`);
    const env = { ...process.env, KRB5_CONFIG: config, KRB5_KDC_PROFILE: config };
    await run(join(TOOLS, 'kdb5_util'), ['create', '-s', '-P', 'of-the-realm'], { env });
    for (const name of principals) {
      await run(join(TOOLS, 'kadmin.local'), ['addprinc', '-randkey', name], { env });
      await run(join(TOOLS, 'kadmin.local'), ['ktadd', '-k', keytab, name], { env });
    }
    return new KerberosRealm(config, keytab, spawn(join(TOOLS, 'krb5kdc'), ['-n'], { env, stdio: 'ignore' }));
  }

  private constructor(config: string, keytab: string, server: ChildProcess) {
    this.javaOption = `-Djava.security.krb5.conf=${config}`;
    this.nativeVariables = { KRB5_CONFIG: config, KRB5_KTNAME: keytab, KRB5RCACHETYPE: 'none' };
    this.#keytab = keytab;
    this.#server = server;
  }

  /** The value of `sasl.jaas.config` for a principal. */
  loginModule(principal: string): string {
    const options = `useKeyTab=true storeKey=true keyTab="${this.#keytab}" principal="${principal}@${REALM}"`;
    return `com.sun.security.auth.module.Krb5LoginModule required ${options};`;
  }

  stop(): void {
    this.#server.kill('SIGKILL');
  }
}

export class TokenIssuer {
  static readonly AUDIENCE = 'kafka';
  readonly #keys = generateKeyPairSync('rsa', { modulusLength: 2048 });
  readonly #server: Server = createServer((_, response) => {
    const key = { ...this.#keys.publicKey.export({ format: 'jwk' }), kid: 'one', use: 'sig', alg: 'RS256' };
    response.setHeader('content-type', 'application/json').end(JSON.stringify({ keys: [key] }));
  });

  static async start(): Promise<TokenIssuer> {
    const issuer = new TokenIssuer();
    await once(issuer.#server.listen(0, '127.0.0.1'), 'listening');
    return issuer;
  }

  /** The name of the issuer, and the address of its public key. */
  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/keys`;
  }

  /** A signed token that lasts an hour. */
  tokenFor(user: string): string {
    const iat = Math.floor(Date.now() / 1000);
    const claims = { sub: user, iss: this.url, aud: TokenIssuer.AUDIENCE, typ: 'Bearer', iat, exp: iat + 3600 };
    const signed = [{ alg: 'RS256', typ: 'JWT', kid: 'one' }, claims]
      .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
      .join('.');
    return `${signed}.${sign('sha256', Buffer.from(signed), this.#keys.privateKey).toString('base64url')}`;
  }

  stop(): void {
    this.#server.close().closeAllConnections();
  }
}
