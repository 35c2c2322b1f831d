// The words that tidy rejects, each with the terms that an engineer would search for.

/**
 * @typedef {readonly (readonly [pattern: string, replacement: string])[]} WordList Patterns have no capturing groups.
 */

/** Rejected in names, messages, comments and pages. @type {WordList} */
export const BANNED_EVERYWHERE = [
  ['anew', 'again'],
  ['askers?', 'caller, client'],
  ['astray', 'misdirected'],
  ['ballots?', 'vote, quorum state'],
  ['chores?|errands?', 'task, admin operation'],
  ['fold(?:s|ed|ing)?', 'replay'],
  ['heed(?:s|ed)?', 'handle'],
  ['in vain', 'without success'],
  ['inquiry|inquiries', 'query'],
  ['judg(?:e|es|ed|ing)', 'check, evaluate, authorize'],
  ['laws?', 'invariant'],
  ['(?:im)?patien(?:ce|t|tly)', 'timeout, backoff, non-blocking'],
  ['plots?', 'fault sequence'],
  ['standstills?', 'stall'],
  ['strangers?', 'unknown node'],
  ['surroundings', 'environment'],
  ['takers?', 'handler'],
  ['unfold(?:s|ed|ing)?', 'expand'],
  ['untold', 'dropped, not logged'],
];

/** Ordinary English in a sentence, but rejected in identifiers and file names. @type {WordList} */
export const BANNED_IN_NAMES = [
  ['(?:un)?answer(?:s|ed|ing)?', 'response (on the wire), result (of a command)'],
  ['^most(?! complete| idle)', 'max'],
  ['questions?', 'query, read, request'],
  ['rooms?', 'capacity, budget, size limit'],
  ['somebody|whoever', 'client, user, node'],
  ['stands?(?! by|[ -]ins?\\b)', 'campaign, election deadline'],
  ['tells?|told', 'send, log, notify, report'],
  ['troubl(?:e|es|ed)', 'error, fault, problem'],
];

/**
 * Rejected in the manual and in the product's messages, which operators search in the words of the field. Words that
 * also have an ordinary meaning, such as "right", "log in" and "cut off", cannot be listed.
 *
 * @type {WordList}
 */
export const BANNED_FOR_OPERATORS = [
  ['(?<!certificate[\\s-]+)authorit(?:y|ies)', 'certificate authority, CA'],
  ['cur(?:e|es|ed)', 'fix'],
  ['disks? that forgets?', 'lost writes'],
  ['held back', 'what happens, such as "does not vote" or "gets no metadata"'],
  ['kafka files?', 'server.properties'],
  ['remarks?', 'note'],
  ['rights', 'permissions'],
  ['set back', 'rolled back'],
];

/**
 * Names that must stay because they are released, or belong to a library. `paths` limits where they may occur.
 *
 * @type {readonly { name: string, paths?: readonly string[] }[]}
 */
export const ALLOWED_NAMES = [
  // The library's API.
  { name: 'onTrouble' },
  // A flag of `log dump`, and a field of the protocol.
  { name: '--unfold' },
  { name: 'unfold', paths: ['src/cli/storage/log-commands.ts'] },
  { name: 'unfolded', paths: ['src/schema/follow-messages.ts', 'src/client', 'src/server/grpc', 'test'] },
  // The names of limits, in metrics and in the output of commands.
  { name: 'answer_bytes' },
  { name: 'read_offset_questions' },
  // A field of log lines.
  { name: 'untold', paths: ['src/server/runtime', 'src/base/log-events.ts', 'test/server/runtime'] },
  // Fields of the console's HTTP API.
  { name: 'judgedMs' },
  { name: 'trouble', paths: ['src/server/console', 'console/src/picture/partition-grid.tsx', 'test/server/console'] },
  // Names from the simulator's stored scenarios, and the names of random streams, which decide what a seed does.
  { name: 'errands', paths: ['test/sim'] },
  { name: 'disk plots', paths: ['test/sim/generate/generate.ts'] },
  { name: 'op.stranger', paths: ['test/sim/coverage'] },
  { name: 'rot.ballot', paths: ['test/sim/coverage'] },
  // The common name of the CA that `certs init` creates, and a value that is never shown.
  { name: 'Quorate authority' },
  { name: 'own rights', paths: ['src/server/access/console-user.ts'] },
  // Names in libraries.
  { name: 'uPlot' },
  { name: 'question', paths: ['src/cli/confirm.ts'] },
];
