/** Checks that each rule of `ssl.principal.mapping.rules` gives the names that it gives in Kafka. */
import type { NodeConfig } from '../../config/config.ts';
import { mappingProblems } from '../../config/kafka/mapping-rules/read-rules.ts';
import { type Finding, problem } from './doctor-finding.ts';
import type { CheckRules } from './purposes.ts';

/** A node that starts only gets the warning of its file: the quorum may need it. */
export function checkMappingRules({ security }: NodeConfig, { starts }: CheckRules): readonly Finding[] {
  return starts ? [] : mappingProblems(security).map((message) => problem('settings', message));
}
