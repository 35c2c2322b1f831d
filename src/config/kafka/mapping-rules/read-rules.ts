/** Reads the mapping rules of a node's listeners from a Kafka file. */
import { namePatternOf } from '../../../base/settings/name-pattern.ts';
import type { PrincipalRule, SecurityConfig } from '../../config.ts';
import { shown } from '../../config-problem.ts';
import type { KafkaFile } from '../kafka-file.ts';
import { ruleProblem } from './kafka-rule.ts';
import { splitRules, WHOLE_SUBJECT } from './split-rules.ts';

const KEY = 'ssl.principal.mapping.rules';
const FORMS = 'allowed: RULE:pattern/replacement/ with an optional L or U at the end, or DEFAULT';

/** The listener's own key takes precedence, even if it is empty. */
export function rulesKeyOf(file: KafkaFile, listener: string): string {
  const own = `listener.name.${listener.toLowerCase()}.${KEY}`;
  return file.has(own) ? own : KEY;
}

/**
 * The rules of the listener that the voters use. A rule that cannot be used only causes a warning if a running cluster
 * may depend on it, because a controller that does not start costs the quorum a vote.
 */
export function readVoterRules(file: KafkaFile, listener: string): readonly PrincipalRule[] {
  const key = rulesKeyOf(file, listener);
  const { rules, problem, isMalformed } = parseRules(file, key);
  if (problem === null) return rules;
  // Earlier releases took an empty key for a missing one.
  const isGuess = file.value(key) === null;
  const earlier = isGuess ? splitRules(file.value(KEY) ?? 'DEFAULT').rules : rules;
  if (isMalformed || earlier.length === 0 || !earlier.every(isValidInYaml)) {
    file.refuse(key, problem);
    return [];
  }
  file.warn(key, `${problem}. Until then, a client that reaches it gets no name, unless it may act as a controller`);
  return earlier.map((rule) => ({ ...rule, kafka: { problem: `${key}: ${problem}`, isGuess, keepsVoters: true } }));
}

/** The rules of another listener. Earlier releases did not read them, so no value keeps a controller from starting. */
export function readOtherRules(file: KafkaFile, listener: string): readonly PrincipalRule[] {
  const key = rulesKeyOf(file, listener);
  const { rules, problem } = parseRules(file, key);
  if (problem === null) return rules;
  file.warn(key, `${problem}. Until then, a client of ${listener} that reaches it gets no name`);
  const kafka = { problem: `${key}: ${problem}`, isGuess: rules.length === 0 };
  return (kafka.isGuess ? [WHOLE_SUBJECT] : rules).map((rule) => ({ ...rule, kafka }));
}

/** The rules of a broker's listener; null: Quorate cannot say which names they give. */
export function readBrokerRules(file: KafkaFile, listener: string): readonly PrincipalRule[] | null {
  const { rules, problem } = parseRules(file, rulesKeyOf(file, listener));
  return problem === null ? rules : null;
}

/** Whether a cluster.yaml could have this rule. Earlier releases read the rules of a Kafka file in that way. */
export function isValidInYaml({ subject, name }: PrincipalRule): boolean {
  return subject !== '' && name !== '' && namePatternOf(subject) !== null;
}

/** One line for each key with a rule that cannot be used, although the file has been accepted. */
export function mappingProblems({ principalRules, rulesByListener = {} }: SecurityConfig): readonly string[] {
  const rules = [principalRules, ...Object.values(rulesByListener)].flat();
  return [...new Set(rules.flatMap(({ kafka }) => kafka?.problem ?? []))];
}

interface ParsedRules {
  readonly rules: readonly PrincipalRule[];
  readonly problem: string | null;
  /** The value cannot be split into rules. */
  readonly isMalformed: boolean;
}

function parseRules(file: KafkaFile, key: string): ParsedRules {
  if (!file.has(key)) return { rules: [WHOLE_SUBJECT], problem: null, isMalformed: false };
  const { rules, rest } = splitRules(file.value(key) ?? '');
  if (rest !== '') return { rules: [], problem: `${shown(rest)} cannot be used; ${FORMS}`, isMalformed: true };
  if (rules.length === 0)
    return { rules, problem: 'has no rule, so Kafka accepts no certificate; write DEFAULT', isMalformed: false };
  const problems = rules.flatMap((rule, index) => {
    const why = ruleProblem(rule);
    if (why === null) return [];
    const written = shown(`RULE:${rule.subject}/${rule.name}/`);
    return `rule ${index + 1}, ${written}, cannot be used: ${why}; write it without that, in Java's syntax`;
  });
  return { rules, problem: problems[0] ?? null, isMalformed: false };
}
