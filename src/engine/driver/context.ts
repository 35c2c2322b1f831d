/**
 * What the driver offers to its parts: its ports and options, the log, and the ways to call back into it. No part takes
 * all of it. Each declares its dependencies: the members that it uses, and the methods of raft and the machine that it
 * calls.
 */

import type { Failure } from '../../base/error.ts';
import type { Offset } from '../../base/ids.ts';
import type { Limiter } from '../../base/limiter.ts';
import type { Log } from '../../base/log.ts';
import type { Lag } from '../../controller/access/client.ts';
import type { CrashDetector } from '../../controller/brokers/crash-detector.ts';
import type { Now } from '../../controller/outcome.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import type { RoleChangeReason } from '../../raft/role-change-reason.ts';
import type { LeaderAddress } from '../../schema/descriptions.ts';
import type { DriverOptions, DriverPorts } from './options.ts';
import type { RecoveredNode } from './recover-node.ts';

export interface DriverContext extends Omit<DriverPorts, 'scheduler'>, RecoveredNode {
  readonly options: DriverOptions;
  /**
   * The limits of the active controller, which is recreated with the state while the count of refusals continues.
   * Heartbeats have their own limit, so that neither kind of command blocks the other. Consensus checks the limit of
   * uncommitted bytes, but the active controller counts the refusals, because a transaction waits for space instead.
   */
  readonly limiters: Readonly<Record<'commands' | 'heartbeats' | 'uncommittedBytes', Limiter>>;
  /** The evidence about brokers' processes, which outlives the state. */
  readonly crashes: CrashDetector;
  readonly report: Log;
  readonly now: () => Now;
  /** Replaces the state by that of a snapshot. */
  readonly replaceState: (state: MetadataState) => void;
  /** The end of the committed records outside of an open transaction. */
  readonly stableOffset: () => Offset;
  /** Why this node has not caught up since its start; null: it has. */
  readonly lag: () => Lag | null;
  readonly leader: () => LeaderAddress | null;
  /** Carries out the effects of consensus. */
  readonly runEffects: () => void;
  /** Gives up leadership, once the present command is finished. */
  readonly resign: (reason: RoleChangeReason) => void;
  /** Requests a turn. */
  readonly wake: () => void;
  /** Runs `work` within the next turn, or `stopping` if there are no more turns. */
  readonly withinTurn: (work: () => void, stopping: (why: Failure) => void) => void;
  /** Runs callbacks that come later: does nothing once the node has stopped, and stops the node if they throw. */
  readonly guard: (work: () => void) => void;
  /** Whether the node has stopped sending. */
  readonly isStopped: () => boolean;
  readonly fatal: (error: Error) => void;
}
