/** Checks the certificates of the listener. The controller reads them at its start and whenever they change. */
import { QuorateError } from '../../base/error.ts';
import { type NodeConfig, QUORATE } from '../../config/config.ts';
import { certificatePurposes } from '../../config/node-config.ts';
import { readTlsFiles } from '../../net/tls/tls-files.ts';
import { caught } from '../errors.ts';
import { DAY_MS } from '../security/certificate-files.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';

/** Leaves enough time to renew a certificate. */
const NOTICE_DAYS = 30;

/** Returns nothing for a plaintext listener. */
export function lookAtCertificates(config: NodeConfig, wallMs: number): readonly Finding[] {
  const security = config.security.listeners.QUORATE;
  const { protocol, ...files } = security;
  if (protocol === 'plaintext') return [];
  const purposes = certificatePurposes(config, { names: [QUORATE], security });
  const read = caught(() => readTlsFiles({ ...files, purposes }, wallMs));
  if (read instanceof QuorateError) return [problem('tls', read.message)];
  const { certificate } = read;
  if (certificate === null) return [problem('tls', 'the listener has no certificate: see docs/security.md')];
  const days = Math.floor((Date.parse(certificate.validTo) - wallMs) / DAY_MS);
  const what = `the certificate of ${certificate.subject} is valid until ${certificate.validTo}`;
  return [days >= NOTICE_DAYS ? ok('tls', what) : warning('tls', `${what}, for ${days} more days: renew it`)];
}
