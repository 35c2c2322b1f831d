/** Builds the command lines that correspond to what the console does. Users paste them into a shell. */
import { shellWord } from '../../base/text/shell-word.ts';
import { addressText } from '../../config/address.ts';
import { type NodeConfig, QUORATE } from '../../config/config.ts';
import type { WithCommandLine } from './api.ts';
import { asOf, type ConsoleNode } from './console-node.ts';

/**
 * `words` may contain text from users. With TLS, the command line names the configuration file, because that has the
 * certificates.
 */
export function commandLine(config: NodeConfig, ...words: readonly string[]): string {
  const own = config.endpoints.find(({ name }) => name === QUORATE);
  const isOpen = config.security.listeners.QUORATE.protocol === 'plaintext' && own !== undefined;
  // The file does not have the address of a shadow.
  const address = own !== undefined && (isOpen || config.nodeId < 0) ? ['--bootstrap-server', addressText(own)] : [];
  const line = ['quorate', ...(isOpen ? [] : ['-c', config.file]), ...words, ...address];
  return line.map(shellWord).join(' ');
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
