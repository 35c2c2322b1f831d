/**
 * Draws mapping rules and subjects, and prints them for MakeNames.java:
 *
 *   node draw-mapping-rules.ts SEED COUNT
 */
import * as fc from 'fast-check';

const words = (text: string): fc.Arbitrary<string> => fc.constantFrom(...text.split(' '));
const joined = (...parts: fc.Arbitrary<string>[]): fc.Arbitrary<string> =>
  fc.tuple(...parts).map((all) => all.join(''));
const several = (
  part: fc.Arbitrary<string>,
  minLength: number,
  maxLength: number,
  separator = '',
): fc.Arbitrary<string> => fc.array(part, { minLength, maxLength }).map((all) => all.join(separator));
const mostly = (usual: fc.Arbitrary<string>, rare: fc.Arbitrary<string>, weight: number): fc.Arbitrary<string> =>
  fc.oneof({ arbitrary: usual, weight }, { arbitrary: rare, weight: 1 });
const { constant } = fc;

const NAMED = String.raw`\w \W \d \D \s \S \h \H \V \p{L} \pL \p{Lu} \P{Ll} \p{IsL} \p{Alnum} \p{Lower} \p{Punct} \P{Alpha}`;
const LITERALS = String.raw`a b a b A , = é 1 - \\ \. \/ \x61 \u00e9 \0142 \n \Qa,\E \x{1f400}`;
const member = words(`${NAMED} ${LITERALS} a-z A-Z a-b [ab] [^a] . ^ &`);
const brackets = joined(
  words('[ [ [^'),
  several(member, 1, 3),
  mostly(constant(''), joined(constant('&&'), several(member, 1, 2)), 5),
  constant(']'),
);
const count = mostly(
  constant(''),
  joined(words('* * + + ? {2} {0,1} {1,2} {0,} {0}'), fc.constantFrom('', '', '?', '+')),
  1,
);
const anchor = words(String.raw`^ $ \A \z \Z \G \b \B \1 \2 (?i) (?s) (?m) (?d) (?-i)`);
const oddity = words(String.raw`{ ( ) [^] * \y \0 \R \X (?x) (?u) \p{IsLatin} \k<user> a{2,1} ] }`);

function pattern(depth: number): fc.Arbitrary<string> {
  const single = fc.oneof(words('. . a b \\w [^,]'), words(LITERALS), words(NAMED), brackets);
  const opening = mostly(words('( ( ( (?:'), words('(?> (?= (?! (?<= (?<! (?i: (?s: (?<user>'), 2);
  const atom = depth === 0 ? single : mostly(single, joined(opening, pattern(depth - 1), constant(')')), 1);
  const sequence = several(mostly(joined(atom, count), mostly(anchor, oddity, 12), 9), 1, 2);
  return mostly(sequence, several(mostly(sequence, constant(''), 5), 2, 2, '|'), 4);
}

const wholePattern = joined(
  words('^CN= CN= CN= (?i)cn= .*? .* (?s).*?'),
  pattern(2),
  words('.* .*$ (.*) (.*?) .*? (,.*)? (?s:.*) ([^,]*).* $'),
);
const piece = mostly(
  words(String.raw`$1 $1 $2 $0 $3 $12 $01 x - @ É \/ \, \$ \\`),
  fc.constantFrom('$', '$&', '$9$8', `\${user}`),
  20,
);
const rule = joined(
  constant('RULE:'),
  wholePattern,
  constant('/'),
  several(piece, 0, 4),
  mostly(words('/ / /L /U'), words('/l /LU'), 100),
);
const rules = joined(several(rule, 1, 2, ','), fc.constantFrom('', ',DEFAULT', ' , DEFAULT', ',', ',,DEFAULT'));
const letter = mostly(words('a a b b A 1'), fc.constantFrom(...'éß -./\n\r\u{1f400}', '\\,', '\\\\'), 4);
const subject = joined(constant('CN='), several(letter, 1, 5), fc.constantFrom('', '', ',OU=ab', ',OU=a,O=B'));

const [seed = 1, numRuns = 1] = process.argv.slice(2).map(Number);
for (const drawn of await fc.sample(fc.noBias(fc.record({ rules, subject })), { seed, numRuns }))
  process.stdout.write(`${escaped(drawn.rules)}\t${escaped(drawn.subject)}\n`);

/** Only printable ASCII remains. Every other UTF-16 unit becomes `%` and four hexadecimal digits. */
function escaped(text: string): string {
  return text.replace(/[^ -$&-~]/g, (unit) => `%${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
