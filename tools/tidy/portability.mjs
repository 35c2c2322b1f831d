// Keeps the core pure, and keeps Node out of the code that the simulator runs.
import { findInCode, finding, isInside } from './source.mjs';

/** @typedef {import('./source.mjs').Source} Source */

/** These folders use no clock, randomness, I/O, timers or promises. */
const PURE = [
  'src/raft',
  'src/metadata',
  'src/controller',
  'src/planner',
  'src/brokers/core',
  'src/client/core',
  'src/client/disks/disk-objections.ts',
  'src/client/health/counted-nodes.ts',
  'src/client/health/harm-problems.ts',
  'src/client/health/stop-verdict.ts',
  'src/client/health/voter-states.ts',
  'src/net/kafka/wire',
  'src/net/kafka/log',
  'src/server/admission/connection-counts.ts',
  'src/server/admission/connection-limits.ts',
  'src/server/admission/node-program.ts',
  'src/server/admission/rate-window.ts',
  'src/migration/follower/core',
  'src/node/disks/copy-plan.ts',
  'src/node/disks/gone-directories.ts',
  'src/node/disks/removal-verdict.ts',
  'src/node/maintenance/backup/choose-copy.ts',
  'src/node/maintenance/broker-copy/copy-verdict.ts',
  'src/node/watch/delay-meter.ts',
  'src/node/watch/disconnections.ts',
  'src/node/watch/overload-meter.ts',
  'src/node/watch/own-stall.ts',
  'src/node/reports/report-pace.ts',
];
/** These folders do not depend on Node. */
const PORTABLE = [
  ...PURE,
  'src/migration/kafka-files',
  'src/base',
  'src/schema',
  'src/engine/storage',
  'src/engine/driver',
  'src/server/kafka',
  'src/migration/follower',
  'src/migration/listener',
  'src/server/metrics',
];
/** The adapters: the only files in portable folders that may use Node. */
const ADAPTERS = [
  'src/base/io/in-turns.ts',
  'src/base/io/user-file.ts',
  'src/base/platform.ts',
  'src/base/remove-tree.ts',
  'src/engine/storage/node-disk.ts',
  'src/engine/storage/directory-lock.ts',
  'src/migration/listener/stand-in-listener.ts',
  'src/server/kafka/connection.ts',
  'src/server/kafka/listener.ts',
  'src/server/metrics/process-metrics.ts',
  'src/schema/bounded-reader.ts',
];
const IMPURE =
  /\b(Date|Math\.random|setTimeout|setInterval|setImmediate|queueMicrotask|process|console|Promise|performance|async|await)\b/g;

/** @param {Source} source */
export function impureCode(source) {
  if (!isInside(source.file, PURE)) return [];
  return findInCode(source, IMPURE, (name) => `a pure folder must not use ${name}; take the value as an argument`);
}

/** @param {Source} source */
export function nodeDependencies(source) {
  if (!isInside(source.file, PORTABLE) || isInside(source.file, ADAPTERS)) return [];
  /** @param {string} name */
  const message = (name) => `a portable folder must not use ${name}; move this code to an adapter`;
  const modules = source.imports.filter(({ text }) => text.startsWith('node:'));
  return [
    ...modules.map(({ text, start }) => finding(source, start, message(text))),
    ...findInCode(source, /\bBuffer\b|\brequire(?=\()/g, message),
  ];
}
