/** Decides whether new certificates may replace those of a running node. Each set is usable by itself. */
import { usageError } from '../../base/common-errors.ts';
import { fileName } from '../../base/file-reference.ts';
import { hostsIn } from './alt-names.ts';
import { endOf } from './chains.ts';
import { certificatesOf } from './read-certificates.ts';
import { nameLine } from './subject.ts';
import { isTrustedItself, type TlsContext, trustedIn } from './tls-context.ts';
import type { TlsFiles } from './tls-files.ts';
import { tryHandshake } from './try-handshake.ts';

export interface Renewal {
  readonly files: TlsFiles;
  readonly old: TlsContext;
  readonly next: TlsContext;
}

/**
 * Throws INVALID_ARGUMENT if the new files are incomplete, or give the node another name or fewer host names. `todo`:
 * a sentence that says how to make such a change.
 */
export function checkIdentity({ files, old, next }: Renewal, nowMs: number, todo: string): void {
  const [own, trust] = namesOf(files);
  if (isCutOff(next.cert ?? '')) throw usageError(`${own} is incomplete: copy it again`);
  if (isCutOff(trustedIn(next))) throw usageError(`${trust} is incomplete: copy it again`);
  const [[before], [after]] = [certificatesOf(old.cert ?? ''), certificatesOf(next.cert ?? '')];
  if (before === undefined || after === undefined) return;
  if (before.subject !== after.subject) {
    const names = `${nameLine(after.subject)} in place of ${nameLine(before.subject)}`;
    const what = `the certificate in ${own} has another name, and so other permissions: ${names}`;
    throw usageError(`${what}. \`quorate certs renew\` keeps the name. ${todo}`);
  }
  const lost = hostsIn(before).filter((host) => !hostsIn(after).includes(host));
  if (lost.length > 0 && hasValidCertificate(old, nowMs))
    throw usageError(`the certificate in ${own} lacks a host name of the old one: ${lost.join(', ')}. ${todo}`);
}

/** Rejects with INVALID_ARGUMENT if connections that work with `old` could fail with `next`. */
export async function checkRenewal(renewal: Renewal, nowMs: number): Promise<void> {
  checkIdentity(renewal, nowMs, 'If the change is intended, restart the node');
  const { files, old, next } = renewal;
  if (next.cert === undefined || !hasValidCertificate(old, nowMs)) return;
  const [own, trust] = namesOf(files);
  const handshake = (client: TlsContext, server: TlsContext, mutual: boolean) =>
    tryHandshake({ client, server, mutual, host: null });
  // A trust store may be only for the certificates of others.
  if ((await handshake(old, old, false)) !== null) return;
  const failed = await handshake(next, next, files.purposes?.includes('client') ?? false);
  if (failed !== null) {
    const what = `${trust} does not accept the new certificate in ${own}, because ${failed.problem}`;
    throw usageError(`${what}. If it has a new CA, first add that to the trust stores of all nodes`);
  }
  // The old files stand for the nodes that have not loaded their new ones.
  const failedWithOld = await handshake(next, old, false);
  if (failedWithOld !== null) {
    const what = `${trust} does not accept the old certificate, which other nodes may still use, because ${failedWithOld.problem}`;
    throw usageError(`${what}. Keep the old CA until all nodes have loaded their new certificates`);
  }
}

function namesOf({ certificateFile, caFile, java }: TlsFiles): readonly [own: string, trust: string] {
  return [fileName(certificateFile ?? ''), fileName(caFile ?? java?.defaultTrustStore ?? '')];
}

/** Without one, nothing works with these files any more. */
function hasValidCertificate(context: TlsContext, nowMs: number): boolean {
  const [own] = certificatesOf(context.cert ?? '');
  return own !== undefined && (endOf(own) >= nowMs || isTrustedItself(context, own.raw));
}

/** TLS ignores a last PEM block that has no end. */
function isCutOff(pem: string): boolean {
  return pem.lastIndexOf('-----BEGIN ') > pem.lastIndexOf('-----END ');
}
