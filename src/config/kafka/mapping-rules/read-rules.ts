/** Reads the mapping rules of a controller's listeners from a Kafka file. */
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
  const guessed = file.value(key) !== null ? rules : splitRules(file.value(KEY) ?? 'DEFAULT').rules.map(asGuess);
  if (!isMalformed && guessed.length > 0 && guessed.every(isValidInYaml))
    return withProblem(file, key, guessed, problem);
  file.refuse(key, problem);
  return [];
}

/** Whether a cluster.yaml could have this rule. Earlier releases read the rules of a Kafka file in that way. */
function isValidInYaml({ subject, name }: PrincipalRule): boolean {
  return subject !== '' && name !== '' && namePatternOf(subject) !== null;
}

/** One line for each key with a rule that cannot be used, although the file has been accepted. */
export function mappingProblems({ principalRules }: SecurityConfig): readonly string[] {
  return [...new Set(principalRules.flatMap(({ kafka }) => kafka?.problem ?? []))];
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

function asGuess(rule: PrincipalRule): PrincipalRule {
  return { ...rule, kafka: { isGuess: true } };
}

function withProblem(
  file: KafkaFile,
  key: string,
  rules: readonly PrincipalRule[],
  problem: string,
): readonly PrincipalRule[] {
  file.warn(key, `${problem}. Until then, a client that reaches it gets no name, unless it may act as a controller`);
  return rules.map((rule) => ({ ...rule, kafka: { ...rule.kafka, problem: `${key}: ${problem}` } }));
}
