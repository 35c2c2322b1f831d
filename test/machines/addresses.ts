/** The machines and their addresses. */

export const NODE_IDS = [1, 2, 3] as const;
/** The machines of the controllers, if they run apart from the brokers. */
export const CONTROLLER_IDS = [4, 5, 6] as const;
/** A cluster in racks has a broker on each of these. */
export const ALL_NODE_IDS = [...NODE_IDS, ...CONTROLLER_IDS, 7, 8, 9, 10, 11, 12] as const;
export type NodeId = (typeof ALL_NODE_IDS)[number];

/** The applications run on `clients`, which has no disk of its own. */
export type MachineId = NodeId | 'clients';
export const MACHINE_IDS: readonly MachineId[] = [...ALL_NODE_IDS, 'clients'];

/** The range is reserved for benchmarks (RFC 2544). */
export function addressOf(machine: MachineId): string {
  return `198.18.0.${machine === 'clients' ? 100 : machine}`;
}
