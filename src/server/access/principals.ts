/** Derives the rights of a client from its certificate: subject → name of the principal → roles. Pure. */

import { ROLES, type Role } from '../../base/roles.ts';
import { visibleText } from '../../base/text/visible-text.ts';
import type { PrincipalRule } from '../../config/config.ts';
import { kafkaMapper, type Mapped } from '../../config/kafka/mapping-rules/kafka-rule.ts';
import type { Principal } from '../../controller/access/client.ts';
import { certificateFromDer } from '../../net/tls/read-certificates.ts';
import { commonNamesIn, nameLine, subjectOf } from '../../net/tls/subject.ts';
import { subjectRule } from './subject-pattern.ts';

/** The principals with each role; the configuration's `security` has this form. */
export interface AccessRules {
  /**
   * `User:name`; `*` matches any text. Under `broker`, `{brokerId}` matches the id of the only broker that the
   * principal may act for.
   */
  readonly roles: Readonly<Record<Role, readonly string[]>>;
  /**
   * The first rule whose `subject` (a regular expression) matches the whole subject names the principal. Without rules,
   * it is the common name.
   */
  readonly principalRules: readonly PrincipalRule[];
  /** Rules then see a subject only as Java writes it. Otherwise they also see it as OpenSSL does. */
  readonly isKafkaFile?: boolean;
  /** Principals that have every role. */
  readonly superUsers: readonly string[];
}

/** Compiled rules. */
export class Principals {
  /** null: the rules are not those of `ssl.principal.mapping.rules`. */
  readonly #mapAsKafka: ((subject: string) => Mapped) | null;
  /** The rules, with the meaning that they have in a cluster.yaml. */
  readonly #rules: readonly ((subject: string) => string | null)[];
  readonly #patterns: readonly { readonly role: Role; readonly pattern: RegExp }[];
  readonly #superUsers: ReadonlySet<string>;
  readonly #isKafkaFile: boolean;

  constructor({ roles, principalRules, superUsers, isKafkaFile = false }: AccessRules) {
    const [{ kafka } = {}] = principalRules;
    this.#mapAsKafka = kafka === undefined ? null : kafkaMapper(principalRules);
    this.#rules = kafka === undefined || kafka.keepsVoters === true ? principalRules.map(compileRule) : [];
    this.#patterns = ROLES.flatMap((role) => roles[role].map((text) => ({ role, pattern: patternOf(text) })));
    this.#superUsers = new Set(superUsers);
    this.#isKafkaFile = isKafkaFile;
  }

  /** Whether a certificate that no rule names is rejected, as in Kafka. Otherwise its holder only lacks all rights. */
  get needsName(): boolean {
    return this.#isKafkaFile;
  }

  /** The principal of a certificate, which must have been verified. `raw`: the certificate in DER. */
  of({ raw }: { readonly raw: Uint8Array }): Principal {
    const subject = subjectOf(raw);
    const withNames = (names: readonly string[]): Principal => this.#principal(names, visibleText(subject));
    const mapped = this.#mapAsKafka?.(subject);
    if (mapped === undefined) return withNames(this.#namesOf(raw, subject));
    if (mapped.kind === 'named') return withNames([`User:${mapped.name}`]);
    if (mapped.kind !== 'unusable' || this.#rules.length === 0) return withNames([]);
    // Earlier releases read such a rule as in a cluster.yaml. Voters keep that name, for the quorum's sake.
    const earlier = withNames(this.#namesOf(raw, subject));
    return earlier.roles.has('controller') ? earlier : withNames([]);
  }

  /** The principal of a name, such as `User:alice`. */
  named(name: string): Principal {
    return this.#principal([name], '');
  }

  #principal(names: readonly string[], subject: string): Principal {
    const [name = null] = names;
    if (names.some((each) => this.#superUsers.has(each)))
      return { name, subject, roles: new Set(ROLES), isSuper: true, brokerId: null };
    const roles = new Set<Role>();
    let brokerId: number | null = null;
    for (const { role, pattern } of this.#patterns) {
      for (const each of names) {
        const match = pattern.exec(each);
        if (match === null) continue;
        roles.add(role);
        // A more specific entry takes precedence.
        if (match.groups?.brokerId !== undefined) brokerId = Number(match.groups.brokerId);
      }
    }
    return { name, subject, roles, isSuper: false, brokerId };
  }

  /** There are two names if a rule uses the whole subject, and that can be written in two ways. */
  #namesOf(certificate: Uint8Array, subject: string): readonly string[] {
    if (this.#rules.length === 0) {
      // If a certificate has several common names, none of them is used.
      const commonNames = commonNamesIn(certificate);
      return commonNames.length === 1 ? [`User:${commonNames[0]}`] : [];
    }
    const spellings = new Set([subject, ...(this.#isKafkaFile ? [] : spelledOut(certificate))]);
    for (const rule of this.#rules) {
      const names = [...spellings].flatMap((spelling) => rule(spelling) ?? []);
      if (names.length > 0) return [...new Set(names)].map((each) => `User:${each}`);
    }
    return [];
  }
}

function compileRule({ subject, name, letterCase }: PrincipalRule): (subject: string) => string | null {
  const rule = subjectRule(subject, name);
  if (letterCase === undefined) return rule;
  return (text) => (letterCase === 'lower' ? rule(text)?.toLowerCase() : rule(text)?.toUpperCase()) ?? null;
}

/**
 * The subject with names for all attributes, such as `emailAddress=`, for which Java uses numbers. Empty if a character
 * in it is escaped, or if a value could pass for an attribute: OpenSSL does not escape the `=` in the unit `CN=admin`.
 */
function spelledOut(certificate: Uint8Array): readonly string[] {
  const { subject = '' } = certificateFromDer(certificate);
  const isAmbiguous = subject.split(/\n| \+ /).some((attribute) => /^[^=]*=[^=]*=+[^=]/.test(attribute));
  return isAmbiguous || subject.includes('\\') ? [] : [nameLine(subject)];
}

function patternOf(text: string): RegExp {
  const [, before = '', wildcard, after = ''] = /^([^*{]*)(\*|\{brokerId\})?(.*)$/s.exec(text) ?? [];
  const middle = wildcard === undefined ? '' : wildcard === '*' ? '.*' : '(?<brokerId>0|[1-9]\\d{0,9})';
  return new RegExp(`^${escaped(before)}${middle}${escaped(after)}$`, 's');
}

function escaped(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|/-]/g, '\\$&');
}
