/**
 * Chooses how the node disconnects the clients of its broker. It also shuts down all sockets before a kill, because a
 * thread that waits for a disk keeps those of a killed process open.
 *
 * The means `pidfd` works whatever the JVM does. Where it is forbidden, as in most containers, the JVM gets an agent
 * (`java/socket-agent`). That cannot run while the JVM has stopped all its threads, for example for a garbage
 * collection that waits for the disk.
 */

import { fileURLToPath } from 'node:url';
import { QuorateError } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import { packageFile } from '../../../base/package-files.ts';
import { IS_LINUX } from '../../../base/platform.ts';
import { tryAgent } from '../../checks/java-trial.ts';
import type { SupervisedProcess } from '../../children/child-process.ts';
import { AgentSockets } from './sockets/agent-sockets.ts';
import type { ChildSockets } from './sockets/child-sockets.ts';
import { pidfdProblem } from './sockets/pidfd-problem.ts';
import { PidfdSockets } from './sockets/pidfd-sockets.ts';
import { SocketCalls } from './sockets/socket-calls.ts';

const AGENT_JAR = fileURLToPath(packageFile('bin/socket-agent.jar'));
const WAY_OUT = 'Install Quorate with its optional packages, and allow pidfd_getfd (docs/deploy.md)';

export interface SocketShutdown {
  readonly means: 'pidfd' | 'agent' | 'none';
  /** Why a better means is not used, and what to do; null: this is the best one. */
  readonly limit: string | null;
  /** The broker's JVM must be started with this option; null: with none. */
  readonly javaOption: string | null;
  /** Call this once for each process. */
  socketsOf(child: SupervisedProcess, log: Log): ChildSockets;
}

export async function chooseSocketShutdown(): Promise<SocketShutdown> {
  if (!IS_LINUX) return noShutdown('only Linux has the means. Run the node on Linux');
  const noPidfd = await pidfdProblem();
  if (noPidfd === null) return pidfdShutdown();
  const noAgent = await agentProblem();
  return noAgent === null ? agentShutdown(noPidfd) : noShutdown(`${noPidfd}, and ${noAgent}. ${WAY_OUT}`);
}

export function noShutdown(limit: string): SocketShutdown {
  const refuse = (): Promise<never> => Promise.reject(new QuorateError('UNKNOWN_SERVER_ERROR', limit));
  const sockets: ChildSockets = {
    shutDown: refuse,
    divert: refuse,
    sweep: refuse,
    disconnectFrom: refuse,
    spare: () => {},
  };
  return { means: 'none', limit, javaOption: null, socketsOf: () => sockets };
}

function pidfdShutdown(): SocketShutdown {
  const calls = new SocketCalls();
  return {
    means: 'pidfd',
    limit: null,
    javaOption: null,
    socketsOf: (child, log) => new PidfdSockets(calls, child, log),
  };
}

/** `noPidfd`: why the better means cannot be used. */
export function agentShutdown(noPidfd: string): SocketShutdown {
  const limit = `${noPidfd}. ${WAY_OUT}`;
  const socketsOf = ({ channel }: SupervisedProcess): ChildSockets => new AgentSockets(channel, limit);
  return { means: 'agent', limit, javaOption: `-javaagent:${AGENT_JAR}`, socketsOf };
}

/** Why the socket agent cannot be used, as a clause; null: it can. */
export async function agentProblem(): Promise<string | null> {
  if (/[\s"=]/.test(AGENT_JAR)) return `Java's options cannot name ${AGENT_JAR}, which has a blank, a quote or "="`;
  const error = await tryAgent(`-javaagent:${AGENT_JAR}=trial`);
  return error && `the agent, which needs Java 11 with the module java.instrument, does not run (${error})`;
}
