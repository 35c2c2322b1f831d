// Rules about single constructs that Biome cannot check. Biome rejects `any`, `!` and focused tests.
import { findInCode, finding, isInside } from './source.mjs';

/** @typedef {import('./source.mjs').Source} Source */

/** The signature of an exported function or of a method, without a return type. Constants may infer their types. */
const NO_RETURN_TYPE =
  /^export (?:async )?function\b(?:.*|.*\n(?: .*\n)*)\) \{$|^ {2}(?:static |async |get |override )*(?!constructor\b)\w+(?:<.*>)?\(.*\) \{$/gm;
/** The only file that may create gRPC clients: it resets calls and closes connections in separate turns. */
const CLIENT_CHANNEL = 'src/net/channel/client-channel.ts';

/** @param {Source} source */
export function missingReturnTypes(source) {
  return isInside(source.file, ['src']) ? findInCode(source, NO_RETURN_TYPE, () => 'add a return type') : [];
}

/** @param {Source} source */
export function strayGrpcClients(source) {
  if (!isInside(source.file, ['src']) || source.file === CLIENT_CHANNEL) return [];
  return findInCode(source, /\bnew Client\(/g, () => `only ${CLIENT_CHANNEL} may create a gRPC client`);
}

/** Test files share their modules (test/setup/leaves-nothing.ts). @param {Source} source */
export function moduleMocks(source) {
  const mocks = /\bvi\.(mock|doMock|unmock|doUnmock|resetModules)\b/g;
  return findInCode(source, mocks, (call) => `${call} would affect other test files; pass in a fake instead`);
}

/** fast-check reports a failed property by a promise. @param {Source} source */
export function unawaitedProperties(source) {
  return findInCode(source, /(?<!\bawait )\bfc\.assert\(/g, () => 'await fc.assert, or this test cannot fail');
}

/** Skipped tests, notes about work to do, and comments that switch off the type checker. @param {Source} source */
export function unfinishedWork(source) {
  const notes = source.comments.flatMap(({ text, start }) =>
    [...text.matchAll(/\b(TODO|FIXME)\b|@ts-(expect-error|nocheck)\b/g)].map((match) =>
      finding(source, start + match.index, `resolve this ${match[0]}`),
    ),
  );
  return [...notes, ...findInCode(source, /\b(test|describe|it)\.skip\(/g, () => 'fix or delete this skipped test')];
}
