/** Reports, findings and counts, with defaults for the fields that a test does not care about. */

import type { Closer } from '../../../../src/base/brokers/early-gate.ts';
import {
  type Dependents,
  noDependents,
  type Partitions,
} from '../../../../src/controller/operations/sickness/dependents.ts';
import { ClosedTopics } from '../../../../src/controller/operations/sickness/gate/closed-topics.ts';
import type { SickCase } from '../../../../src/controller/operations/sickness/sick-case.ts';
import { type Finding, observation, type Symptom } from '../../../../src/controller/operations/sickness/symptoms.ts';
import type { WatchReport } from '../../../../src/controller/operations/sickness/watch-report.ts';
import type { BrokerSighting, DiskSighting } from '../../../../src/schema/commands/commands.ts';

export function report(nodeId: number, fields: Partial<WatchReport> = {}): WatchReport {
  return { nodeId, hasBroker: true, isOverloaded: false, disks: [], brokers: [], ...fields };
}

/** By default, the broker responds promptly. */
export function sighting(brokerId: number, fields: Partial<BrokerSighting> = {}): BrokerSighting {
  return {
    brokerId,
    brokerEpoch: 0,
    address: `broker${brokerId}:9092`,
    hasResponded: true,
    waitingMs: 0,
    slowForMs: 0,
    ...fields,
  };
}

/** New connections to the broker fail. */
export function unreachable(brokerId: number, waitingMs = 2_600): BrokerSighting {
  return sighting(brokerId, { waitingMs, isUnreachable: true });
}

export function append(waitingMs: number, fields: Partial<DiskSighting> = {}): DiskSighting {
  return { path: '/data', operation: 'APPEND', waitingMs, slowForMs: 0, ...fields };
}

/** The topic t closes the gate. */
export function closedBy(closer: Closer): Pick<Dependents, 'closed'> {
  const closed = new ClosedTopics();
  closed.add(closer, 't');
  return { closed };
}

export const ONE_PARTITION: Readonly<Partitions> = { count: 1, example: 't-0' };

const TYPICAL: Partial<Record<Symptom, Partial<Finding>>> = {
  DISK_HUNG: { mandate: 'AFTER_LOCK_OUT', isDown: true, hungMs: 3_000 },
  FROZEN: { mandate: 'AFTER_LOCK_OUT', isDown: true, hungMs: 3_000 },
  LOST: { mandate: 'MOVES', isDown: true, blocked: 'REPLICAS', peers: [2, 3] },
  UNREACHABLE: { mandate: 'MOVES', blocked: 'REPLICAS', peers: [2, 3] },
  LINK_BROKEN: { mandate: 'MOVES', blocked: 'REPLICAS', peers: [2] },
};

/** A typical finding about broker 1, which has had this symptom for 3 s. */
export function finding(symptom: Symptom, fields: Partial<Finding> = {}): Finding {
  return { ...observation(1, symptom, 3_000, []), ...TYPICAL[symptom], ...fields };
}

export function dependents(fields: Partial<Dependents> = {}): Dependents {
  return { ...noDependents(false, 0), ...fields };
}

export function orderLockOut({ removal }: SickCase, nowMs: number): void {
  removal.advance({ kind: 'lockOutOrdered', nowMs });
}

/** As after a survey that has found nothing to do. */
export function bringToRest(sick: SickCase, nowMs: number, found: Dependents = dependents()): void {
  sick.removal.advance({ kind: 'surveyBegan', nowMs });
  sick.noteSurvey(found);
  sick.removal.advance({ kind: 'nothingToDo' });
}
