/** The failures as plain data, which a test can draw from a seed, and the rules about them. */
import { addressOf, type MachineId, type NodeId } from './addresses.ts';

export type Failure =
  /** Packets from other machines to this TCP port are dropped. */
  | { readonly kind: 'blocked-port'; readonly node: NodeId; readonly port: number }
  /** Packets between the two machines are dropped, in both directions. */
  | { readonly kind: 'cut-link'; readonly node: NodeId; readonly peer: MachineId }
  /** The first packet of each new TCP connection to or from the machine is dropped. Old connections go on. */
  | { readonly kind: 'no-new-connections'; readonly node: NodeId; readonly direction: 'to' | 'from' }
  /** This share of the packets to and from the machine is dropped. */
  | { readonly kind: 'lost-packets'; readonly node: NodeId; readonly percent: number }
  /** The machine sends and receives at this rate. */
  | { readonly kind: 'slow-link'; readonly node: NodeId; readonly kilobitsPerSecond: number }
  /** Writes block in the kernel, where no signal ends them. */
  | { readonly kind: 'hung-disk'; readonly node: NodeId }
  /** The device completes no request. Writes block when the page cache is full, and then some reads do too. */
  | { readonly kind: 'hung-device'; readonly node: NodeId }
  | { readonly kind: 'full-disk'; readonly node: NodeId }
  | {
      readonly kind: 'capped-disk';
      readonly node: NodeId;
      readonly bytesPerSecond: number;
      readonly readBytesPerSecond?: number;
    }
  /** All processes share this part of one processor. */
  | { readonly kind: 'cpu-limit'; readonly node: NodeId; readonly processors: number }
  /** The same for the JVM alone. */
  | { readonly kind: 'slow-jvm'; readonly node: NodeId; readonly processors: number }
  /** The node's program gets SIGSTOP. Its children go on. */
  | { readonly kind: 'frozen-program'; readonly node: NodeId }
  /** The node's program gets SIGKILL, but not its children. */
  | { readonly kind: 'killed-program'; readonly node: NodeId }
  /** The JVM gets SIGSTOP. */
  | { readonly kind: 'frozen-jvm'; readonly node: NodeId }
  /** The JVM gets SIGTERM. */
  | { readonly kind: 'stopped-jvm'; readonly node: NodeId }
  /** The node's program gets SIGTERM. */
  | { readonly kind: 'stopped-node'; readonly node: NodeId }
  /** The JVM gets SIGKILL. */
  | { readonly kind: 'killed-jvm'; readonly node: NodeId }
  /** All processes get SIGKILL. The kernel still resets their connections. */
  | { readonly kind: 'killed-node'; readonly node: NodeId }
  /** All processes end, and no packet reports it. Unlike a loss of power, this keeps writes that are not flushed. */
  | { readonly kind: 'lost-machine'; readonly node: NodeId };

/** What the switch drops during these failures, as matches of nftables. */
export function droppedPackets(failures: readonly Failure[]): readonly string[] {
  return failures.flatMap((failure) => {
    const own = addressOf(failure.node);
    if (failure.kind === 'blocked-port') return [`ip daddr ${own} tcp dport ${failure.port}`];
    if (failure.kind === 'no-new-connections')
      return [`ip ${failure.direction === 'to' ? 'daddr' : 'saddr'} ${own} tcp flags & (syn | ack) == syn`];
    if (failure.kind === 'lost-machine') return [`ip saddr ${own}`, `ip daddr ${own}`];
    if (failure.kind === 'lost-packets')
      return ['saddr', 'daddr'].map((end) => `ip ${end} ${own} numgen random mod 100 lt ${failure.percent}`);
    if (failure.kind !== 'cut-link') return [];
    const peer = addressOf(failure.peer);
    return [`ip saddr ${own} ip daddr ${peer}`, `ip saddr ${peer} ip daddr ${own}`];
  });
}

/** Whether the node's program must stay down once it has ended. */
export function preventsStart({ kind }: Failure): boolean {
  return /^(stopped|killed)-/.test(kind) || kind === 'lost-machine' || kind === 'full-disk';
}

/** Why `failure` cannot begin during the `active` ones; null: it can. */
export function conflictOf(failure: Failure, active: readonly Failure[]): string | null {
  // The switch's rules are written again after each change, so these overlap freely.
  if (['blocked-port', 'cut-link', 'no-new-connections'].includes(failure.kind)) return null;
  const other = active.find(
    (one) => one.node === failure.node && (one.kind === failure.kind || (isOfDisk(one) && isOfDisk(failure))),
  );
  return other === undefined ? null : `node ${failure.node} already has the failure ${other.kind}; mend it first`;
}

/** A disk has one failure at a time: filling or emptying a hung disk would block the test itself. */
function isOfDisk({ kind }: Failure): boolean {
  return kind === 'hung-disk' || kind === 'hung-device' || kind === 'full-disk';
}
