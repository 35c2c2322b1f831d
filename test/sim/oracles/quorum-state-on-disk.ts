import type { NodeId } from '../../../src/base/ids.ts';
import { QUORUM_STATE } from '../../../src/engine/storage/layout.ts';
import type { ByteImage } from '../world/byte-image.ts';
import type { Witness } from './oracle.ts';

/** The quorum state that a voter would have after a power loss. */
export interface DurableQuorumState {
  readonly epoch: number;
  /** null: no vote. */
  readonly votedId: NodeId | null;
}

/** Reads the bytes without the product's own code. */
export function durableQuorumState(witness: Witness, node: NodeId): DurableQuorumState {
  const file = witness.disk(node).names.durableFile(QUORUM_STATE);
  return file === undefined ? { epoch: 0, votedId: null } : quorumStateIn(file.durable);
}

export function quorumStateIn(bytes: ByteImage): DurableQuorumState {
  const text = new TextDecoder().decode(bytes.read(0, bytes.size));
  const epoch = Number(/"leaderEpoch"\s*:\s*(\d+)/.exec(text)?.[1] ?? 0);
  const voted = Number(/"votedId"\s*:\s*(-?\d+)/.exec(text)?.[1] ?? -1);
  return { epoch, votedId: voted < 0 ? null : voted };
}
