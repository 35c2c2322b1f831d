/** The words for a listener and its verdict, for health and for restarts. */
import { UNCHECKED_LISTENERS } from '../base/unchecked-listeners.ts';
import type { BrokerListener } from '../metadata/records.ts';
import type { ListenerId, ListenerVerdict } from './commands/listener-checks.ts';

/** For example "listener CLIENTS of broker 2". It is unique, so it also serves as a key. */
export function listenerText({ nodeId, role, name }: ListenerId): string {
  return `listener ${name} of ${role.toLowerCase()} ${nodeId}`;
}

/** host:port, with brackets around an IPv6 address. */
export function listenerAddress({ host, port }: Pick<BrokerListener, 'host' | 'port'>): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** The cause, and the ways out. */
export function listenerFailureText(verdict: ListenerVerdict): string {
  const { name, address, detail, certificate } = verdict;
  const what = `${listenerText(verdict)} does not work${address === null ? '' : ` at ${address}`}: ${detail}`;
  const command = `quorate configs alter --broker-defaults --add-config ${UNCHECKED_LISTENERS}=${name}`;
  const excuse =
    certificate === null ? 'If that is intended, as behind a firewall' : 'Only if all its clients accept that';
  return `${what}. ${excuse}, run: ${command}`;
}
