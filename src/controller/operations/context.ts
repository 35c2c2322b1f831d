/**
 * The context of the operations. It is that of the quorum, with the whole state of each operation in place of its view
 * (`../operations-view.ts`). Both are the same object at run time.
 */

import type * as quorum from '../context.ts';
import type { OtherMovers } from './healing/other-movers.ts';
import type { KeptTable } from './kept/kept-table.ts';
import type { RecentDeletions } from './kept/recent-deletions.ts';
import type { Restores } from './kept/restores.ts';
import type { ListenerReports } from './listeners/listener-reports.ts';
import type { DiskReports } from './moves/disk-reports.ts';
import type { MachineReports } from './reports/machine-reports.ts';
import type { NodeRuns } from './restart/node-runs.ts';
import type { SickBrokers } from './sickness/sick-brokers.ts';
import type { SpaceReports } from './space/space-reports.ts';

/** The parts of a controller that outlive a term of office. */
export interface LastingContext extends quorum.LastingContext {
  /** A standby controller notes them too, because the active one may die before the nodes have heard of them. */
  readonly deletions: RecentDeletions;
  readonly otherMovers: OtherMovers;
}

/** Adds the soft state of one term of office. On a standby controller, that is empty. */
export interface ControllerContext extends LastingContext, Omit<quorum.ControllerContext, keyof LastingContext> {
  readonly sickness: SickBrokers;
  readonly disks: DiskReports;
  readonly space: SpaceReports;
  readonly listeners: ListenerReports;
  readonly machines: MachineReports;
  readonly runs: NodeRuns;
  readonly kept: KeptTable;
  readonly restores: Restores;
}

/** The context of a single decision. */
export interface Decision extends ControllerContext, Omit<quorum.Decision, keyof ControllerContext> {}
