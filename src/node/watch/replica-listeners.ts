/** Chooses the listeners at which a node probes a broker, above all the one that the broker's followers use. */
import { addressText, isLoopbackHost } from '../../config/address.ts';
import type { BrokerListener } from '../../metadata/records.ts';
import type { WatchedBroker } from '../../schema/commands/node-reports.ts';

/** A controller's file need not name that listener. These are its usual names, and then Kafka's default. */
const USUAL_NAMES = [/REPLICA|INTER.?BROKER/i, /^BROKER/i, /INTERNAL|INSIDE/i, /^PLAINTEXT$/i];
const MAX_CLIENT_LISTENERS = 2;

export interface ListenerChoice {
  /** The name of the listener in the node's file; null: the file names none. */
  readonly name: string | null;
  /** The broker that this node runs; null: none. */
  readonly ownBrokerId: number | null;
}

/** By the id of the broker. Leaves out a broker whose address may lead to another one. */
export function replicaListeners(
  watched: readonly WatchedBroker[],
  { name, ownBrokerId }: ListenerChoice,
): ReadonlyMap<number, BrokerListener> {
  const chosen = watched.flatMap(({ brokerId, listeners }) => {
    const listener = listeners.find((each) => each.name === name) ?? likeliest(listeners);
    return listener === undefined || listener.port === 0 ? [] : [[brokerId, listener] as const];
  });
  // Brokers that share a loopback address are on different machines, and the one on this machine would respond.
  const isShared = (listener: BrokerListener): boolean =>
    isLoopbackHost(listener.host) &&
    chosen.some(([, other]) => other !== listener && addressText(other) === addressText(listener));
  return new Map(chosen.filter(([brokerId, listener]) => brokerId === ownBrokerId || !isShared(listener)));
}

/** The broker's first other listeners that have the same meaning on every machine. */
export function clientListeners(
  all: readonly BrokerListener[],
  forReplicas: BrokerListener,
): readonly BrokerListener[] {
  return all
    .filter((one) => one !== forReplicas && one.port !== 0 && !isLoopbackHost(one.host))
    .slice(0, MAX_CLIENT_LISTENERS);
}

function likeliest(listeners: readonly BrokerListener[]): BrokerListener | undefined {
  const remote = listeners.filter(({ host }) => !isLoopbackHost(host));
  const usable = remote.length > 0 ? remote : listeners;
  return USUAL_NAMES.flatMap((usual) => usable.filter(({ name }) => usual.test(name)))[0] ?? usable[0];
}
