/** Splits the value of `ssl.principal.mapping.rules` into its rules. */
import type { PrincipalRule } from '../../config.ts';

/** What DEFAULT does. The pattern means the same in Java and in a cluster.yaml. */
export const WHOLE_SUBJECT: PrincipalRule = { subject: '([\\s\\S]*)', name: '$1', kafka: {} };

/** A slash ends the pattern and the replacement unless it is escaped. An item may be empty. */
const ITEM = /^\s*(?:(DEFAULT)|RULE:((?:\\.|[^\\/])*)\/((?:\\.|[^\\/])*)\/([LU]?))?\s*(?:,|$)/;

/** `rest`: the text from the first item on that is no rule; empty: there is none. */
export function splitRules(text: string): { readonly rules: readonly PrincipalRule[]; readonly rest: string } {
  const rules: PrincipalRule[] = [];
  let rest = text;
  for (let item = ITEM.exec(rest); item !== null && rest !== ''; item = ITEM.exec(rest)) {
    const [whole, isDefault, subject, name = '', letter] = item;
    if (isDefault !== undefined) rules.push(WHOLE_SUBJECT);
    if (subject !== undefined)
      rules.push({ subject, name, ...(letter && { letterCase: letter === 'L' ? 'lower' : 'upper' }), kafka: {} });
    rest = rest.slice(whole.length);
  }
  return { rules, rest };
}
