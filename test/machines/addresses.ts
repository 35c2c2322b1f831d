/** The machines and their addresses. */

export const NODE_IDS = [1, 2, 3] as const;
export type NodeId = (typeof NODE_IDS)[number];

/** The applications run on `clients`, which has no disk of its own. */
export type MachineId = NodeId | 'clients';
export const MACHINE_IDS: readonly MachineId[] = [...NODE_IDS, 'clients'];

/** The range is reserved for benchmarks (RFC 2544). */
export function addressOf(machine: MachineId): string {
  return `198.18.0.${machine === 'clients' ? 100 : machine}`;
}
