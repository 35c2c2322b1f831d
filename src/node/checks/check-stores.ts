/** Checks the certificates and keys of a node's listeners. */

import { caught, QuorateError } from '../../base/error.ts';
import { isJavaLogin } from '../../base/sasl.ts';
import { AUTHORITY_ADVICE, EXPIRY_NOTICE_MS } from '../../base/tls/certificate-expiry.ts';
import { addressText } from '../../config/address.ts';
import type { NodeConfig, PortConfig } from '../../config/config.ts';
import { certificatePurposes } from '../../config/node-config.ts';
import { tryVoter, type VoterFinding } from '../../net/kafka/try-voter.ts';
import { type CertificateSummary, readTlsFiles } from '../../net/tls/tls-files.ts';
import { ownProblem, voterFindings, WAYS_OUT } from '../../server/runtime/try-certificates.ts';
import type { NodeBroker } from '../configured-node.ts';
import { DAY_MS } from '../maintenance/certificates/certificate-files.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';
import { type CheckRules, isDown } from './purposes.ts';

const FATAL_FOR_JAVA = /cannot read the \w+ file |password is wrong/;

/** Returns nothing for plaintext listeners. */
export async function checkControllerStores(
  controller: NodeConfig,
  hasBroker: boolean,
  rules: CheckRules,
  wallMs: number,
): Promise<readonly Finding[]> {
  const ports = controller.ports.filter(({ security }) => security.protocol !== 'plaintext');
  return (await Promise.all(ports.map((port) => checkPort(controller, port, hasBroker, rules, wallMs)))).flat();
}

async function checkPort(
  config: NodeConfig,
  port: PortConfig,
  hasBroker: boolean,
  rules: CheckRules,
  wallMs: number,
): Promise<readonly Finding[]> {
  const read = caught(() => readTlsFiles({ ...port.security, purposes: certificatePurposes(config, port) }, wallMs));
  if (read instanceof QuorateError) return [problem('tls', read.message)];
  const { certificate, context } = read;
  if (certificate === null) return [problem('tls', 'the listener has no certificate: see docs/security.md')];
  const own = await ownProblem(config, port, context, hasBroker);
  if (own !== null) return [(isDown(rules) ? warning : problem)('tls', own)];
  const ofVoters = isDown(rules) ? [] : await voterFindings(config, port, context);
  return [...ofVoters.map(findingOf), ...checkDates(certificate, wallMs)];
}

function findingOf({ hasFailed, message }: VoterFinding): Finding {
  return hasFailed ? problem('tls', `${message}. ${WAYS_OUT}`) : warning('tls', message);
}

/** For a node without a controller. {@link checkBrokerStores} reports files that cannot be read. */
export async function checkBrokerAtVoters(
  broker: NodeBroker,
  rules: CheckRules,
  wallMs: number,
): Promise<readonly Finding[]> {
  if (isDown(rules)) return [];
  const trial = caught(() => {
    const { tls, sasl } = broker.controllerLogin();
    const certificates = tls && {
      context: readTlsFiles(tls, wallMs).context,
      checkHostName: tls.checkHostName ?? true,
    };
    const user = sasl === null || isJavaLogin(sasl) ? null : sasl;
    return certificates && { certificates, isMutual: sasl === null, user };
  });
  if (trial === null || trial instanceof QuorateError) return [];
  const findings = await Promise.all(
    broker.controllers.map((each) => tryVoter({ ...trial, address: addressText(each) })),
  );
  return findings.filter((finding) => finding !== null).map(findingOf);
}

/** Java accepts more than Quorate can read, so only a missing file and a wrong password are problems. */
export function checkBrokerStores({ stores }: NodeBroker, wallMs: number): readonly Finding[] {
  return stores.flatMap(({ files }) => {
    const read = caught(() => readTlsFiles(files, wallMs));
    if (!(read instanceof QuorateError)) return read.certificate === null ? [] : checkDates(read.certificate, wallMs);
    return [(FATAL_FOR_JAVA.test(read.message) ? problem : warning)('tls', read.message)];
  });
}

/** The earliest date comes first. */
function checkDates({ subject, validTo, authority }: CertificateSummary, wallMs: number): readonly Finding[] {
  const own = checkDate(`the certificate of ${subject}`, validTo, 'renew it', wallMs);
  if (authority === undefined) return [own];
  const whose = `the CA ${authority.subject} of the certificate of ${subject}`;
  const first = checkDate(whose, authority.validTo, AUTHORITY_ADVICE, wallMs);
  return own.status === 'ok' ? [first] : [first, own];
}

function checkDate(whose: string, validTo: string, todo: string, wallMs: number): Finding {
  const leftMs = Date.parse(validTo) - wallMs;
  if (leftMs < 0) return warning('tls', `${whose} has expired on ${validTo}: ${todo}`);
  const what = `${whose} is valid until ${validTo}`;
  if (leftMs >= EXPIRY_NOTICE_MS) return ok('tls', what);
  return warning('tls', `${what}, only ${Math.floor(leftMs / DAY_MS)} more days: ${todo}`);
}
