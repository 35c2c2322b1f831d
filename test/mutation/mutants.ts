/** Finds the small changes that can be made to a source file, and makes them. */
import { type ESTree, parseSync, Visitor } from 'vite';

export interface Mutant {
  readonly file: string;
  /** Of the expression that is replaced. */
  readonly start: number;
  readonly end: number;
  readonly replacement: string;
}

const OTHER_OPERATORS: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
  '+': '-',
  '-': '+',
  '*': '/',
  '/': '*',
};
const OTHER_METHODS: Readonly<Record<string, string>> = { min: 'max', max: 'min', some: 'every', every: 'some' };
/** These calls decide nothing in correct code. */
const CHECKS = /^(assert\w*|sometimes)$/;

/** Only code in functions is changed, because the rest runs once for all tests of a process. */
export function mutantsOf(file: string, source: string): readonly Mutant[] {
  const mutants: Mutant[] = [];
  const [functions, checks]: [ESTree.Span[], ESTree.Span[]] = [[], []];
  const textOf = ({ start, end }: ESTree.Span): string => source.slice(start, end);
  const replace = ({ start, end }: ESTree.Span, ...replacements: string[]): void =>
    void mutants.push(...replacements.map((replacement) => ({ file, start, end, replacement })));
  const noteFunction = (node: ESTree.Span): void => void functions.push(node);
  new Visitor({
    FunctionDeclaration: noteFunction,
    FunctionExpression: noteFunction,
    ArrowFunctionExpression: noteFunction,
    IfStatement: ({ test }) => replace(test, 'true', 'false'),
    ConditionalExpression: ({ test }) => replace(test, 'true', 'false'),
    LogicalExpression(node) {
      if (node.operator !== '??') replace(node, textOf(node.left), textOf(node.right));
    },
    BinaryExpression(node) {
      const other = OTHER_OPERATORS[node.operator];
      if (other !== undefined) replace(node, `(${textOf(node.left)}) ${other} (${textOf(node.right)})`);
    },
    ExpressionStatement: ({ expression }) => replace(expression, 'undefined'),
    CallExpression(node) {
      const { callee } = node;
      if (CHECKS.test(textOf(callee)) || callee.type === 'Super') checks.push(node);
      if (callee.type !== 'MemberExpression' || !Object.hasOwn(OTHER_METHODS, textOf(callee.property))) return;
      const { start, end } = callee.property;
      const other = OTHER_METHODS[textOf(callee.property)];
      replace(node, `${source.slice(node.start, start)}${other}${source.slice(end, node.end)}`);
    },
  }).visit(parseSync(file, source).program);
  const isWithin = (mutant: Mutant, spans: readonly ESTree.Span[]): boolean =>
    spans.some(({ start, end }) => start <= mutant.start && mutant.end <= end);
  return mutants.filter((mutant) => isWithin(mutant, functions) && !isWithin(mutant, checks));
}

/** At the place of each mutant, the source calls `isMutantOn` with its number, and behaves as the result says. */
export function withSwitches(source: string, mutants: ReadonlyMap<number, Mutant>): string {
  const outerFirst = [...mutants].sort(([, a], [, b]) => b.end - a.end);
  const insertions = outerFirst.flatMap(([number, { start, end, replacement }]) => [
    { at: start, text: `(isMutantOn(${number}) ? (${replacement}) : (` },
    { at: end, text: '))' },
  ]);
  return insertions
    .sort((a, b) => a.at - b.at)
    .reduceRight((result, { at, text }) => `${result.slice(0, at)}${text}${result.slice(at)}`, source);
}

export function mutantText(source: string, { file, start, end, replacement }: Mutant): string {
  const line = source.slice(0, start).split('\n').length;
  return `${file}:${line}: ${source.slice(start, end)} → ${replacement}`.replace(/\s+/g, ' ');
}
