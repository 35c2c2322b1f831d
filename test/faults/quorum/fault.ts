/** The faults of a quorum during one window, as data. Equal seeds give equal faults. Times are in milliseconds. */
import type { CrashMode } from '../../sim/world/sim-file.ts';

export type Who =
  | { readonly kind: 'leader' }
  /** The controller at this index. */
  | { readonly kind: 'controller'; readonly number: number };

/** A fault of the network. It lasts until the end of its window. */
export type NetworkFault =
  /** Nothing arrives from `who` at the others, or from the others at `who`. */
  | { readonly kind: 'one-way cut'; readonly who: Who; readonly way: 'out' | 'in' }
  | { readonly kind: 'isolation'; readonly who: Who; readonly clientsToo: boolean }
  /** Two controllers cannot reach each other, but `middle` reaches both. */
  | { readonly kind: 'bridge'; readonly middle: Who }
  /** Each controller reaches only the next one. */
  | { readonly kind: 'ring'; readonly backwards: boolean }
  | { readonly kind: 'delay'; readonly ms: number; readonly jitterMs: number }
  /** Everything from `who` arrives byte by byte. */
  | { readonly kind: 'drip'; readonly who: Who; readonly everyMs: number }
  /** Connections between controllers, and those of clients, are reset again and again. */
  | { readonly kind: 'resets'; readonly everyMs: number; readonly refuse: boolean };

/** A fault of a process. It lasts until the process works again, but not longer than its window. */
export type ProcessFault =
  /** SIGKILL. Then, each process loses some or all changes that were not flushed. */
  | {
      readonly kind: 'power loss';
      readonly who: Who | 'all';
      readonly leaves: readonly CrashMode[];
      readonly downMs: number;
      readonly times: number;
    }
  | { readonly kind: 'pause'; readonly who: Who; readonly forMs: number; readonly times: number }
  /** The n-th flush fails. The process must log this and end, and must work after a restart. */
  | { readonly kind: 'flush error'; readonly who: Who; readonly nth: number }
  | { readonly kind: 'no space'; readonly who: Who };

export type QuorumFault = NetworkFault | ProcessFault;

export interface FaultWindow {
  /** Time since the end of the window before. */
  readonly afterMs: number;
  readonly forMs: number;
  readonly faults: readonly QuorumFault[];
}
