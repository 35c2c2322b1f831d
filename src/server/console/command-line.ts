/** Builds the command lines that correspond to what the console does. Users paste them into a shell. */

import { shellWord } from '../../base/text/shell-word.ts';
import type { BrokerLogin } from '../../brokers/broker-login.ts';
import { addressText } from '../../config/address.ts';
import { type NodeConfig, QUORATE } from '../../config/config.ts';
import type { WithCommandLine } from './api.ts';
import { asOf, type ConsoleNode } from './console-node.ts';

/** Stands for the user's own file with a login, in the format of Kafka's clients. */
const CLIENT_FILE = 'client.properties';

/**
 * `words` may contain text from users. With TLS or passwords, the command line names the configuration file, because
 * that has the certificates and the login.
 */
export function commandLine(config: NodeConfig, ...words: readonly string[]): string {
  const own = config.endpoints.find(({ name }) => name === QUORATE);
  const { listeners, client } = config.security;
  const { protocol, sasl } = listeners.QUORATE;
  const needsPassword = sasl !== null && protocol !== 'mtls';
  const needsFile = (needsPassword && client.sasl === null && !sasl.java?.ofNodes) || hasShadowToken(config);
  const login = needsFile ? ['--command-config', CLIENT_FILE] : [];
  const isOpen = protocol === 'plaintext' && !needsPassword && own !== undefined;
  // The file does not have the address of a shadow.
  const address = own !== undefined && (isOpen || config.nodeId < 0) ? ['--bootstrap-server', addressText(own)] : [];
  const line = ['quorate', ...(isOpen ? [] : ['-c', config.file]), ...words, ...address, ...login];
  return line.map(shellWord).join(' ');
}

/** Only the port of a shadow can ask for a password that its listener's settings do not have. */
function hasShadowToken({ nodeId, ports, security }: NodeConfig): boolean {
  return nodeId < 0 && security.listeners.QUORATE.sasl === null && ports.some((port) => port.security.sasl !== null);
}

/** Which controller answers, and the command that prints the same. */
export function withCommandLine(
  node: Pick<ConsoleNode, 'config' | 'driver' | 'followsKafkaAs'>,
  ...command: readonly string[]
): WithCommandLine {
  return { asOf: asOf(node), command: commandLine(node.config, ...command) };
}

/** For commands that read this controller's files. They must run on its machine. */
export function offlineCommandLine({ file, nodeId }: NodeConfig, ...words: readonly string[]): string {
  return ['quorate', ...words, '-c', file, '--node-id', String(nodeId)].map(shellWord).join(' ');
}

/** The command line of Kafka's own tool that prints the same. */
export function toolLine({ brokers, tls, users }: BrokerLogin, tool: string, ...words: readonly string[]): string {
  // The consumer of Kafka 3 has only this name for the option.
  const option = tool === 'kafka-console-consumer' ? '--consumer.config' : '--command-config';
  const login = tls === null && users.length === 0 ? [] : [option, CLIENT_FILE];
  return [tool, '--bootstrap-server', brokers.map(addressText).join(','), ...login, ...words].map(shellWord).join(' ');
}
