/** Decides from a node's report how soon the active controller needs it. */
import {
  JUST_BEGUN_MS,
  SUSPECT_AFTER_MS,
  URGENT_FOR_MS,
  WORTH_REPORT_AFTER_MS,
} from '../../base/brokers/watch-times.ts';
import type { BrokerSighting, Delay, ReportNodeCommand } from '../../schema/commands/node-reports.ts';

/** `urgent`: a stall has begun recently. `moderate`: the controller does not act on any of the delays now. */
export type Pace = 'urgent' | 'moderate' | 'calm';

export function isWorthReport({ waitingMs, slowForMs }: Delay): boolean {
  return waitingMs >= WORTH_REPORT_AFTER_MS || slowForMs > 0;
}

export function paceOf(report: ReportNodeCommand): Pace {
  const delays = [...report.disks, ...sightingsOf(report)].filter(isWorthReport);
  if (delays.length === 0) return 'calm';
  return delays.some(({ waitingMs }) => waitingMs >= SUSPECT_AFTER_MS && waitingMs < URGENT_FOR_MS)
    ? 'urgent'
    : 'moderate';
}

/** Whether `current` says something that the controller, which has `sent`, must learn at once. */
export function hasNews(sent: ReportNodeCommand, current: ReportNodeCommand): boolean {
  if (sent.isOverloaded !== current.isOverloaded || sent.listeners !== current.listeners) return true;
  if (sent.run?.check !== current.run?.check || sent.run?.isStopping !== current.run?.isStopping) return true;
  if (sent.run?.hasFailedStart !== current.run?.hasFailedStart) return true;
  const [sentBrokers, brokers] = [sightingsOf(sent), sightingsOf(current)];
  if (sent.disks.length !== current.disks.length || sentBrokers.length !== brokers.length) return true;
  return (
    current.disks.some((disk, index) => hasChanged(sent.disks[index], disk)) ||
    brokers.some((broker, index) => {
      const before = sentBrokers[index];
      const isSame = before?.brokerEpoch === broker.brokerEpoch && before.hasResponded === broker.hasResponded;
      return !isSame || hasChanged(before, broker);
    })
  );
}

/** At all listeners. */
export function sightingsOf({ brokers, clientPorts = [] }: ReportNodeCommand): readonly BrokerSighting[] {
  return [...brokers, ...clientPorts];
}

function hasChanged(sent: Delay | undefined, current: Delay): boolean {
  if (sent === undefined || isWorthReport(sent) !== isWorthReport(current)) return true;
  // The controller must not be left with a wait that has ended.
  return sent.waitingMs >= JUST_BEGUN_MS && current.waitingMs < sent.waitingMs;
}
