/** Checks that the ports of a node can be bound, or are in use by the node itself. */
import { messageOf } from '../../base/error.ts';
import { type Address, addressText } from '../../config/address.ts';
import { brokerHolder } from '../../directories/broker-directories.ts';
import { holderOf, javaHolderOf } from '../../engine/storage/directory-lock.ts';
import { hasCode } from '../../engine/storage/node-disk.ts';
import { jmxPort } from '../../jvm/java-options.ts';
import { addressesToBind, isNotHere } from '../../net/port/port.ts';
import { tryPort } from '../bind-error.ts';
import type { ConfiguredNode } from '../configured-node.ts';
import { type Finding, ok, problem } from './doctor-finding.ts';

interface Listener {
  readonly name: string;
  readonly address: Address;
  /** The process of this node that may have the port now; null: none runs. */
  readonly holder: number | null;
}

/** `knownPid`: the process in which the node is known to run. Only Linux shows who has the lock of a broker. */
export async function checkListeners(
  node: ConfiguredNode,
  knownPid: number | null = null,
): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  // One after the other, or two listeners could take the same port from each other.
  for (const listener of listenersOf(node, knownPid)) findings.push(await checkListener(listener));
  return findings;
}

function listenersOf({ controller, broker, around }: ConfiguredNode, knownPid: number | null): readonly Listener[] {
  const kafka = broker === null ? null : (brokerHolder(broker)?.pid ?? knownPid);
  const listeners: Listener[] = [];
  if (controller !== null) {
    const { dir, ports, http } = controller;
    const own = holderOf(dir);
    // Before an adoption, Kafka's own controller has these ports.
    const holder = own ?? (broker === null ? javaHolderOf(dir) : kafka);
    listeners.push(...ports.map((address) => ({ name: address.names.join(', '), address, holder })));
    if (http !== null) listeners.push({ name: 'HTTP', address: http, holder: own });
  }
  if (broker !== null) {
    const port = jmxPort(around.environment);
    listeners.push(...broker.listeners.map((address) => ({ name: "the broker's listener", address, holder: kafka })));
    if (controller === null && broker.http !== null)
      listeners.push({ name: 'HTTP', address: broker.http, holder: kafka });
    if (port !== null) listeners.push({ name: "the broker's JMX port", address: { host: '', port }, holder: kafka });
  }
  return listeners;
}

async function checkListener({ name, address, holder }: Listener): Promise<Finding> {
  const what = `${name} ${addressText(address)}`;
  const error = await bindFailure(address);
  if (error === null) return ok('listener', `${what} is free`);
  if (!hasCode(error, 'EADDRINUSE')) {
    const todo = 'check that it is an address of this machine, and that this user may use the port';
    return problem('listener', `${what} cannot be bound (${messageOf(error)}): ${todo}`);
  }
  if (holder !== null) return ok('listener', `${what} is in use, and this node is running (process ${holder})`);
  return problem('listener', `${what} is in use by another program: stop it, or use another port`);
}

/** null: it can be bound. As at the start, it is enough if some addresses of a name are on this machine. */
async function bindFailure({ host, port }: Address): Promise<unknown> {
  const results: unknown[] = [];
  try {
    for (const address of await addressesToBind(host)) results.push(await tryPort(address ?? '', port));
  } catch (thrown) {
    return thrown;
  }
  const errors = results.filter((result) => typeof result !== 'number');
  return errors.find((error) => !isNotHere(error)) ?? (errors.length === results.length ? errors[0] : null);
}
