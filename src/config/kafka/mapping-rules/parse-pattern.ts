/** Parses one of Java's regular expressions into a tree. */
import { assertNever } from '../../../base/assert.ts';
import { type Anchor, anchorOf, endsLine } from './anchors.ts';
import { type CharacterSet, takeSet } from './character-sets.ts';
import { PatternText, unusable } from './pattern-text.ts';

export type Part =
  | { readonly kind: 'character'; readonly has: CharacterSet }
  | { readonly kind: 'anchor'; readonly holds: Anchor }
  | { readonly kind: 'reference'; readonly group: number; readonly ignoresCase: boolean }
  | { readonly kind: 'sequence' | 'choice'; readonly parts: readonly Part[] }
  | { readonly kind: 'group'; readonly group: number | null; readonly body: Part }
  | { readonly kind: 'atomic'; readonly body: Part }
  | Look
  | Repeat;

export interface Look {
  readonly kind: 'look';
  readonly isNegated: boolean;
  /** How far back the body may begin; null: it looks ahead. */
  readonly behind: Extent | null;
  readonly body: Part;
}

export interface Repeat {
  readonly kind: 'repeat';
  readonly min: number;
  readonly max: number;
  readonly mode: 'greedy' | 'lazy' | 'possessive';
  /** Whether Java goes back into a repetition to try another way through it. */
  readonly retriesBody: boolean;
  readonly body: Part;
}

/** The number of characters that a part matches. `isFixed`: it has no alternatives and no open counts. */
interface Extent {
  readonly min: number;
  readonly max: number;
  readonly isFixed: boolean;
}

export interface Pattern {
  readonly root: Part;
  readonly groupCount: number;
  readonly groupNames: ReadonlyMap<string, number>;
}

const MAX_COUNT = 2 ** 31 - 1;

/** Throws INVALID_ARGUMENT if Java rejects the pattern, or if it has something that is not supported. */
export function parsePattern(source: string): Pattern {
  if (/\(\?<[=!].*[\u{10000}-\u{10ffff}]/su.test(source))
    throw unusable('a look-behind before a character beyond U+FFFF is not supported');
  return new Parser(source).parse();
}

class Parser {
  readonly #text: PatternText;
  readonly #groupNames = new Map<string, number>();
  #groupCount = 0;
  #flags = '';

  constructor(source: string) {
    this.#text = new PatternText(source);
  }

  parse(): Pattern {
    const root = this.#takeChoice();
    if (!this.#text.isAtEnd) throw unusable('a closing parenthesis has no opening one');
    return { root, groupCount: this.#groupCount, groupNames: this.#groupNames };
  }

  #takeChoice(): Part {
    const first = this.#takeSequence();
    const parts = [first];
    while (this.#text.take(/^\|/) !== null) parts.push(this.#takeSequence());
    return parts.length === 1 ? first : { kind: 'choice', parts };
  }

  #takeSequence(): Part {
    const parts: Part[] = [];
    while (!this.#text.continuesWith(/^(?:[|)]|$)/)) {
      const flags = this.#text.take(/^\(\?([a-zA-Z]*)(?:-([a-zA-Z]*))?\)/);
      if (flags === null) parts.push(this.#takeCount(this.#takeAtom()));
      else this.#setFlags(flags);
    }
    return { kind: 'sequence', parts };
  }

  #setFlags([, on = '', off = '']: RegExpExecArray): void {
    const other = /[^dims]/.exec(on + off);
    if (other !== null) throw unusable(`the flag ${other[0]} is not supported`);
    this.#flags = [...this.#flags, ...on].filter((flag) => !off.includes(flag)).join('');
  }

  #takeAtom(): Part {
    const text = this.#text;
    const flags = this.#flags;
    if (text.continuesWith(/^(?:[*+?{]|\\b\{g)/)) throw unusable('one of * + ? { follows nothing that it can repeat');
    if (text.take(/^\(/) !== null) {
      const group = this.#takeGroup();
      if (text.take(/^\)/) === null) throw unusable('a group is not closed');
      this.#flags = flags;
      return group;
    }
    if (text.take(/^\./) !== null)
      return { kind: 'character', has: flags.includes('s') ? () => true : (code) => !endsLine(code, flags) };
    const anchor = text.take(/^(?:[$^]|\\[AzZGbB])/);
    if (anchor !== null) return { kind: 'anchor', holds: anchorOf(anchor[0], flags) };
    const ignoresCase = flags.includes('i');
    const group = this.#takeReference();
    return group === null
      ? { kind: 'character', has: takeSet(text, ignoresCase) }
      : { kind: 'reference', group, ignoresCase };
  }

  #takeReference(): number | null {
    const [, name, digit] = this.#text.take(/^\\(?:k<(\w+)>|([1-9]))/) ?? [];
    if (name !== undefined) {
      const named = this.#groupNames.get(name);
      if (named === undefined) throw unusable(`no group has the name ${name}`);
      return named;
    }
    if (digit === undefined) return null;
    let group = Number(digit);
    // A further digit belongs to the number only if that many groups have begun.
    while (group * 10 <= this.#groupCount) {
      const next = this.#text.take(new RegExp(`^[0-${Math.min(9, this.#groupCount - group * 10)}]`));
      if (next === null) break;
      group = group * 10 + Number(next[0]);
    }
    return group;
  }

  #takeGroup(): Part {
    const text = this.#text;
    if (text.take(/^\?>/) !== null) return { kind: 'atomic', body: this.#takeChoice() };
    const look = text.take(/^\?(<?)([=!])/);
    if (look !== null) {
      const body = this.#takeChoice();
      const behind = look[1] === '' ? null : extentOf(body);
      if (behind !== null && behind.max > MAX_COUNT) throw unusable('a look-behind has no obvious maximum length');
      return { kind: 'look', isNegated: look[2] === '!', behind, body };
    }
    const flags = text.take(/^\?([a-zA-Z]*)(?:-([a-zA-Z]*))?:/);
    if (flags !== null) {
      this.#setFlags(flags);
      return { kind: 'group', group: null, body: this.#takeChoice() };
    }
    const group = ++this.#groupCount;
    const name = text.take(/^\?<([a-zA-Z][a-zA-Z0-9]*)>/)?.[1];
    if (text.continuesWith(/^\?/)) throw unusable('Java knows no such group; a name has only letters and digits');
    if (name !== undefined && this.#groupNames.has(name)) throw unusable(`two groups have the name ${name}`);
    if (name !== undefined) this.#groupNames.set(name, group);
    return { kind: 'group', group, body: this.#takeChoice() };
  }

  #takeCount(body: Part): Part {
    const [count, sign, from, to = from, suffix] = this.#text.take(/^(?:([*+?])|\{(\d+)(?:,(\d*))?\})([?+]?)/) ?? [];
    if (count === undefined) return body;
    const min = Number(from ?? (sign === '+' ? 1 : 0));
    const max = sign === '?' ? 1 : to ? Number(to) : MAX_COUNT;
    if (max < min || max > MAX_COUNT) throw unusable(`${count} is not a valid count`);
    const mode = suffix === '' ? 'greedy' : suffix === '?' ? 'lazy' : 'possessive';
    const isOptional = min === 0 && max === 1;
    const retriesBody = body.kind === 'group' && mode !== 'possessive' && (isOptional || !extentOf(body).isFixed);
    return { kind: 'repeat', min, max, mode, retriesBody, body };
  }
}

function extentOf(part: Part): Extent {
  switch (part.kind) {
    case 'character':
      return { min: 1, max: 1, isFixed: true };
    case 'anchor':
    case 'look':
      return { min: 0, max: 0, isFixed: true };
    case 'reference':
      return { min: 0, max: Number.POSITIVE_INFINITY, isFixed: false };
    case 'group':
    case 'atomic':
      return extentOf(part.body);
    case 'sequence':
      return part.parts
        .map(extentOf)
        .reduce((a, b) => ({ min: a.min + b.min, max: a.max + b.max, isFixed: a.isFixed && b.isFixed }), {
          min: 0,
          max: 0,
          isFixed: true,
        });
    case 'choice':
      return part.parts
        .map(extentOf)
        .reduce((a, b) => ({ min: Math.min(a.min, b.min), max: Math.max(a.max, b.max), isFixed: false }));
    case 'repeat': {
      const { min, max, isFixed } = extentOf(part.body);
      const isOpen = max >= MAX_COUNT || (part.retriesBody && (part.min > 0 || part.max !== 1));
      return {
        min: min * part.min,
        max: isOpen ? Number.POSITIVE_INFINITY : max * part.max,
        isFixed: isFixed && part.min === part.max,
      };
    }
    default:
      return assertNever(part);
  }
}
