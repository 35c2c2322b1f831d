/** The part of a node's report that is about sick brokers. Types only. */
import type { ReportNodeCommand } from '../../../schema/commands/node-reports.ts';

type Sender = 'nodeId' | 'hasBroker';
type Sightings = 'isOverloaded' | 'hasBusyDisk' | 'disks' | 'brokers' | 'clientPorts';
type ResultsOfOrders = 'canLockOut' | 'lockOutId' | 'logsRead';

export type WatchReport = Pick<ReportNodeCommand, Sender | Sightings | ResultsOfOrders>;
