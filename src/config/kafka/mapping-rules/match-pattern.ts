/**
 * Runs a pattern by backtracking, in Java's order.
 *
 * 1. As in Java, a group keeps its text when a later repetition skips it. It also keeps what it has captured inside an
 *    atomic group, a look-around or a repetition that is not retried, even if the match then goes another way.
 * 2. The work for one text is limited, because a client chooses the text.
 */
import { assertNever } from '../../../base/assert.ts';
import { otherCase } from './character-sets.ts';
import type { Look, Part, Pattern, Repeat } from './parse-pattern.ts';

/** Matches the rest of the pattern from a position on. */
type Rest = (at: number) => boolean;
type Span = readonly [start: number, end: number];

export interface Match {
  readonly start: number;
  readonly end: number;
  /** By number. The first is the whole match. */
  readonly groups: readonly (string | undefined)[];
}

/** Real rules need a few hundred steps for a subject. */
const MAX_STEPS = 1_000_000;
/** Well within Node's stack. Java's stack overflows at a similar depth. */
const MAX_DEPTH = 1200;

/** It is not known what Java would find in this text. */
export class UndecidedError extends Error {}

/** Its methods throw {@link UndecidedError}. */
export class Matcher {
  readonly #root: Part;
  readonly #text: string;
  #spans: (Span | undefined)[] = [];
  #previousEnd = 0;
  #steps = 0;
  #depth = 0;

  constructor({ root }: Pattern, text: string) {
    this.#root = root;
    this.#text = text;
  }

  matchWhole(): boolean {
    return this.#match(this.#root, 0, (end) => end === this.#text.length);
  }

  /** The matches that `replaceAll` replaces. The first need not be the whole text, and an empty one may follow it. */
  findAll(): readonly Match[] {
    const matches: Match[] = [];
    this.#spans = [];
    for (let start = 0; start <= this.#text.length;) {
      const end = this.#firstEnd(this.#root, start);
      if (end === null) {
        start += this.#widthAt(start);
        continue;
      }
      this.#spans[0] = [start, end];
      matches.push({ start, end, groups: Array.from(this.#spans, (span) => span && this.#text.slice(...span)) });
      this.#spans = [];
      this.#previousEnd = end;
      start = end === start ? end + 1 : end;
    }
    return matches;
  }

  #widthAt(at: number): number {
    return (this.#text.codePointAt(at) ?? 0) > 0xffff ? 2 : 1;
  }

  #firstEnd(part: Part, at: number): number | null {
    let first: number | null = null;
    this.#match(part, at, (end) => {
      first = end;
      return true;
    });
    return first;
  }

  #match(part: Part, at: number, rest: Rest): boolean {
    if (++this.#steps > MAX_STEPS || ++this.#depth > MAX_DEPTH) throw new UndecidedError('it takes too many steps');
    const matches = this.#matchKind(part, at, rest);
    this.#depth--;
    return matches;
  }

  #matchKind(part: Part, at: number, rest: Rest): boolean {
    switch (part.kind) {
      case 'character': {
        const code = this.#text.codePointAt(at);
        return code !== undefined && part.has(code) && rest(at + this.#widthAt(at));
      }
      case 'anchor': {
        const holds = part.holds(this.#text, at, this.#previousEnd);
        if (holds === null) throw new UndecidedError('it depends on the release of Java');
        return holds && rest(at);
      }
      case 'reference': {
        const span = this.#spans[part.group];
        return span !== undefined && this.#compare(span, at, part.ignoresCase) && rest(at + span[1] - span[0]);
      }
      case 'sequence':
        return this.#matchFrom(part.parts, 0, at, rest);
      case 'choice':
        return part.parts.some((each) => this.#match(each, at, rest));
      case 'group':
        return this.#match(part.body, at, (end) => this.#capture(part.group, [at, end], rest));
      case 'atomic': {
        const end = this.#firstEnd(part.body, at);
        return end !== null && rest(end);
      }
      case 'look':
        return this.#look(part, at) !== part.isNegated && rest(at);
      case 'repeat':
        return part.retriesBody ? this.#repeatWithRetries(part, 0, at, rest) : this.#repeat(part, at, rest);
      default:
        return assertNever(part);
    }
  }

  #matchFrom(parts: readonly Part[], index: number, at: number, rest: Rest): boolean {
    const part = parts[index];
    return part === undefined ? rest(at) : this.#match(part, at, (end) => this.#matchFrom(parts, index + 1, end, rest));
  }

  #capture(group: number | null, span: Span, rest: Rest): boolean {
    if (group === null) return rest(span[1]);
    const before = this.#spans[group];
    this.#spans[group] = span;
    if (rest(span[1])) return true;
    this.#spans[group] = before;
    return false;
  }

  #compare([start, end]: Span, at: number, ignoresCase: boolean): boolean {
    for (let offset = 0; offset < end - start; offset++, this.#steps++) {
      const wanted = this.#text.charCodeAt(start + offset);
      const found = this.#text.charCodeAt(at + offset);
      if (found !== wanted && !(ignoresCase && found === otherCase(wanted))) return false;
    }
    return true;
  }

  #look({ behind, body }: Look, at: number): boolean {
    if (behind === null) return this.#firstEnd(body, at) !== null;
    for (let start = at - behind.min; start >= Math.max(0, at - behind.max); start--)
      if (this.#match(body, start, (end) => end === at)) return true;
    return false;
  }

  /** An empty repetition is the last one, even below the minimum. */
  #repeatWithRetries(part: Repeat, count: number, at: number, rest: Rest): boolean {
    const again = (): boolean =>
      count < part.max &&
      this.#match(part.body, at, (end) =>
        end === at ? rest(end) : this.#repeatWithRetries(part, count + 1, end, rest),
      );
    if (count < part.min) return again();
    return part.mode === 'lazy' ? rest(at) || again() : again() || rest(at);
  }

  /** Each repetition takes the first way through the body, so only their number is left to choose. */
  #repeat({ min, max, mode, body }: Repeat, from: number, rest: Rest): boolean {
    const [group, inner] = body.kind === 'group' && mode !== 'possessive' ? [body.group, body.body] : [null, body];
    const spans: Span[] = [];
    const extend = (): boolean => {
      const at = spans.at(-1)?.[1] ?? from;
      const end = spans.length < max ? this.#firstEnd(inner, at) : null;
      if (end === null || (end === at && spans.length >= min && max > 1)) return false;
      spans.push([at, end]);
      return true;
    };
    const finish = (): boolean => {
      const last = spans.at(-1);
      return last === undefined ? rest(from) : this.#capture(group, last, rest);
    };
    while (spans.length < min) if (!extend()) return false;
    if (mode === 'lazy') {
      while (!finish()) if (!extend()) return false;
      return true;
    }
    while (extend());
    for (; mode === 'greedy' && spans.length > min; spans.pop()) {
      if (!finish()) continue;
      // Java sets the group again here, over what later rounds of an outer repetition have captured.
      if (group !== null) this.#spans[group] = spans.at(-1);
      return true;
    }
    return finish();
  }
}
