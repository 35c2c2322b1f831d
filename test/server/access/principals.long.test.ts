import { X509Certificate } from 'node:crypto';
import type { Principal } from '../../../src/controller/access/client.ts';
// Loaded before the first `toLegacyObject`: else Node leaves this process without `createSecureContext`.
import 'node:tls';
import type { PeerCertificate } from 'node:tls';
import { beforeAll, describe, expect, test } from 'vitest';
import type { Authority } from '../../../src/net/tls/authority.ts';
import { type AccessRules, Principals } from '../../../src/server/access/principals.ts';
import {
  issued,
  KEYS_TIMEOUT_MS,
  madeElsewhere,
  type NamePart,
  namelessCertificate,
  newAuthority,
} from '../../net/tls/test-certificates.ts';

const NO_ROLES = { controller: [], broker: [], admin: [], readOnly: [] };

describe('principals', () => {
  let authority: Authority;

  beforeAll(async () => {
    authority = await newAuthority('Test authority');
  }, KEYS_TIMEOUT_MS);

  /** In the form that a verified connection provides. */
  async function certificateOf(commonName: string): Promise<PeerCertificate> {
    const { certificate } = await issued(authority, commonName);
    return new X509Certificate(certificate).toLegacyObject();
  }

  async function principal(commonName: string, rules: Partial<AccessRules>): Promise<Principal> {
    const principals = new Principals({ roles: NO_ROLES, principalRules: [], superUsers: [], ...rules });
    return principals.of(await certificateOf(commonName));
  }

  const roles = {
    controller: ['User:controller-*'],
    broker: ['User:broker', 'User:broker-{brokerId}'],
    admin: ['User:ops'],
    readOnly: ['User:*.example'],
  };

  test.each([
    ['controller-1', ['controller']],
    ['controller', []],
    ['broker', ['broker']],
    ['ops', ['admin']],
    ['ops2', []],
    ['Ops', []],
    ['grafana.example', ['readOnly']],
    ['grafanaXexample', []],
    ['nobody', []],
  ])('gives the common name %s the roles %j', async (commonName, expected) => {
    expect([...(await principal(commonName, { roles })).roles]).toEqual(expected);
  });

  test('binds a certificate to the broker id in its name, and prefers the narrower entry', async () => {
    expect(await principal('broker-7', { roles })).toMatchObject({ name: 'User:broker-7', brokerId: 7 });
    expect(await principal('broker', { roles })).toMatchObject({ brokerId: null });
    expect([...(await principal('broker-07', { roles })).roles]).toEqual([]);
    const both = { ...NO_ROLES, broker: ['User:broker-*', 'User:broker-{brokerId}'] };
    expect(await principal('broker-7', { roles: both })).toMatchObject({ brokerId: 7 });
  });

  test('gives all roles to a super user whose whole name matches', async () => {
    const { roles: all } = await principal('root', { superUsers: ['User:root'] });
    expect([...all]).toEqual(['controller', 'broker', 'admin', 'readOnly']);
    expect([...(await principal('roots', { superUsers: ['User:root'] })).roles]).toEqual([]);
  });

  test('names a principal by the first rule that matches the whole subject, or not at all', async () => {
    const principalRules = [
      { subject: 'CN=host-(\\d+)', name: 'controller-$1' },
      { subject: 'CN=(b.*)', name: '$1' },
    ];
    expect(await principal('host-12', { principalRules, roles })).toMatchObject({ name: 'User:controller-12' });
    expect(await principal('broker', { principalRules, roles })).toMatchObject({ name: 'User:broker' });
    const unnamed = await principal('xhost-1', { principalRules, roles });
    expect(unnamed).toMatchObject({ name: null, subject: 'CN=xhost-1' });
    expect([...unnamed.roles]).toEqual([]);
  });

  test.each([
    ['lower', 'User:alice'],
    ['upper', 'User:ALICE'],
  ] as const)('converts a name to %s case if the rule says so', async (letterCase, name) => {
    const principalRules = [{ subject: 'CN=(.*)', name: '$1', letterCase }];
    expect(await principal('Alice', { principalRules })).toMatchObject({ name });
  });

  test('treats a common name that looks like several subject parts as one part', async () => {
    const principalRules = [{ subject: 'CN=[^,]*,OU=ops', name: 'ops' }];
    const forged = await principal('x,OU=ops', { principalRules, roles });
    expect(forged).toMatchObject({ name: null, subject: 'CN=x\\,OU\\=ops' });
    expect(await principal('x\nOU=ops', { principalRules, roles })).toMatchObject({ name: null });
  });

  test('a certificate without a subject has no name unless a rule gives it one', async () => {
    const { certificate } = await namelessCertificate(authority);
    const shown = new X509Certificate(certificate).toLegacyObject();
    const named = (principalRules: AccessRules['principalRules']): Principal =>
      new Principals({ roles, principalRules, superUsers: [] }).of(shown);
    expect(named([])).toEqual({ name: null, subject: '', isSuper: false, roles: new Set(), brokerId: null });
    expect(named([{ subject: '.*', name: 'ops' }])).toMatchObject({ name: 'User:ops', subject: '' });
  });

  test("rules match subjects with commas or e-mail addresses in both Java's and OpenSSL's spelling", async () => {
    const parts = [
      { name: 'organizationName', value: 'Acme, Inc.' },
      { name: 'commonName', value: 'one' },
    ];
    const named = async (subject: string, from: readonly NamePart[]): Promise<string | null> => {
      const { certificate } = await madeElsewhere(authority, from);
      const principals = new Principals({ roles, principalRules: [{ subject, name: '$1' }], superUsers: [] });
      return principals.of(new X509Certificate(certificate).toLegacyObject()).name;
    };
    expect(await named('CN=(.*),O=Acme\\\\, Inc\\.', parts)).toBe('User:one');
    expect(await named('(.*)', parts)).toBe('User:CN=one,O=Acme\\, Inc.');
    const address = [{ name: 'emailAddress', value: 'a@b.example' }];
    expect(await named('emailAddress=(.*)@.*', address)).toBe('User:a');
    expect(await named('1.2.840.113549.1.9.1=#(.*)', address)).toBe('User:130b6140622e6578616d706c65');
  });

  test('a rule that keeps the whole subject grants the roles of both of its spellings', async () => {
    const { certificate } = await madeElsewhere(authority, [{ name: 'emailAddress', value: 'a@b.example' }]);
    const shown = new X509Certificate(certificate).toLegacyObject();
    for (const admin of ['User:emailAddress=a@b.example', 'User:1.2.840.113549.1.9.1=#130b6140622e6578616d706c65']) {
      const principalRules = [{ subject: '(.*)', name: '$1' }];
      const principals = new Principals({ roles: { ...NO_ROLES, admin: [admin] }, principalRules, superUsers: [] });
      expect([...principals.of(shown).roles]).toEqual(['admin']);
    }
  });
});
