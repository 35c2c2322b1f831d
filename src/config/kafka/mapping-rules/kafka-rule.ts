/** Applies mapping rules to a subject, with the result that Kafka has. */
import { caught, QuorateError } from '../../../base/error.ts';
import type { PrincipalRule } from '../../config.ts';
import { Matcher, UndecidedError } from './match-pattern.ts';
import { parsePattern } from './parse-pattern.ts';
import { parseReplacement, type Replacement } from './replacement.ts';

export type Mapped =
  | { readonly kind: 'named'; readonly name: string }
  | { readonly kind: 'unmatched' }
  /** The subject has reached a rule that Kafka rejects, or that has something which is not supported. */
  | { readonly kind: 'unusable' }
  /** A rule takes too long for this subject, or its result depends on the release of Java. */
  | { readonly kind: 'undecided' };

const UNMATCHED: Mapped = { kind: 'unmatched' };
const UNUSABLE: Mapped = { kind: 'unusable' };

/** Why a rule cannot be used; null: it can. */
export function ruleProblem({ subject, name }: PrincipalRule): string | null {
  const result = caught(() => parseReplacement(name, parsePattern(subject)));
  return result instanceof QuorateError ? result.message : null;
}

/** The first rule that matches decides. No subject gets past a rule that might have matched it. */
export function kafkaMapper(rules: readonly PrincipalRule[]): (subject: string) => Mapped {
  const compiled = rules.map(compileRule);
  return (subject) => {
    try {
      for (const rule of compiled) {
        const mapped = rule(subject);
        if (mapped.kind !== 'unmatched') return mapped;
      }
      return UNMATCHED;
    } catch (thrown) {
      if (thrown instanceof UndecidedError) return { kind: 'undecided' };
      throw thrown;
    }
  };
}

function compileRule({ subject: source, name, letterCase, kafka }: PrincipalRule): (subject: string) => Mapped {
  const pattern = caught(() => parsePattern(source));
  if (pattern instanceof QuorateError || kafka?.isGuess === true) return () => UNUSABLE;
  const replacement = caught(() => parseReplacement(name, pattern));
  return (subject) => {
    const matcher = new Matcher(pattern, subject);
    if (!matcher.matchWhole()) return UNMATCHED;
    if (replacement instanceof QuorateError) return UNUSABLE;
    const text = replaceAll(subject, matcher, replacement);
    if (letterCase === undefined) return { kind: 'named', name: text };
    return { kind: 'named', name: letterCase === 'lower' ? text.toLowerCase() : text.toUpperCase() };
  };
}

function replaceAll(subject: string, matcher: Matcher, replacement: Replacement): string {
  let text = '';
  let copied = 0;
  for (const { start, end, groups } of matcher.findAll()) {
    text += subject.slice(copied, start);
    text += replacement.map((part) => (typeof part === 'string' ? part : (groups[part] ?? ''))).join('');
    copied = end;
  }
  return text + subject.slice(copied);
}
