/** Draws the certificates and settings of two nodes. One of them connects to the other. */
import type { KeyObject, X509Certificate } from 'node:crypto';
import { type Content, issue, KEY_TYPES, type KeyType, keyFor, type Name } from '../../net/tls/any-certificate.ts';
import {
  inhibitAnyPolicy,
  nameConstraint,
  netscapeType,
  policies,
  policyConstraints,
  policyMapping,
  qualifiedPolicy,
  revocationList,
} from '../../net/tls/test-extensions.ts';
import { Quirks, type Side } from './quirks.ts';

export interface KeyEntry {
  readonly alias: string;
  readonly key: KeyObject;
  readonly chain: readonly X509Certificate[];
}

export interface NodeSetup {
  readonly host: string;
  readonly keys: readonly KeyEntry[];
  readonly keyStoreType: 'JKS' | 'PKCS12' | 'PEM' | 'text';
  readonly trusted: readonly X509Certificate[];
  /** `java`: the file names none, and a property of Java does. */
  readonly trustStoreType: 'JKS' | 'PKCS12' | 'PEM' | 'text' | 'one line' | 'java';
  readonly settings: readonly string[];
}

export interface Setup {
  readonly seed: number;
  readonly quirks: readonly string[];
  readonly nodes: Readonly<Record<Side, NodeSetup>>;
}

const KEYS = Object.keys(KEY_TYPES) as KeyType[];
const BAD_PERIODS = ['past', 'past', 'future'] as const;
const HASHES = ['sha1', 'sha1', 'md5', 'sha384'] as const;

/** Each is a host, and the names in its certificate. `#` stands for the node's id. */
const HOSTS: readonly (readonly [string, ...string[]])[] = [
  ['kafka-#.example.com'],
  ['kafka-#'],
  ['10.0.0.#'],
  ['10.0.0.#', '10.0.0.#'],
  ['10.0.0.#', '10.0.0.9'],
  ['::1', '::1'],
  ['kafka-#.example.com', '10.0.0.#'],
  ['kafka-#.example.com', 'other.example.com'],
  ['kafka-#.example.com', '*.example.com'],
  ['kafka-#.headless', '*.headless'],
  ['kafka-#.zone.example.com', '*.example.com'],
  ['kafka-#.zone.example.com', '*.*.example.com'],
  ['kafka-#.zone.example.com', 'kafka-#.*.example.com'],
  ['kafka-#.example.com', 'k*a-*.example.com'],
  ['kafka-#.example.com', 'broker-*.example.com'],
  ['kafka-#', '*'],
  ['kafka-#', 'kafka-*'],
  ['example.com', '*.example.com'],
  ['KAFKA-#.Example.com', 'kafka-#.example.COM'],
  ['kafka-#.example.com.', 'kafka-#.example.com'],
  ['kafka-#.example.com', 'kafka-#.example.com.'],
  ['kafka-#.example.com.', 'kafka-#.example.com.'],
  ['kafka_#.example.com', 'kafka_#.example.com'],
  ['kafka_#.example.com', '*.example.com'],
  ['kafka-#.example.com', 'kafka_#', 'kafka-#.example.com'],
  ['xn--bcher-kva.example.com', 'xn--bcher-kva.example.com'],
];

const SUITES = [
  'TLS_AES_256_GCM_SHA384',
  'TLS_CHACHA20_POLY1305_SHA256,TLS_AES_128_GCM_SHA256',
  'TLS_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384',
  'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256',
  'TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256,TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384',
  'TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA,TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA,SSL_RSA_WITH_3DES_EDE_CBC_SHA',
  'TLS_DHE_RSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA',
];

export function drawSetup(seed: number): Setup {
  const quirks = new Quirks(seed);
  const authorities = drawAuthorities(quirks);
  const own = { client: drawOwn(quirks, 'client', authorities), server: drawOwn(quirks, 'server', authorities) };
  const nodeOf = (side: Side): NodeSetup => ({
    ...own[side],
    keyStoreType: quirks.choose('key store', 1, ['JKS', 'PKCS12', 'PEM', 'text']) ?? 'JKS',
    trusted: drawTrusted(quirks, side, authorities, [own.client.certificate, own.server.certificate]),
    trustStoreType: quirks.choose('trust store', 1, ['JKS', 'PKCS12', 'PEM', 'text', 'one line', 'java']) ?? 'JKS',
    settings: drawSettings(quirks, side),
  });
  const nodes = { client: nodeOf('client'), server: nodeOf('server') };
  return { seed, nodes, quirks: quirks.drawn };
}

interface Authority extends Content {
  readonly certificate: X509Certificate;
}

/** The one that signs the nodes' certificates is first, and the root last. Empty: the nodes sign their own. */
function drawAuthorities(quirks: Quirks): readonly Authority[] {
  const roles = quirks.choose('authorities', 1, [
    [],
    ['root'],
    ['root'],
    ['root'],
    ['root', 'issuer'],
    ['root', 'issuer'],
  ]);
  const authorities: Authority[] = [];
  for (const role of roles ?? []) {
    const permittedDomain = quirks.choose(`constraint of the ${role}`, 8, ['example.com', 'example.org']);
    const content: Content = {
      name: [[['O', 'Example']], [['CN', role]]],
      key: keyFor(quirks.choose(`key of the ${role}`, 4, KEYS) ?? 'RSA 2048', role),
      period: quirks.choose(`dates of the ${role}`, role === 'root' ? 4 : 8, BAD_PERIODS) ?? 'current',
      hash: quirks.choose(`signature of the ${role}`, 8, HASHES) ?? 'sha256',
      isFirstVersion: quirks.has(`first version of the ${role}`, 16),
      isAuthority: quirks.has(`no basic constraints in the ${role}`, 25) ? undefined : true,
      pathLength: quirks.choose(`path length of the ${role}`, 10, [0]),
      usages: quirks.choose(`usages of the ${role}`, 6, [['keyCertSign'], ['keyCertSign'], ['digitalSignature']]),
      purposes: quirks.choose(`purposes of the ${role}`, 14, [['server'], ['client', 'server'], ['any']]),
      permittedDomain,
      hasKeyIds: !quirks.has(`no key ids in the ${role}`, 6),
      hasUnknownCriticalExtension: quirks.has(`unknown extension in the ${role}`, 40),
      extensions: drawExtensions(quirks, role, permittedDomain === undefined),
    };
    authorities.unshift({ ...content, certificate: issue(content, authorities[0]) });
  }
  return authorities;
}

function drawOwn(
  quirks: Quirks,
  side: Side,
  authorities: readonly Authority[],
): Pick<NodeSetup, 'host' | 'keys'> & { readonly certificate: X509Certificate } {
  const usual = ['kafka-#.example.com', 'kafka-#.example.com'];
  const id = side === 'client' ? '1' : '2';
  const [host = '', ...hosts] = (quirks.choose('names', 2, HOSTS, side) ?? usual).map((name) => name.replace('#', id));
  const [issuer] = authorities;
  const content: Content = {
    name: drawSubject(quirks, side, host, issuer),
    key: keyFor(quirks.choose('key', 3, KEYS, side) ?? 'RSA 2048', side),
    period: quirks.choose('dates', 14, BAD_PERIODS, side) ?? 'current',
    hash: quirks.choose('signature', 8, HASHES, side) ?? 'sha256',
    isFirstVersion: quirks.has('first version', 14, side),
    isAuthority: quirks.choose('basic constraints', 3, [false, false, true], side),
    usages: quirks.choose('usages', 6, LEAF_USAGES, side),
    purposes: quirks.choose(
      'purposes',
      6,
      [['server', 'client'], ['server', 'client'], ['server'], ['client'], ['any']],
      side,
    ),
    hosts,
    hasKeyIds: !quirks.has('no key ids', 4, side),
    hasUnknownCriticalExtension: quirks.has('unknown extension', 40, side),
    extensions: drawExtensions(quirks, 'node', false, side),
  };
  const certificate = issue(content, issuer);
  const chain = [certificate, ...drawChain(quirks, side, authorities)];
  const keys = [{ alias: `kafka-${id}`, key: content.key.privateKey, chain }];
  const second = quirks.choose('second key', 10, ['RSA 2048', 'P-256'], side);
  if (second === undefined) return { host, certificate, keys };
  const other = { ...content, name: [[['CN', 'second']]], key: keyFor(second, 'second') } as const;
  const isSelfSigned = quirks.has('second key signs itself', 2);
  const otherChain = isSelfSigned ? [issue(other)] : [issue(other, issuer), ...chain.slice(1)];
  const alias = quirks.choose('alias', 1, ['a', 'localhost', 'mykey', 'Server']) ?? '';
  return { host, certificate, keys: [...keys, { alias, key: other.key.privateKey, chain: otherChain }] };
}

/** Of each group, a certificate has at most one. */
const EXTENSIONS: Readonly<Record<string, Readonly<Record<string, Buffer>>>> = {
  policies: {
    a: policies('a'),
    b: policies('b'),
    any: policies('any'),
    'critical with qualifiers': qualifiedPolicy(true),
  },
  'policy constraints': { now: policyConstraints(0), later: policyConstraints(2) },
  'policy rule': { mapping: policyMapping('a', 'b'), 'not any': inhibitAnyPolicy(0) },
  'rare extension': {
    'revocation list': revocationList(false),
    'critical revocation list': revocationList(true),
    "Netscape's type": netscapeType(false),
  },
};
const EXCLUDED = {
  name: nameConstraint('excluded', 'kafka-1'),
  addresses: nameConstraint('excluded', [10, 0, 0, 0, 255, 0, 0, 0]),
};

function drawExtensions(quirks: Quirks, role: string, mayExclude: boolean, side?: Side): readonly Buffer[] {
  return Object.entries({ ...EXTENSIONS, ...(mayExclude && { exclusion: EXCLUDED }) }).flatMap(
    ([group, values]: [string, Readonly<Record<string, Buffer>>]) =>
      values[quirks.choose(`${group} of the ${role}`, 14, Object.keys(values), side) ?? ''] ?? [],
  );
}

const LEAF_USAGES: readonly NonNullable<Content['usages']>[] = [
  ['digitalSignature', 'keyEncipherment'],
  ['digitalSignature', 'keyEncipherment'],
  ['digitalSignature'],
  ['keyEncipherment'],
  ['keyAgreement'],
];

function drawSubject(quirks: Quirks, side: Side, host: string, issuer: Authority | undefined): Name {
  const own = ['CN', host] as const;
  const names: Readonly<Record<string, Name>> = {
    long: [[['C', 'DE']], [['O', 'Example']], [['OU', 'a']], [['OU', 'b']], [own]],
    'with odd characters': [[['O', ' Müller, Söhne + "Co" <#1>; a=b\\ ']], [own]],
    'with several values': [[['O', 'Example'], ['OU', 'Data'], own]],
    'with an address': [[['DC', 'com']], [['email', 'ops@example.com']], [own]],
    'with the host last': [[['CN', 'users']], [own]],
    'with the host first': [[own], [['CN', 'users']]],
    'with a wildcard': [[['CN', '*.example.com']]],
    'without a dot': [[['CN', `node-${side}`]]],
    'without a common name': [[['O', 'Example']]],
    'of the authority': issuer?.name ?? [[own]],
  };
  return names[quirks.choose('subject', 3, Object.keys(names), side) ?? ''] ?? [[own]];
}

/** What follows the node's own certificate in its key store. */
function drawChain(quirks: Quirks, side: Side, authorities: readonly Authority[]): readonly X509Certificate[] {
  const all = authorities.map(({ certificate }) => certificate);
  const [[first, second], root] = [authorities, authorities.at(-1)];
  if (first === undefined || root === undefined) return [];
  const chains: Readonly<Record<string, () => readonly X509Certificate[]>> = {
    'without the root': () => all.slice(0, -1),
    'without authorities': () => [],
    reversed: () => all.toReversed(),
    'with another root at the end': () => [...all, issue(otherRoot())],
    'with another root first': () => [issue(otherRoot()), ...all],
    'with a cross-signed root': () => [...all.slice(0, -1), issue(root, otherRoot())],
    'with an expired cross-signed root': () => [...all.slice(0, -1), issue({ ...root, period: 'past' }, otherRoot())],
    'with an expired copy': () => [issue({ ...first, period: 'past' }, second), ...all.slice(1)],
    'with an expired copy too': () => [issue({ ...first, period: 'past' }, second), ...all],
    'with a forged copy before one with MD5': () => [
      issue({ ...first, period: 'past' }, namesakeOf(root)),
      root.certificate,
      issue({ ...first, hash: 'md5' }, second),
    ],
    'with a namesake': () => [issue(namesakeOf(first), second), ...all.slice(1)],
  };
  return chains[quirks.choose('chain', 2, Object.keys(chains), side) ?? '']?.() ?? all;
}

function drawTrusted(
  quirks: Quirks,
  side: Side,
  authorities: readonly Authority[],
  ofNodes: readonly X509Certificate[],
): readonly X509Certificate[] {
  const all = authorities.map(({ certificate }) => certificate);
  const [[first, second], root] = [authorities, authorities.at(-1)];
  if (first === undefined || root === undefined)
    return quirks.has('trusts one node', 12, side) ? ofNodes.slice(1) : ofNodes;
  const stores: Readonly<Record<string, () => readonly X509Certificate[]>> = {
    'all authorities': () => all,
    'the issuer': () => all.slice(0, 1),
    'the nodes': () => ofNodes,
    'the nodes too': () => [...ofNodes, root.certificate],
    'another root': () => [issue(otherRoot())],
    'another root too': () => [issue(otherRoot()), root.certificate],
    'a renewed root': () => [issue({ ...root, period: 'longer' })],
    'an expired copy too': () => [issue({ ...root, period: 'past' }), root.certificate],
    'a renewed issuer too': () => [root.certificate, issue({ ...first, period: 'longer' }, second)],
    'a cross-signed root': () => [issue(root, otherRoot())],
    'a namesake': () => [issue(namesakeOf(root))],
    'a newer namesake too': () => [issue({ ...namesakeOf(root), period: 'longer' }), root.certificate],
    'an older namesake too': () => [root.certificate, issue({ ...namesakeOf(root), period: 'past' })],
  };
  return stores[quirks.choose('trusts', 2, Object.keys(stores), side) ?? '']?.() ?? [root.certificate];
}

function otherRoot(): Content {
  return { name: [[['CN', 'other root']]], key: keyFor('RSA 2048', 'other root'), isAuthority: true };
}

/** An authority with the same name, but another key. */
function namesakeOf(authority: Content): Content {
  return { ...authority, key: keyFor('RSA 2048', 'namesake') };
}

function drawSettings(quirks: Quirks, side: Side): readonly string[] {
  const settings = {
    'ssl.client.auth': quirks.choose('client auth', 3, ['none', 'requested']) ?? 'required',
    'ssl.endpoint.identification.algorithm': quirks.choose('host check', 4, ['', '', 'HTTPS'], side),
    'ssl.enabled.protocols': quirks.choose('protocols', 4, ['TLSv1.2', 'TLSv1.3', 'TLSv1.2,TLSv1.1,TLSv1'], side),
    'ssl.protocol': quirks.choose('protocol', 10, ['TLS', 'TLSv1.2'], side),
    'ssl.cipher.suites': quirks.choose('suites', 5, SUITES, side),
  };
  const prefix = quirks.has('keys of the listener', 2) ? 'listener.name.controller.' : '';
  return Object.entries(settings).flatMap(([key, value]) => (value === undefined ? [] : `${prefix}${key}=${value}`));
}
