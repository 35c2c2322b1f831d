/** The machines and their addresses. */

export const NODE_IDS = [1, 2, 3] as const;
/** These machines exist only in a cluster whose controllers run apart from its brokers. */
export const CONTROLLER_IDS = [4, 5, 6] as const;
export const ALL_NODE_IDS = [...NODE_IDS, ...CONTROLLER_IDS] as const;
export type NodeId = (typeof ALL_NODE_IDS)[number];

/** The applications run on `clients`, which has no disk of its own. */
export type MachineId = NodeId | 'clients';
export const MACHINE_IDS: readonly MachineId[] = [...ALL_NODE_IDS, 'clients'];

/** The range is reserved for benchmarks (RFC 2544). */
export function addressOf(machine: MachineId): string {
  return `198.18.0.${machine === 'clients' ? 100 : machine}`;
}
