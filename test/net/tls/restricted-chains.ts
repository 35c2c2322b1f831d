/** Chains of a client below a trusted `ROOT`, all of which OpenSSL verifies. */
import { type Content, issue, keyFor } from './any-certificate.ts';
import { below, type Chain, ISSUER, NODE, nodeWith, ROOT, rootWith } from './test-chains.ts';
import {
  inhibitAnyPolicy,
  nameConstraint,
  netscapeType,
  policies,
  policyConstraints,
  policyMapping,
  qualifiedPolicy,
  revocationList,
} from './test-extensions.ts';

const LOWER: Content = { name: [[['CN', 'lower']]], key: keyFor('P-256', 'lower'), isAuthority: true };
const FORGER: Content = { ...ROOT, key: keyFor('RSA 1024', 'forger') };
const TEN_NET = [10, 0, 0, 0, 255, 0, 0, 0];

/** The extensions of the issuer and of the client, and those of an authority between them if there is one. */
function chain(ofIssuer: readonly Buffer[], own: readonly Buffer[], ofLower?: readonly Buffer[]): Chain {
  const issuer = issue({ ...ISSUER, extensions: ofIssuer }, ROOT);
  if (ofLower === undefined) return [...nodeWith({ extensions: own }, ISSUER), issuer];
  return [...nodeWith({ extensions: own }, LOWER), issue({ ...LOWER, extensions: ofLower }, ISSUER), issuer];
}

function named(commonName: string, constraint: Buffer, hosts: readonly string[] = []): Chain {
  return [
    ...nodeWith({ name: [[['CN', commonName]]], hosts }, ISSUER),
    issue({ ...ISSUER, extensions: [constraint] }, ROOT),
  ];
}

const REQUIRED = policyConstraints(0);
const NO_POLICY = 'lacks a certificate policy';
const UNSUPPORTED = 'has a critical extension that Java does not support';
const roots = (count: number): Chain => Array.from({ length: count }, () => issue(ROOT));

/** What a chain has, the chain, and a part of the verdict on it. */
export const RESTRICTED_CHAINS: readonly (readonly [string, Chain, string])[] = [
  ['the required policy', chain([REQUIRED, policies('a')], [policies('b', 'a')]), 'accepted'],
  ['no policy although one is required', chain([REQUIRED, policies('a')], []), NO_POLICY],
  ['another policy than the required one', chain([REQUIRED, policies('a')], [policies('b')]), NO_POLICY],
  ['another policy where none is required', chain([policies('a')], [policies('b')]), 'accepted'],
  ['a policy that is required after one certificate', chain([policyConstraints(1)], []), NO_POLICY],
  ['a policy that is required after two', chain([policyConstraints(2)], []), 'accepted'],
  ['any policy', chain([REQUIRED, policies('a')], [policies('any')]), 'accepted'],
  [
    'any policy where that is inhibited',
    chain([REQUIRED, policies('a'), inhibitAnyPolicy(0)], [policies('any')]),
    NO_POLICY,
  ],
  [
    'a mapped policy',
    chain([REQUIRED, policies('a')], [policies('b')], [policies('a'), policyMapping('a', 'b')]),
    'accepted',
  ],
  [
    'a mapped policy where that is inhibited',
    chain([policyConstraints(0, 0), policies('a')], [policies('b')], [policies('a'), policyMapping('a', 'b')]),
    NO_POLICY,
  ],
  ['a mapping to any policy', chain([policies('a'), policyMapping('a', 'any')], []), 'maps anyPolicy'],
  ['a policy with qualifiers', nodeWith({ extensions: [qualifiedPolicy(false)] }), 'accepted'],
  ['a critical policy with qualifiers', nodeWith({ extensions: [qualifiedPolicy(true)] }), 'with qualifiers'],
  [
    'an excluded common name',
    named('Admin', nameConstraint('excluded', 'admin')),
    'may not issue a certificate for Admin',
  ],
  [
    'a common name that only ends like an excluded one',
    named('sysadmin', nameConstraint('excluded', 'admin')),
    'accepted',
  ],
  [
    'an excluded common name beside a DNS name',
    named('admin', nameConstraint('excluded', 'admin'), ['other']),
    'accepted',
  ],
  ['an excluded address as its common name', named('10.1.2.3', nameConstraint('excluded', TEN_NET)), 'may not issue'],
  ['a permitted address as its common name', named('10.1.2.3', nameConstraint('permitted', TEN_NET)), 'accepted'],
  ['another address as its common name', named('11.1.2.3', nameConstraint('permitted', TEN_NET)), 'may not issue'],
  [
    'an authority with an excluded common name',
    chain([nameConstraint('excluded', 'lower')], [], []),
    'certificate for lower',
  ],
  ['a place of revocation lists', chain([revocationList(false)], [revocationList(false)]), 'accepted'],
  ['a critical place of revocation lists', chain([], [revocationList(true)]), `(CN=node) ${UNSUPPORTED}`],
  ['the same in its authority', chain([revocationList(true)], []), `(CN=issuer) ${UNSUPPORTED}`],
  ["Netscape's type", chain([], [netscapeType(false)]), 'accepted'],
  ["Netscape's type as a critical extension", chain([], [netscapeType(true)]), UNSUPPORTED],
  [
    'an authority signed with MD5 behind a forged copy',
    [
      issue(NODE, ISSUER),
      issue({ ...ISSUER, period: 'past' }, FORGER),
      ...rootWith({}),
      issue({ ...ISSUER, hash: 'md5' }, ROOT),
    ],
    'not a valid CA',
  ],
  [
    'an expired copy of its authority at the end',
    [...below(), ...rootWith({}), issue({ ...ISSUER, hash: 'md5', period: 'past' }, ROOT)],
    'accepted',
  ],
  ['ten certificates', [...nodeWith({}), ...roots(9)], 'accepted'],
  ['eleven certificates', [...nodeWith({}), ...roots(10)], 'more than 10 certificates'],
];
