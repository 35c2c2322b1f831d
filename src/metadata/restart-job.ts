/** The rolling restart that runs, or else the last one. */
import type { MapView } from './cow-map.ts';
import { EntityTable } from './entity-tables.ts';

/** FAILED: the job has stopped at a node, and has left the later ones alone. */
export type RestartState = 'RUNNING' | 'COMPLETED' | 'CANCELLED' | 'FAILED';

/** CURRENT: it is the node's turn. DONE: it has started again, and has caught up. */
export type RestartStage = 'PENDING' | 'CURRENT' | 'DONE';

/** A node of a rolling restart. */
export interface RestartedNode {
  readonly nodeId: number;
  /** The run of the node when the job began. A node that reports another one has restarted. */
  readonly runId: string;
  /** Nodes with the same number restart together. */
  readonly group: number;
  readonly stage: RestartStage;
}

/** What the operator has said for the check before each stop. */
export interface StopTerms {
  /** The outage of all topics without a replica to spare is accepted. */
  readonly acceptsAllTopics: boolean;
  /** Otherwise that of these topics. */
  readonly acceptedTopics: readonly string[];
  /** The min.insync.replicas of brokers that the controller cannot ask; 0: the job waits for them. */
  readonly assumedMinimum: number;
}

/** A rolling restart. */
export interface RestartJob {
  /** Restarts are counted from 1. */
  readonly restartId: number;
  readonly state: RestartState;
  readonly nodes: readonly RestartedNode[];
  readonly terms: StopTerms;
  /** Why it has failed. Otherwise empty. */
  readonly problem: string;
  /** Milliseconds since 1970. */
  readonly startTimestampMs: number;
}

/** Replaces the rolling restart. Kafka does not have this record. */
export interface RestartJobRecord {
  readonly kind: 'RestartJob';
  readonly job: RestartJob;
}

const KEY = 'newest';

export class RestartJobTable extends EntityTable<RestartJob, object> {
  protected readonly keyOf = (): string => KEY;
}

interface RestartJobs {
  readonly restartJobs: MapView<RestartJob>;
}

export function newestRestart({ restartJobs }: RestartJobs): RestartJob | null {
  return restartJobs.size === 0 ? null : (restartJobs.get(KEY) ?? null);
}

export function runningRestart(state: RestartJobs): RestartJob | null {
  const job = newestRestart(state);
  return job?.state === 'RUNNING' ? job : null;
}

export function nodesAt({ nodes }: RestartJob, ...stages: readonly RestartStage[]): readonly RestartedNode[] {
  return nodes.filter(({ stage }) => stages.includes(stage));
}

export function idsOf(nodes: readonly { readonly nodeId: number }[]): readonly number[] {
  return nodes.map(({ nodeId }) => nodeId);
}

/** For example "node 1" or "nodes 1, 4". */
export function nodesText(nodeIds: readonly number[]): string {
  return `${nodeIds.length === 1 ? 'node' : 'nodes'} ${nodeIds.join(', ')}`;
}

/** For the hash of the state. */
export function valuesOfRestart(job: RestartJob): readonly unknown[] {
  const nodes = job.nodes.map(({ nodeId, runId, group, stage }) => [nodeId, runId, group, stage]);
  const terms = [job.terms.acceptsAllTopics, job.terms.acceptedTopics, job.terms.assumedMinimum];
  return [job.restartId, job.state, nodes, terms, job.problem, job.startTimestampMs];
}
