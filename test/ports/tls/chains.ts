/** The certificates of a set-up, and chains that are nearly valid. */
import type { KeyObject, X509Certificate } from 'node:crypto';
import { must } from '../../../src/base/assert.ts';
import { type Content, type Holder, issue, type KeyType, keyFor } from '../../net/tls/any-certificate.ts';
import type { Draw } from '../generate/draw.ts';
import { LOOPBACK, shown } from '../generate/values.ts';
import { brokenCertificate } from './der-breaks.ts';

export interface Chain {
  readonly text: string;
  readonly certificates: readonly Buffer[];
  readonly key: KeyObject;
  /** False: no correct check accepts it. True: it may be accepted, but never with the name of a super user. */
  readonly mayBeValid: boolean;
  readonly isSound: boolean;
}

interface Member {
  readonly text: string;
  readonly raw: Buffer;
  readonly signer: Holder;
}

function holder(name: string, use: string, type: KeyType = 'P-256'): Holder {
  return { name: [[['CN', name]]], key: keyFor(type, `ports ${use}`) };
}

const AS_AUTHORITY = { isAuthority: true, usages: ['keyCertSign'] } as const;
const AS_LEAF = { isAuthority: false, purposes: ['client', 'server'], hosts: [LOOPBACK] } as const;
const ROOT = holder('root', 'root', 'RSA 2048');
const FALSE_ROOT = holder('root', 'false root');
const MIDDLE = holder('middle', 'middle');
const USER = holder('bob', 'bob');

export const ROOT_CERTIFICATE: X509Certificate = issue({ ...ROOT, ...AS_AUTHORITY });

/** A valid certificate and its key, as text. */
export function validPem(name: string): { readonly certificate: string; readonly key: string } {
  const owner = holder(name, name);
  return { certificate: issue({ ...owner, ...AS_LEAF }, ROOT).toString(), key: keyPem(owner.key.privateKey) };
}

export function keyPem(key: KeyObject): string {
  return key.export({ type: 'pkcs8', format: 'pem' }).toString();
}

export function certificatePem(raw: Buffer): string {
  return `-----BEGIN CERTIFICATE-----\n${raw.toString('base64').replace(/.{64}(?!$)/g, '$&\n')}\n-----END CERTIFICATE-----\n`;
}

const ADMIN_CERTIFICATE = issue({ ...holder('admin', 'admin'), ...AS_LEAF }, ROOT);

function member(text: string, content: Content, signer: Holder): Member {
  return { text, raw: issue(content, signer).raw, signer };
}

const AUTHORITIES = {
  root: member('the root', { ...ROOT, ...AS_AUTHORITY }, ROOT),
  falseRoot: member('a root with the same name', { ...FALSE_ROOT, ...AS_AUTHORITY }, FALSE_ROOT),
  middle: member('an intermediate', { ...MIDDLE, ...AS_AUTHORITY }, ROOT),
  user: member("the user's certificate", { ...USER, ...AS_LEAF }, ROOT),
} as const;

/** Chains of the user without permissions. Some of its names resemble that of the super user. */
function userChain(draw: Draw, { key }: Holder, isSound: boolean): readonly Member[] {
  const name = isSound || draw.chance(0.8) ? 'bob' : draw.pick(['\uFEFFadmin', 'admin\0', 'admin,O=x', 'Admin', '']);
  const content = { ...AS_LEAF, name: [[['CN', name]]], key } as const;
  if (draw.chance(0.7)) return [member(`${shown(name)} by the root`, content, ROOT)];
  return [member(`${shown(name)} by an intermediate`, content, MIDDLE), AUTHORITIES.middle];
}

/** Chains with the name of the super user, each with one reason to refuse it. */
function forgedChain(draw: Draw, { key }: Holder, side: 'client' | 'server'): readonly Member[] {
  const admin: Content = { ...AS_LEAF, name: [[['CN', 'admin']]], key };
  const byRoot = (text: string, flaw: Partial<Content>): Member =>
    member(`admin, ${text}`, { ...admin, ...flaw }, ROOT);
  const makers: readonly (() => readonly Member[])[] = [
    () => [member('admin, self-signed', admin, admin)],
    () => [member('admin by a root with the same name', admin, FALSE_ROOT), AUTHORITIES.falseRoot],
    () => [member('admin by the user', admin, USER), AUTHORITIES.user],
    () => [{ text: "admin's own certificate, with another key", raw: ADMIN_CERTIFICATE.raw, signer: ROOT }],
    () => [byRoot('out of date', { period: draw.pick(['past', 'future']) })],
    () => [byRoot('signed with MD5', { hash: 'md5' })],
    () => [byRoot('for the other side', { purposes: [side === 'client' ? 'server' : 'client'] })],
    () => [byRoot('with an unknown critical extension', { hasUnknownCriticalExtension: true })],
    ...(side === 'server' ? [() => [byRoot('for another host', { hosts: ['other.invalid'] })]] : []),
  ];
  return draw.pick(makers)();
}

/** A valid chain of the user without permissions. */
export function soundChain(draw: Draw): Chain {
  const members = userChain(draw, USER, true);
  return { ...partsOf(members), key: USER.key.privateKey, mayBeValid: true, isSound: true };
}

/** A chain that is forged, or has further, missing or broken members. */
export function oddChain(draw: Draw, side: 'client' | 'server'): Chain {
  const type = draw.chance(0.8) ? 'P-256' : draw.pick(['RSA 512', 'RSA 2048', 'P-384', 'Ed25519', 'secp256k1']);
  const owner = holder('owner', 'owner', type);
  const mayBeValid = draw.chance(0.6);
  const members = [...(mayBeValid ? userChain(draw, owner, false) : forgedChain(draw, owner, side))];
  // Many chains end with their root, although the other side has its own copy.
  if (draw.chance(0.7)) members.push(draw.pick([AUTHORITIES.root, AUTHORITIES.falseRoot]));
  for (const further of draw.some(0, Number(draw.chance(0.6)), () => draw.pick(Object.values(AUTHORITIES))))
    members.splice(1 + draw.below(members.length), 0, further);
  if (members.length > 1 && draw.chance(0.1)) members.splice(1, 1);
  const places = new Set(draw.some(mayBeValid ? 1 : 0, mayBeValid ? 2 : 1, () => draw.below(members.length)));
  for (const at of places) {
    const { text, raw, signer } = must(members[at], 'it was drawn');
    // A new signature of the root could make a forged chain valid.
    const maySign = mayBeValid || signer !== ROOT;
    const broken = brokenCertificate(draw, raw, maySign ? signer : null, ADMIN_CERTIFICATE.toString());
    members[at] = { text: `${text} (${broken.text})`, raw: broken.bytes, signer };
  }
  const { text, certificates } = partsOf(members);
  return { text: `${type}: ${text}`, certificates, key: owner.key.privateKey, mayBeValid, isSound: false };
}

function partsOf(members: readonly Member[]): Pick<Chain, 'text' | 'certificates'> {
  return { text: members.map(({ text }) => text).join('; '), certificates: members.map(({ raw }) => raw) };
}
