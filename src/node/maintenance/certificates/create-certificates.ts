/** Creates an authority, and certificates for a cluster with mtls. */

import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { usageError } from '../../../base/common-errors.ts';
import { messageOf, systemCodeOf } from '../../../base/error.ts';
import type { Host } from '../../../base/host.ts';
import { readUserFile } from '../../../base/io/user-file.ts';
import { shellWord } from '../../../base/text/shell-word.ts';
import type { Config } from '../../../config/config.ts';
import { checkWritable } from '../../../directories/format-node.ts';
import type { Authority, CertificateAndKey, CertificateRequest } from '../../../net/tls/authority.ts';
import { AUTHORITY_DAYS, CLOCK_SLACK_MS, checkNothingThere, DAY_MS, hostsOf, writePairs } from './certificate-files.ts';

/** A certificate to create. */
export interface PlannedCertificate {
  /** The file name and the common name. */
  readonly name: string;
  readonly hosts: readonly string[];
}

export interface CertificateOptions {
  /** Days until a certificate expires. */
  readonly days: number;
  /** The file with the key of an existing authority, if it is not beside its certificate. */
  readonly caKey?: string;
  readonly dryRun?: true;
}

type Clock = Pick<Host, 'wallMs'>;

/** One for each controller, one for all brokers, and one for an admin. */
export function clusterCertificates(config: Config): readonly PlannedCertificate[] {
  return [
    ...config.controllers.map((controller) => ({ name: `controller-${controller.id}`, hosts: hostsOf(controller) })),
    { name: 'broker', hosts: [] },
    { name: 'admin', hosts: [] },
  ];
}

/** Writes a new authority and the planned certificates to `dir`. Returns the names of the files. */
export async function createAuthority(
  io: Clock,
  dir: string,
  planned: readonly PlannedCertificate[],
  options: CertificateOptions,
): Promise<{ readonly files: readonly string[]; readonly validTo: Date }> {
  const files = ['ca', ...planned.map(({ name }) => name)].flatMap((name) => [`${name}.crt`, `${name}.key`]);
  checkNothingThere(dir, files, 'give another --dir');
  const now = io.wallMs();
  const validTo = new Date(now + options.days * DAY_MS);
  if (options.dryRun === true) {
    checkWritable(dir, 'write to');
    return { files, validTo };
  }
  // Loaded here because only the certs commands need it.
  const { Authority } = await import('../../../net/tls/authority.ts');
  const validFrom = new Date(now - CLOCK_SLACK_MS);
  const authority = await Authority.create('Quorate authority', validFrom, new Date(now + AUTHORITY_DAYS * DAY_MS));
  const made: [string, CertificateAndKey][] = [['ca', authority.own]];
  for (const { name, hosts } of planned) {
    made.push([name, await authority.issue({ commonName: name, hosts, validFrom, validTo })]);
  }
  mkdirSync(dir, { recursive: true, mode: 0o700 });
  writePairs(dir, made);
  return { files, validTo };
}

/** Writes one more certificate with the authority in `dir`. Returns when it expires. */
export async function issueCertificate(
  io: Clock,
  dir: string,
  { name, hosts }: PlannedCertificate,
  options: CertificateOptions,
): Promise<Date> {
  const renew = `renew them with \`quorate certs renew ${name} --dir ${shellWord(dir)}\``;
  checkNothingThere(dir, [`${name}.crt`, `${name}.key`], renew);
  const authority = await openAuthority(io, dir, options);
  const validity = validityOf(authority, dir, io.wallMs(), options.days);
  if (options.dryRun === true) checkWritable(dir, 'write to');
  else writePairs(dir, [[name, await authority.issue({ commonName: name, hosts, ...validity })]]);
  return validity.validTo;
}

/** The dates of a new certificate. Throws if it would outlive the authority in `dir`. */
export function validityOf(
  authority: Authority,
  dir: string,
  nowMs: number,
  days: number,
): Pick<CertificateRequest, 'validFrom' | 'validTo'> {
  const validTo = new Date(nowMs + days * DAY_MS);
  if (validTo <= authority.validTo) return { validFrom: new Date(nowMs - CLOCK_SLACK_MS), validTo };
  const left = Math.floor((authority.validTo.getTime() - nowMs) / DAY_MS);
  const what = `the certificate authority in ${dir} is valid until ${authority.validTo.toISOString()}, and a certificate cannot outlive it`;
  throw usageError(`${what}: ${left < 1 ? 'replace it (docs/security.md)' : `give --days ${left} or less`}`);
}

export async function openAuthority(io: Clock, dir: string, { caKey }: CertificateOptions): Promise<Authority> {
  const names = { certificate: join(dir, 'ca.crt'), key: caKey === undefined ? join(dir, 'ca.key') : resolve(caKey) };
  const own: CertificateAndKey = {
    certificate: read(names.certificate, 'create one with quorate certs init, or use --dir if it is elsewhere'),
    key: read(names.key, 'copy it here for this command, or use --ca-key'),
  };
  // Loaded here because only the certs commands need it.
  const authority = await import('../../../net/tls/authority.ts');
  return authority.Authority.open(own, names, io.wallMs());
}

function read(file: string, todo: string): string {
  try {
    return readUserFile(file, 'store').toString();
  } catch (thrown) {
    const isMissing = systemCodeOf(thrown) === 'ENOENT';
    throw usageError(`${isMissing ? `${file} is not there` : messageOf(thrown)}: ${todo}`);
  }
}
