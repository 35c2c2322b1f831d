/**
 * Warns if a controller's mapping rules let it vote only with the meaning that they have in a cluster.yaml. Earlier
 * releases read the rules of a Kafka file in that way, so an upgrade would take the vote from it.
 */
import { caught, QuorateError } from '../../base/error.ts';
import type { NodeConfig, SecurityConfig } from '../../config/config.ts';
import { isValidInYaml } from '../../config/kafka/mapping-rules/read-rules.ts';
import { certificatesOf } from '../../net/tls/read-certificates.ts';
import { readTlsFiles } from '../../net/tls/tls-files.ts';
import { Principals } from '../../server/access/principals.ts';
import { type Finding, warning } from './doctor-finding.ts';

/** Other checks report a certificate that cannot be read. */
export function checkOwnName({ security }: NodeConfig, wallMs: number): readonly Finding[] {
  const listener = security.listeners.QUORATE;
  if (listener.protocol !== 'mtls' || security.principalRules[0]?.kafka === undefined) return [];
  const read = caught(() => readTlsFiles(listener, wallMs));
  const [own] = read instanceof QuorateError ? [] : certificatesOf(read.context.cert ?? '');
  if (own === undefined) return [];
  const current = new Principals(security).of(own);
  if (current.roles.has('controller')) return [];
  const earlier = earlierPrincipals(security)?.of(own);
  if (earlier?.roles.has('controller') !== true) return [];
  const what = `ssl.principal.mapping.rules gives this controller ${current.name ?? 'no name'}, as in Kafka`;
  const why = `Releases up to 0.8.0 named it ${earlier.name}, and only that name may vote`;
  const fix = 'Before you upgrade, correct the rule on all nodes; it may only need ^ and $ around its pattern';
  return [warning('tls', `${what}. ${why}. ${fix}`)];
}

/** null: no earlier release has started with these rules. */
function earlierPrincipals(security: SecurityConfig): Principals | null {
  if (!security.principalRules.every(isValidInYaml)) return null;
  const principalRules = security.principalRules.map((rule) => ({ ...rule, kafka: undefined }));
  try {
    return new Principals({ ...security, principalRules });
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return null;
    throw thrown;
  }
}
