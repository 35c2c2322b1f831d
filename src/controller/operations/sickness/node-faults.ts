/**
 * Finds what a node sees wrong with its own disks and broker.
 *
 * Invariants:
 * 1. A broker is frozen only if its own node gets no response, no other node gets one, and it shows no life.
 * 2. A flush alone is no reason to act, because Kafka does not wait for it. Nor is a disk that is busy with other work.
 * 3. A flush that waits shows a hung device for as long as the broker has been stuck too. Its heartbeats do not count
 *    against that, because they need no disk.
 * 4. Appends that are slow while a flush waits at an idle device count as stuck. Linux still lets a few writes through.
 * 5. A slow disk never hides a hang, because only a hang lets the controller act.
 */
import { LASTING_MS } from '../../../base/brokers/watch-times.ts';
import type { DiskSighting } from '../../../schema/commands/commands.ts';
import { allDisksHungMs, isStallOfDisk } from '../../../schema/stalls.ts';
import { CONFIRMING_SEVERITY, type Severity, severityOfHang } from './severity.ts';
import { type Finding, isSlow, observation, type Symptom, secondsText } from './symptoms.ts';
import { type Circumstances, linkText, MAX_SEEN, type Views } from './views.ts';
import type { WatchReport } from './watch-report.ts';

export function findOnOwnNode(report: WatchReport, views: Views | undefined, around: Circumstances): Finding | null {
  const { nodeId: brokerId } = report;
  const stallMs = around.ownStallMs(brokerId);
  const disks = around.checksDisks(report) ? report.disks.map((disk) => withThrottling(disk, report.disks)) : [];
  const appends = disks.filter(({ operation }) => operation === 'APPEND');
  // A broker that cannot flush cannot follow a new active controller. It goes on serving, but misses its session.
  const brokerStuckMs = around.hasMissedSession(brokerId) ? Number.POSITIVE_INFINITY : (views?.own?.waitingMs ?? 0);
  const stalls = disks.flatMap((disk) => stallOf(disk, brokerStuckMs) ?? []);
  const [worst] = stalls
    .map((disk) => ({ disk, severity: severityOfHang(disk, stallMs) }))
    .sort((a, b) => Number(isHung(b.severity)) - Number(isHung(a.severity)) || b.severity.value - a.severity.value);
  // A JVM also stands still while one of its threads waits for a busy disk.
  const mayBeFrozen = views?.defenders.length === 0 && !appends.some(({ isBusy }) => isBusy === true);
  const frozenMs = mayBeFrozen ? Math.min(views.own?.waitingMs ?? 0, around.lifelessMs(brokerId)) : 0; // invariant 1
  const frozen = severityOfHang({ waitingMs: frozenMs, slowForMs: 0 }, stallMs);
  // One hung disk of several stops the broker when all its request handlers wait for that disk.
  const stuckMs = Math.max(allDisksHungMs(disks), brokerStuckMs);
  const findingOf = (symptom: Symptom, { value, forMs }: Severity, seen: string): Finding => ({
    ...observation(brokerId, symptom, forMs, [seen, ...(views?.incoming ?? []).slice(0, MAX_SEEN).map(linkText)]),
    isCertain: value >= 1,
    mandate: isSlow({ symptom }) ? 'NOTHING' : 'AFTER_LOCK_OUT',
    hungMs: Math.max(frozenMs, ...stalls.map(({ waitingMs }) => waitingMs)),
    isDown: symptom === 'FROZEN' || (symptom === 'DISK_HUNG' && stuckMs >= stallMs),
  });
  // A hung disk soon blocks the broker's threads too. It is the cause, so it comes first.
  const isCause = (disk: Severity): boolean =>
    isHung(frozen) ? isHung(disk) : disk.value >= Math.max(CONFIRMING_SEVERITY, frozen.value); // invariant 5
  if (worst !== undefined && isCause(worst.severity)) {
    const { disk, severity } = worst;
    return findingOf(severity.isStall ? 'DISK_HUNG' : 'DISK_SLOW', severity, diskText(brokerId, disk, severity));
  }
  return frozen.value < CONFIRMING_SEVERITY ? null : findingOf('FROZEN', frozen, ownText(brokerId, frozenMs));
}

function isHung({ isStall, value }: Severity): boolean {
  return isStall && value >= 1;
}

/** Invariant 4. */
function withThrottling(disk: DiskSighting, all: readonly DiskSighting[]): DiskSighting {
  const flush = all.find(({ path, operation }) => path === disk.path && operation === 'FLUSH');
  if (disk.operation !== 'APPEND' || flush === undefined || flush.isBusy === true) return disk;
  return { ...disk, waitingMs: Math.max(disk.waitingMs, Math.min(disk.slowForMs, flush.waitingMs)) };
}

/** The part of a disk's delay that holds the broker up; null: none. */
function stallOf(disk: DiskSighting, brokerStuckMs: number): DiskSighting | null {
  if (isStallOfDisk(disk)) return disk;
  if (disk.isBusy === true) return null; // invariant 2
  return { ...disk, waitingMs: Math.min(disk.waitingMs, brokerStuckMs), slowForMs: 0 }; // invariant 3
}

/** A wait that is no reason to act, but so long that an operator must know. */
export function findLongWait(report: WatchReport, views: Views | undefined, around: Circumstances): Finding | null {
  const { nodeId, hasBroker, disks } = report;
  if (!hasBroker) return null;
  const disk = around.checksDisks(report) ? disks.find(({ waitingMs }) => waitingMs >= LASTING_MS) : undefined;
  if (disk !== undefined) {
    const seen = diskText(nodeId, disk, { isStall: true, forMs: disk.waitingMs });
    return observation(nodeId, 'DISK_SLOW', disk.waitingMs, [seen]);
  }
  const waitingMs = views?.defenders.length === 0 ? (views.own?.waitingMs ?? 0) : 0;
  return waitingMs < LASTING_MS ? null : observation(nodeId, 'FROZEN', waitingMs, [ownText(nodeId, waitingMs)]);
}

function diskText(nodeId: number, disk: DiskSighting, { isStall, forMs }: Omit<Severity, 'value'>): string {
  const what = `${disk.operation === 'APPEND' ? 'Writes' : 'Flushes'} of node ${nodeId} to ${disk.path}`;
  return `${what} have ${isStall ? 'been stuck' : 'been slow'} for ${secondsText(forMs)}.`;
}

function ownText(nodeId: number, forMs: number): string {
  return `Node ${nodeId} has had no response from its own broker for ${secondsText(forMs)}.`;
}
