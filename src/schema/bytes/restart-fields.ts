/** The fields of a rolling restart, which its record and its commands share. */
import type { RestartedNode, RestartJob, RestartStage, RestartState, StopTerms } from '../../metadata/restart-job.ts';
import { bool, enumOf, nodeId, repeated, string, uint32, uint64 } from '../fields.ts';
import { message } from '../message.ts';

export const stopTerms = message<StopTerms>({
  acceptsAllTopics: [1, bool],
  acceptedTopics: [2, repeated(string)],
  assumedMinimum: [3, uint32],
});

const restartedNode = message<RestartedNode>({
  nodeId: [1, nodeId],
  runId: [2, string],
  group: [3, uint32],
  stage: [4, enumOf<RestartStage>({ PENDING: 1, CURRENT: 2, DONE: 3 }, { noun: 'stage' })],
});

export const restartJob = message<RestartJob>({
  restartId: [1, uint32],
  state: [2, enumOf<RestartState>({ RUNNING: 1, COMPLETED: 2, CANCELLED: 3, FAILED: 4 }, { noun: 'state' })],
  nodes: [3, repeated(restartedNode)],
  terms: [4, stopTerms],
  problem: [5, string],
  startTimestampMs: [6, uint64],
});
