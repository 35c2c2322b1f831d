/**
 * Chooses how the node disconnects the clients of its broker. It also shuts down all sockets before a kill, because a
 * thread that waits for a disk keeps those of a killed process open.
 *
 * `pidfd-shutdown.ts` works whatever the JVM does. Where it is forbidden, as in most containers, the JVM gets an agent
 * (`agent/SocketAgent.java`). That cannot run while the JVM has stopped all its threads, for example for a garbage
 * collection that waits for the disk.
 */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { messageOf } from '../../base/error.ts';
import { packageFile } from '../../base/package-files.ts';
import type { SupervisedProcess } from '../child-process.ts';
import { javaProgram } from './kafka-release.ts';
import { PidfdShutdown, pidfdProblem } from './pidfd-shutdown.ts';

const AGENT_JAR = fileURLToPath(packageFile('bin/socket-agent.jar'));
/** A JVM that only pauses needs no agent, so the kill must not wait long. */
const AGENT_TIMEOUT_MS = 500;
const TRIAL_TIMEOUT_MS = 30_000;
const WAY_OUT = 'Install Quorate with its optional packages, and allow pidfd_getfd (docs/deploy.md)';

export interface SocketShutdown {
  readonly means: 'pidfd' | 'agent' | 'none';
  /** Why a better means is not used, and what to do; null: this is the best one. */
  readonly limit: string | null;
  /** The broker's JVM must be started with this option; null: with none. */
  readonly javaOption: string | null;
  /**
   * With `ports`, ends only the connections to these. Resolves with why the sockets may still be open, and what to do;
   * null: they are shut down.
   */
  run(child: SupervisedProcess, ports?: readonly number[]): Promise<string | null>;
}

export async function chooseSocketShutdown(): Promise<SocketShutdown> {
  if (process.platform !== 'linux') return noShutdown('only Linux has the means. Run the node on Linux');
  const noPidfd = await pidfdProblem();
  if (noPidfd === null) return pidfdShutdown();
  const noAgent = await agentProblem();
  return noAgent === null ? agentShutdown(noPidfd) : noShutdown(`${noPidfd}, and ${noAgent}. ${WAY_OUT}`);
}

export function noShutdown(limit: string): SocketShutdown {
  return { means: 'none', limit, javaOption: null, run: async () => limit };
}

function pidfdShutdown(): SocketShutdown {
  const pidfd = new PidfdShutdown();
  const run = async ({ runningPid }: SupervisedProcess, ports?: readonly number[]): Promise<string | null> => {
    try {
      if (runningPid !== null)
        await (ports === undefined ? pidfd.shutDown(runningPid) : pidfd.disconnect(runningPid, ports));
      return null;
    } catch (thrown) {
      return `${messageOf(thrown)}. Java must still run, as the node's user and without capabilities of its own`;
    }
  };
  return { means: 'pidfd', limit: null, javaOption: null, run };
}

/** `noPidfd`: why the better means cannot be used. */
export function agentShutdown(noPidfd: string): SocketShutdown {
  const limit = `${noPidfd}. ${WAY_OUT}`;
  const run = async (child: SupervisedProcess, ports?: readonly number[]): Promise<string | null> =>
    (await child.requestOnChannel(ports?.join() ?? 'all', AGENT_TIMEOUT_MS))
      ? null
      : `the agent in the JVM did not respond, and ${limit}`;
  return { means: 'agent', limit, javaOption: `-javaagent:${AGENT_JAR}`, run };
}

/** An agent that fails would keep the broker from starting, so another JVM tries it. */
async function agentProblem(): Promise<string | null> {
  if (/[\s=]/.test(AGENT_JAR)) return `Java's options cannot name ${AGENT_JAR}, which has a blank or "="`;
  const args = ['-Xmx32m', `-javaagent:${AGENT_JAR}=trial`, '-version'];
  return new Promise((resolve) => {
    execFile(javaProgram(), args, { timeout: TRIAL_TIMEOUT_MS }, (error) =>
      resolve(error === null ? null : 'the agent does not run: it needs Java 11 with the module java.instrument'),
    );
  });
}
