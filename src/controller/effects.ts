/** What the active controller asks of its shell, apart from writing records. */
import type { BrokerRegistration } from '../metadata/brokers.ts';
import type { Grace } from './brokers/failover-grace.ts';
import type { DiskRequest } from './operations/moves/disk-reports.ts';
import type { StopRequest } from './operations/restart/restart-turn.ts';
import type { SicknessNotice } from './operations/sickness/sickness-notices.ts';
import type { LogEndRequest } from './partitions/log-end-reports.ts';

// The shell gets the types of the operations' effects, and of their results, only from here.
export type { DiskResult } from './operations/moves/disk-reports.ts';
export type { StopCheck } from './operations/restart/restart-turn.ts';
export type { SpaceResult } from './operations/space/space-reports.ts';
export type { DiskRequest, SicknessNotice, StopRequest };

export type ControllerEffect =
  /** Healing has a new reason to wait. */
  | { readonly kind: 'logHealingWait'; readonly reason: string }
  | { readonly kind: 'logGrace'; readonly grace: Grace }
  | { readonly kind: 'logSickness'; readonly notice: SicknessNotice }
  /** The result goes to `noteLogEnds`. */
  | { readonly kind: 'requestLogEnds'; readonly request: LogEndRequest }
  /** The result goes to `noteDisks`. */
  | { readonly kind: 'requestDisks'; readonly request: DiskRequest }
  /** The result goes to `noteSpace`. */
  | { readonly kind: 'requestSpace'; readonly broker: BrokerRegistration }
  /** A rolling restart asks whether nodes may stop. The result goes to `noteStopCheck`. */
  | { readonly kind: 'checkStop'; readonly request: StopRequest };
