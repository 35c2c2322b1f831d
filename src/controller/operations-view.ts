/**
 * All that the quorum knows of `operations/`. The quorum reads these facts and reports these events, and imports
 * nothing from there. `tools/tidy/layers.mjs` enforces that, and names the few files that join the two.
 */

import type { ClosingTopics } from '../base/brokers/early-gate.ts';
import type { BrokerRegistration } from '../metadata/brokers.ts';
import type { ReadonlyState } from '../metadata/readonly-state.ts';
import type { PartitionRecord } from '../metadata/records.ts';
import type { Topic } from '../metadata/topics.ts';
import type { DiskTotals } from '../planner/broker-space.ts';
import type { ReportNodeCommand, Sickness } from '../schema/commands/commands.ts';
import type { DeadCopies } from '../schema/commands/disk-space.ts';
import type { FailedStart, OutdatedNode } from '../schema/commands/node-run.ts';
import type { ControllerRack } from '../schema/commands/rack-risk.ts';
import type { LimitUse } from '../schema/machine-limits.ts';
import type { Now } from './outcome.ts';

/** The brokers that run, but do not work. */
export interface SicknessView {
  /** Elections treat these brokers as demoted. */
  readonly sidelinedIds: readonly number[];
  isSidelined(brokerId: number): boolean;
  /** Whether the broker has a symptom now, and the settings let the controller act on sick brokers. */
  showsSymptom(brokerId: number): boolean;
  /** What to tell an operator about the broker; null: it is not sick. */
  of(brokerId: number): Sickness | null;
  /** Whether a heartbeat must not unfence the broker. */
  isHeldFenced(brokerId: number): boolean;
  /** Whether its process or its disk hangs now. */
  hangs(brokerId: number): boolean;
  /** What the gate would say if the broker hung now; null: the controller would not act anyway. */
  describeGate(brokerId: number, now: Now): GateDescription | null;
  readonly reports: ProbeView;
  noteHeartbeat(broker: BrokerRegistration, nowMs: number): void;
  /** The broker was unfenced. */
  noteArrival(brokerId: number, nowMs: number): void;
  /** An operator has promoted the broker. */
  notePromotion(brokerId: number, nowMs: number): void;
}

export interface GateDescription {
  /** Whether the verdict is about to be renewed, because the nodes are reading their logs. */
  readonly isReading: boolean;
  readonly closers: readonly ClosingTopics[];
}

/** What the last reports of the nodes show. */
export interface ProbeView {
  /** Whether another node has had a response from the broker within this time. */
  hasResponded(brokerId: number, withinMs: number, nowMs: number): boolean;
}

export type ReportedDirectory = DiskTotals['directories'][number] & { readonly deadCopies?: DeadCopies };
export type MeasuredDirectory = ReportedDirectory & { readonly msUntilFull: number | null };

export type SpaceStatus =
  | { readonly kind: 'known'; readonly directories: readonly MeasuredDirectory[] }
  | { readonly kind: 'failed' | 'unknown'; readonly reason: string };

/** The free space of Kafka's brokers. New partitions avoid those that are nearly full. */
export interface SpaceView {
  statusOf(broker: BrokerRegistration, nowMs: number): SpaceStatus;
}

export type MachineReport = Pick<ReportNodeCommand, 'strayPartitions' | 'nearLimits' | 'setup'>;

export interface MeasuredFiles extends LimitUse {
  /** The number of the broker's replicas when the measurement arrived. */
  readonly replicas: number;
}

/** What the node of each broker has reported about its machine. null: nothing since the broker registered. */
export interface MachinesView {
  readonly controllerRacks: readonly ControllerRack[];
  of(broker: BrokerRegistration): MachineReport | null;
  /** The open files of the broker, which limit its partitions. */
  filesOf(broker: BrokerRegistration): MeasuredFiles | null;
}

/** The processes of the nodes. */
export interface RunsView {
  /** The nodes whose files or release have changed since their start. */
  outdated(nowMs: number): readonly OutdatedNode[];
  failedStarts(nowMs: number): readonly FailedStart[];
  /** The unfenced Kafka brokers whose nodes do not report, as when Kafka's own script has started them. */
  unsupervised(nowMs: number): readonly number[];
}

/** The deleted topics whose files the nodes keep. */
export interface KeptView {
  /** How long these topics are kept if one request deletes them now; 0: some partitions may not be kept at all. */
  keptForMs(topics: readonly Topic[], nowMs: number): number;
  /** How many restored topics exist that have not passed their check. */
  uncheckedRestores(now: Now): number;
  /** For each topic of which a node has files: the size of all its kept replicas. */
  keptSizes(now: Now): readonly number[];
}

/** Healing waits while a client moves replicas. */
export interface MoversView {
  /** A client has reassigned a partition to `target`. */
  noteRequest(state: ReadonlyState, before: PartitionRecord, target: readonly number[], nowMs: number): void;
  forgetBrokers(isGone: (brokerId: number) => boolean): void;
}
