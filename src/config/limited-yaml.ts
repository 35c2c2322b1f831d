/**
 * Parses a user's YAML within limits of nesting and of the number of values.
 *
 * Invariants:
 * 1. The limits hold for the data with all aliases expanded. So whatever walks through the data may ignore aliases.
 * 2. The work is linear in the size of the text. The library's own searches for anchors and for repeated keys are not.
 */
import {
  Composer,
  CST,
  type Document,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isScalar,
  Lexer,
  type LineCounter,
  type Node,
  Parser,
} from 'yaml';
import { must } from '../base/assert.ts';
import { MAX_NESTING } from '../base/io/user-file.ts';

/** Keys count too. */
const MAX_VALUES = 200_000;
/** A value with its anchor, its tag and its punctuation. */
const MAX_TOKENS = 4 * MAX_VALUES;
const LAYOUT: readonly unknown[] = ['space', 'newline', 'comment', 'scalar'];

const TOO_DEEP = `it is nested more deeply than the limit of ${MAX_NESTING} levels`;
const TOO_MANY = `it has more keys and values than the limit of ${MAX_VALUES}`;

export interface YamlProblem {
  readonly offset: number;
  readonly what: string;
  /** The parser has reported it, and may have quoted the text. */
  readonly isSyntax?: true;
}

/** In the result, the node of each anchor stands in place of its aliases. Otherwise returns the first problem. */
export function parseYaml(text: string, lines?: LineCounter): Document | YamlProblem {
  const tokens = tokensOf(text, lines);
  if (!Array.isArray(tokens)) return tokens;
  const composer = new Composer({ version: '1.2', merge: true, uniqueKeys: false });
  const [first, second] = composer.compose(tokens, true, text.length);
  const document = must(first, 'even an empty text has a document');
  const [error] = document.errors;
  if (error !== undefined) return { offset: error.pos[0], what: error.message, isSyntax: true };
  if (second !== undefined)
    return { offset: second.range[0], what: 'it has several documents; keep only one', isSyntax: true };
  const expansion = new Expansion();
  expansion.expand(document.contents, 0);
  return expansion.problem ?? document;
}

/** Stops early at a text that is beyond the limits even without its aliases. */
function tokensOf(text: string, lines: LineCounter | undefined): CST.Token[] | YamlProblem {
  lines?.addNewLine(0);
  const parser = new Parser(lines?.addNewLine);
  const tokens: CST.Token[] = [];
  let count = 0;
  for (const lexeme of new Lexer().lex(text)) {
    tokens.push(...parser.next(lexeme));
    if (tokens.at(-1)?.type === 'error') break;
    // The stack also has the document and the current scalar.
    if (parser.stack.length > MAX_NESTING + 2) return { offset: parser.offset, what: TOO_DEEP };
    if (!LAYOUT.includes(CST.tokenType(lexeme)) && ++count > MAX_TOKENS) return { offset: 0, what: TOO_MANY };
  }
  return [...tokens, ...parser.end()];
}

/** Replaces the aliases, and checks the limits and the keys. */
class Expansion {
  problem: YamlProblem | null = null;
  readonly #anchors = new Map<string, Node>();
  /** The collections that contain the current node. */
  readonly #open = new Set<Node>();
  /** The outermost alias that is being expanded. */
  #alias: Node | null = null;
  #values = 0;

  /** Returns what takes the place of the node. */
  expand(node: unknown, depth: number): unknown {
    if (this.problem !== null || !isNode(node)) return node;
    if (isAlias(node)) {
      const source = this.#anchors.get(node.source);
      if (source === undefined) return this.#refuse(node, 'not valid YAML: a value that begins with * must be quoted');
      if (this.#open.has(source)) return this.#refuse(node, 'this alias is part of the value that it stands for');
      this.#alias = node;
      this.expand(source, depth);
      this.#alias = null;
      return source;
    }
    if (this.#alias === null && node.anchor !== undefined) this.#anchors.set(node.anchor, node);
    if (++this.#values > MAX_VALUES) return this.#refuseSize(node, TOO_MANY);
    if (!isCollection(node)) return node;
    if (depth === MAX_NESTING) return this.#refuseSize(node, TOO_DEEP);
    this.#open.add(node);
    if (isMap(node)) {
      const keys = new Set<unknown>();
      for (const pair of node.items) {
        const { key } = pair;
        if (isScalar(key) && keys.has(key.value)) this.#refuse(key, 'not valid YAML: Map keys must be unique');
        if (isScalar(key) && this.#alias === null) keys.add(key.value);
        pair.key = this.expand(key, depth + 1);
        pair.value = this.expand(pair.value, depth + 1);
      }
    } else node.items = node.items.map((item) => this.expand(item, depth + 1));
    this.#open.delete(node);
    return node;
  }

  #refuseSize(node: Node, what: string): Node {
    return this.#refuse(this.#alias ?? node, this.#alias === null ? what : `with its aliases expanded, ${what}`);
  }

  #refuse(node: Node, what: string): Node {
    this.problem ??= { offset: node.range?.[0] ?? 0, what };
    return node;
  }
}
