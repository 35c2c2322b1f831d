/** Replaces certificates by new ones with the same names and hosts, and with new keys. */
import type { X509Certificate } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { usageError } from '../../../base/common-errors.ts';
import { messageOf } from '../../../base/error.ts';
import type { Host } from '../../../base/host.ts';
import { readUserFile } from '../../../base/io/user-file.ts';
import { checkWritable } from '../../../directories/format-node.ts';
import { hostsIn } from '../../../net/tls/alt-names.ts';
import type { CertificateAndKey } from '../../../net/tls/authority.ts';
import { isSignedBy } from '../../../net/tls/chains.ts';
import { firstCertificateOf } from '../../../net/tls/read-certificates.ts';
import { replacePairs } from './certificate-files.ts';
import { type CertificateOptions, openAuthority, type PlannedCertificate, validityOf } from './create-certificates.ts';

export interface RenewedCertificate extends PlannedCertificate {
  readonly commonName: string;
}

/** `names`: of the files, with or without `.crt`; empty: all in `dir`. Writes nothing unless all can be renewed. */
export async function renewCertificates(
  io: Pick<Host, 'wallMs'>,
  dir: string,
  names: readonly string[],
  options: CertificateOptions,
): Promise<{ readonly renewed: readonly RenewedCertificate[]; readonly validTo: Date }> {
  const authority = await openAuthority(io, dir, options);
  const issuer = firstCertificateOf(authority.own.certificate);
  const renewed = chosenNames(dir, names).map((name) => readRenewable(dir, name, issuer));
  const validity = validityOf(authority, dir, io.wallMs(), options.days);
  checkWritable(dir, 'write to');
  if (options.dryRun !== true) {
    const pairs: [string, CertificateAndKey][] = [];
    for (const { name, ...request } of renewed) pairs.push([name, await authority.issue({ ...request, ...validity })]);
    replacePairs(dir, pairs);
  }
  return { renewed, validTo: validity.validTo };
}

function chosenNames(dir: string, names: readonly string[]): readonly string[] {
  const files = readdirSync(dir).filter((file) => file.endsWith('.crt') && file !== 'ca.crt');
  const all = files.map((file) => basename(file, '.crt')).sort();
  if (all.length === 0) throw usageError(`${dir} has no certificate to renew: create one with quorate certs issue`);
  const wanted = [...new Set(names.map((name) => name.replace(/\.crt$/, '')))];
  if (wanted.includes('ca'))
    throw usageError('a certificate authority is not renewed, but replaced: see docs/security.md');
  const unknown = wanted.find((name) => !all.includes(name));
  if (unknown !== undefined) throw usageError(`${dir} has no certificate '${unknown}'; allowed: ${all.join(', ')}`);
  return wanted.length === 0 ? all : wanted;
}

function readRenewable(dir: string, name: string, issuer: X509Certificate): RenewedCertificate {
  const file = join(dir, `${name}.crt`);
  let certificate: X509Certificate;
  try {
    certificate = firstCertificateOf(readUserFile(file, 'store').toString());
  } catch (thrown) {
    throw usageError(`cannot read ${file} (${messageOf(thrown)}): move it away, and use quorate certs issue`);
  }
  const commonName = /^CN=([\w.-]+)$/.exec(certificate.subject)?.[1];
  if (commonName !== undefined && !certificate.ca && isSignedBy(certificate, issuer))
    return { name, commonName, hosts: hostsIn(certificate) };
  throw usageError(`quorate certs did not issue ${file} with this CA: name the others, or move it away`);
}
