/**
 * The rules about certificates. They make real handshakes in memory, in which the node's old setup stands for the other
 * nodes and for the clients.
 */
import { isDeepStrictEqual } from 'node:util';
import { hostProblem } from '../../../../net/tls/host-check.ts';
import { certificatesOf } from '../../../../net/tls/read-certificates.ts';
import type { TlsContext } from '../../../../net/tls/tls-context.ts';
import { type FailedTrial, tryHandshake } from '../../../../net/tls/try-handshake.ts';
import { hideSecrets } from '../../description/hide-secrets.ts';
import { keptListeners, type ListenerSetup, type NodeSetup, type Objection, risky, type Stores } from './node-setup.ts';

const KEYSTORE = 'ssl.keystore.location';
const TRUSTSTORE = 'ssl.truststore.location';
const BOTH_AUTHORITIES = 'All must trust the old and the new CA first: see docs/security.md#replace-the-authority';

export async function certificateObjections(old: NodeSetup, next: NodeSetup): Promise<readonly Objection[]> {
  const kept = keptListeners(old, next).filter(([before, after]) => before.protocol === after.protocol);
  return (await Promise.all(kept.map(([before, after]) => objectionsAt(before, after)))).flat();
}

async function objectionsAt(before: ListenerSetup, after: ListenerSetup): Promise<readonly Objection[]> {
  const [{ name, tls }, old] = [after, before.tls];
  if (old === null) return [];
  if (tls === null || (tls.own === '' && old.own !== '')) {
    const why = hideSecrets(after.tlsProblem ?? `${name} would have no certificate`);
    return [risky('ssl', why, 'Correct the store or its location')];
  }
  return [...hostObjections(before, old, after, tls), ...(await handshakeObjections(old, tls, after))];
}

function* hostObjections(before: ListenerSetup, old: Stores, after: ListenerSetup, tls: Stores): Iterable<Objection> {
  const [oldHost, host] = [before.advertised?.host ?? '', after.advertised?.host];
  if (!host || !namesHost(old, oldHost) || namesHost(tls, host)) return;
  const what = `the certificate of ${after.name} does not name ${host}`;
  yield risky(
    host === oldHost ? KEYSTORE : 'advertised.listeners',
    what,
    'Correct the host, or issue a certificate for it',
  );
}

function namesHost({ own, context = {} }: Stores, host: string): boolean {
  const [first] = certificatesOf(own);
  return first !== undefined && hostProblem(host, first.raw, context) === null;
}

async function handshakeObjections(
  before: Stores,
  after: Stores,
  { name, serves, needsCertificate }: ListenerSetup,
): Promise<readonly Objection[]> {
  const [old, next] = [before.context, after.context];
  if (old === undefined || next === undefined) {
    const isSame = after.own.startsWith(before.own) && (before.trusted === after.trusted || !before.files.caFile);
    const what = `the running release cannot try the new certificates of ${name}`;
    return isSame ? [] : [risky(KEYSTORE, what, 'Change them after the upgrade')];
  }
  if (isDeepStrictEqual(old, next)) return [];
  // A trust store may be only for the certificates of others. So a trial counts only if the old setup passes it.
  const tryNew = async (client: TlsContext, server: TlsContext, mutual: boolean): Promise<FailedTrial | null> =>
    (await tryHandshake({ client: old, server: old, mutual, host: null })) === null
      ? tryHandshake({ client, server, mutual, host: null })
      : null;
  const ofOthers = await tryNew(old, next, false);
  if (ofOthers?.atFault === null) {
    const what = `${serves} may not connect to ${name}, because ${ofOthers.problem}`;
    return [risky('ssl.cipher.suites', what, 'Keep a protocol and a cipher suite that they use')];
  }
  if (ofOthers !== null) {
    const what = `${serves} may not trust the new certificate of ${name}, because ${ofOthers.problem}`;
    return [risky(KEYSTORE, what, BOTH_AUTHORITIES)];
  }
  if (serves === 'clients' && !needsCertificate) return [];
  const ofNode = (await tryNew(next, old, false)) ?? (await tryNew(next, next, false));
  if (ofNode !== null) {
    const what = `${name} would not trust the certificates of ${serves}, because ${ofNode.problem}`;
    return [risky(TRUSTSTORE, what, BOTH_AUTHORITIES)];
  }
  const asClient = serves !== 'clients' && needsCertificate ? await tryNew(next, old, true) : null;
  if (asClient === null) return [];
  return [
    risky(
      KEYSTORE,
      `${serves} would reject this node at ${name}, because ${asClient.problem}`,
      'Issue another certificate',
    ),
  ];
}
