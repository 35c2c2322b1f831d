/** Runs a node, and replaces its process if it has stopped for a rolling restart. */
import { resolve } from 'node:path';
import { ENVIRONMENT } from '../../config/environment/environment-source.ts';
import { ServiceManager } from '../../server/runtime/service-manager.ts';
import { requireStartable } from '../checks/check-node.ts';
import type { ConfiguredNode } from '../configured-node.ts';
import type { NodeHost } from '../node-host.ts';
import type { FirstStartOptions } from '../prepare-node.ts';
import { kafkaHomeOf, readInstallation } from './installation.ts';
import { CAN_RESTART, OwnProgram } from './own-program.ts';
import { OwnRun } from './own-run.ts';

export type StartOrCheck = FirstStartOptions & { readonly checkRestart?: true };

/** `run` gets null if the node has no process of its own. Returns the exit code. */
export async function runRestartable(
  io: NodeHost,
  node: ConfiguredNode,
  options: StartOrCheck,
  run: (own: OwnRun | null) => Promise<number>,
): Promise<number> {
  if (options.checkRestart === true) {
    await requireStartable(io, node, options.formatIfEmpty === true ? 'formatAndRestart' : 'restart');
    io.err(`${CAN_RESTART}\n`);
    return 0;
  }
  if (io.argv === undefined) return run(null);
  const env = { ...node.around.environment };
  // For systemd the service has never stopped, so its watchdog runs during this start.
  if (env.QUORATE_RESTARTED !== undefined)
    new ServiceManager((_level, event, detail) => io.err(`warning: ${event}: ${JSON.stringify(detail)}\n`)).ready();
  const program = new OwnProgram(io.argv);
  const hasBroker = node.broker !== null;
  const paths = {
    program: program.path,
    file: node.file === ENVIRONMENT ? null : resolve(node.file),
    environmentFile: env.QUORATE_ENVIRONMENT_FILE || null,
    kafkaHome: kafkaHomeOf(env, hasBroker),
  };
  const own = new OwnRun({ program, paths, started: await readInstallation(paths), env, hasBroker });
  const exitCode = await run(own);
  if (own.next !== null && exitCode === 0)
    await program.replace({ ...own.next, QUORATE_RESTARTED: 'true' }, io.interrupted);
  return exitCode;
}
