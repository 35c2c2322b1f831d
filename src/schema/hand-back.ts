/** PrepareHandBack: the request that one node sends to the others when it begins a rolling hand-back. */
import { bool, enumOf, epoch, nodeId, offset, repeated, string } from './fields.ts';
import { message } from './message.ts';
import type { ValueOf } from './shape.ts';

export const handBackRequest = message({
  clusterId: [1, string],
  /** The voters as the sender knows them. */
  voterIds: [2, repeated(nodeId)],
  /** Only checks the node, and reports how far it has come. */
  dryRun: [3, bool],
});
export type HandBackRequest = ValueOf<typeof handBackRequest>;

export const handBackProgress = message({
  /**
   * `CONTROLLER`: Quorate's controller still runs. `STAND_IN`: the node waits for Kafka's leader, but its broker may
   * still fetch from other nodes. `READY`: its broker asks only its own node.
   */
  step: [1, enumOf({ CONTROLLER: 1, STAND_IN: 2, READY: 3 })],
  /** The end of a stand-in's log. */
  endOffset: [2, offset],
  endEpoch: [3, epoch],
});
export type HandBackProgress = ValueOf<typeof handBackProgress>;

/** Serves the request on one node. Throws a QuorateError that names the way out, if the node cannot take part. */
export type PrepareHandBack = (request: HandBackRequest) => HandBackProgress;
