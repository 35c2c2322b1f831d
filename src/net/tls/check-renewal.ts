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

const OR_RESTART = 'If the change is intended, restart the node';

/** Rejects with INVALID_ARGUMENT if connections that work with `old` could fail with `next`. */
export async function checkRenewal({ files, old, next }: Renewal, nowMs: number): Promise<void> {
  const [own, trust] = [
    fileName(files.certificateFile ?? ''),
    fileName(files.caFile ?? files.java?.defaultTrustStore ?? ''),
  ];
  if (isCutOff(next.cert ?? '')) throw usageError(`${own} is incomplete: copy it again`);
  if (isCutOff(trustedIn(next))) throw usageError(`${trust} is incomplete: copy it again`);
  const [[before], [after]] = [certificatesOf(old.cert ?? ''), certificatesOf(next.cert ?? '')];
  if (before === undefined || after === undefined) return;
  if (before.subject !== after.subject) {
    const names = `${nameLine(after.subject)} in place of ${nameLine(before.subject)}`;
    const what = `the certificate in ${own} has another name, and so other rights: ${names}`;
    throw usageError(`${what}. \`quorate certs renew\` keeps the name. ${OR_RESTART}`);
  }
  const handshake = (client: TlsContext, server: TlsContext, mutual: boolean) =>
    tryHandshake({ client, server, mutual, host: null });
  // Nothing works with the old files any more.
  if (endOf(before) < nowMs && !isTrustedItself(old, before.raw)) return;
  const lost = hostsIn(before).filter((host) => !hostsIn(after).includes(host));
  if (lost.length > 0)
    throw usageError(`the certificate in ${own} lacks a host name of the old one: ${lost.join(', ')}. ${OR_RESTART}`);
  // A trust store may be only for the certificates of others.
  if ((await handshake(old, old, false)) !== null) return;
  const failed = await handshake(next, next, files.purposes?.includes('client') ?? false);
  if (failed !== null) {
    const what = `${trust} does not accept the new certificate in ${own}, because ${failed.problem}`;
    throw usageError(`${what}. If it has a new authority, first add that on all nodes`);
  }
  // The old files stand for the nodes that have not loaded their new ones.
  const failedWithOld = await handshake(next, old, false);
  if (failedWithOld !== null) {
    const what = `${trust} does not accept the old certificate, which other nodes may still use, because ${failedWithOld.problem}`;
    throw usageError(`${what}. Keep the old authority until all nodes have loaded their new certificates`);
  }
}

/** TLS ignores a last PEM block that has no end. */
function isCutOff(pem: string): boolean {
  return pem.lastIndexOf('-----BEGIN ') > pem.lastIndexOf('-----END ');
}
