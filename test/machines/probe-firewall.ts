/**
 * A firewall that lets only brokers reach one node's broker from the other nodes, so their probes never get a response.
 * It recognizes brokers by their group id.
 */
import { addressOf, NODE_IDS, type NodeId } from './addresses.ts';
import { type Command, runCommand } from './command.ts';
import type { Machines } from './machines.ts';
import { LISTENER_PORTS } from './node-properties.ts';

const BROKER_GROUP = 4242;
const GUARDED: NodeId = 3;
const OTHERS = NODE_IDS.filter((node) => node !== GUARDED);

/** Put this before the command of each broker. */
export const AS_BROKER: Command = ['setpriv', `--regid=${BROKER_GROUP}`, '--clear-groups'];

export function refuseProbes(machines: Machines): void {
  const target = `ip daddr ${addressOf(GUARDED)} tcp dport { ${LISTENER_PORTS.CLIENTS}, ${LISTENER_PORTS.REPLICAS} }`;
  const rules = [
    'add table ip firewall',
    'add chain ip firewall output { type filter hook output priority 0; }',
    `add rule ip firewall output ${target} meta skgid != ${BROKER_GROUP} counter drop`,
  ];
  for (const node of OTHERS) runCommand([...machines.wrapper(node), 'nft', rules.join('\n')]);
}

/** Whether the firewall has dropped packets of each other node. */
export function hasRefusedProbes(machines: Machines): boolean {
  return OTHERS.every((node) => /packets [1-9]/.test(runCommand([...machines.wrapper(node), 'nft', 'list ruleset'])));
}
