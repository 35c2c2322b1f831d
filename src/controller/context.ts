/** The context of the quorum's decisions. `operations/context.ts` extends it. */

import type { Random } from '../base/random.ts';
import type { Uuid } from '../base/uuid.ts';
import type { ReadonlyState } from '../metadata/readonly-state.ts';
import type { Client } from './access/client.ts';
import type { BrokerClients } from './brokers/broker-clients.ts';
import type { BrokerReturns } from './brokers/broker-returns.ts';
import type { BrokerSessions } from './brokers/broker-sessions.ts';
import type { CrashDetector } from './brokers/crash-detector.ts';
import type { OpenDepartures } from './brokers/open-departures.ts';
import type { ConfigChecks } from './configs/config-checks.ts';
import type { FileDefaults } from './configs/file-defaults.ts';
import type { FileMinimums } from './configs/file-minimums.ts';
import type { KeptView, MachinesView, MoversView, RunsView, SicknessView, SpaceView } from './operations-view.ts';
import type { ControllerOptions } from './options.ts';
import type { Now } from './outcome.ts';
import type { BusyTopics } from './partitions/busy-topics.ts';
import type { LogEndReports } from './partitions/log-end-reports.ts';
import type { TokenHmacs } from './security/token-hmacs.ts';
import type { MutationQuotas } from './topics/mutation-quotas.ts';

/** The parts of a controller that outlive a term of office. */
export interface LastingContext {
  /** The newest state, including uncommitted records. */
  readonly state: ReadonlyState;
  readonly options: ControllerOptions;
  readonly random: Random;
  /** A standby controller collects evidence too, so that it can fence as soon as it takes over. */
  readonly crashes: CrashDetector;
  /** The node reports them rarely, and a new active controller needs them at once. */
  readonly busyTopics: BusyTopics;
  /** A broker keeps its connections while the leadership goes and returns. */
  readonly brokerClients: BrokerClients;
  /** A cache that depends only on the state. */
  readonly tokenHmacs: TokenHmacs;
  /** A client's reassignments go on after a fail-over. */
  readonly otherMovers: MoversView;
  /** The shell fills it. null: nobody asks the brokers for the values in their files. */
  readonly fileMinimums: Pick<FileMinimums, 'get'> | null;
  /** The same for the other defaults for topics. */
  readonly fileDefaults: FileDefaults | null;
  /** The shell fills it too. Left out: nobody asks the brokers whether they use their stored configs. */
  readonly configChecks?: Pick<ConfigChecks, 'of'> | undefined;
  /** Queries the consensus layer. Useful only while this controller is active. */
  readonly otherControllers: () => readonly OtherController[];
  /** Whether this id belongs to a member of the quorum, as far as this controller knows. */
  readonly isController: (id: number) => boolean;
}

/** Adds the soft state of one term of office. On a standby controller, that is empty. */
export interface ControllerContext extends LastingContext {
  readonly sessions: BrokerSessions;
  readonly departures: OpenDepartures;
  readonly returns: BrokerReturns;
  readonly sickness: SicknessView;
  readonly mutations: MutationQuotas;
  readonly logEnds: LogEndReports;
  readonly space: SpaceView;
  readonly machines: MachinesView;
  readonly runs: RunsView;
  readonly kept: KeptView;
}

/** Another member of the quorum. */
export interface OtherController {
  readonly id: number;
  readonly directoryId: Uuid | null;
  readonly isVoter: boolean;
  /** null: it has not fetched since this controller became active. */
  readonly msSinceLastFetch: number | null;
  /** The highest level that it can read; null: not heard from since this controller became active. */
  readonly newestMetadataVersion: number | null;
  /** The same for quorate.version. */
  readonly newestQuorateVersion: number | null;
}

/** The context of a query about the state of brokers and partitions. */
export interface QueryContext extends ControllerContext {
  readonly now: Now;
  /** Whether this is the active controller. Only that one gets heartbeats. */
  readonly isActive: boolean;
}

/** The context of a single decision. */
export interface Decision extends ControllerContext {
  readonly now: Now;
  /** The offset of the first record of this decision. */
  readonly nextOffset: number;
  /** The client that has sent the command; null: there is none, or everybody may do everything on its listener. */
  readonly author: Client | null;
}
