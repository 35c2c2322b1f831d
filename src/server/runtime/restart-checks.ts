/** Answers the active controller's "may these nodes stop?" during a rolling restart, as `cluster ok-to-stop` would. */
import { setTimeout as sleep } from 'node:timers/promises';
import { errorOf, isFailure, messageOf } from '../../base/error.ts';
import { isBrokerServing } from '../../brokers/probe/is-serving.ts';
import { checkStop } from '../../client/health/check-stop.ts';
import type { StopCheckPorts } from '../../client/health/observe-nodes.ts';
import { leadershipsOf } from '../../client/partitions/demotions.ts';
import type { StopRequest, StopResult } from '../../controller/operations/restart/restart-turn.ts';
import type { Driver } from '../../engine/driver/driver.ts';
import type { Command, Replies } from '../../schema/commands/commands.ts';

type Admin = StopCheckPorts['admin'];

interface Time extends Pick<StopCheckPorts, 'pause'> {
  /** On the driver's monotonic clock. */
  nowMs(): number;
}

const REAL_TIME: Time = { nowMs: () => performance.now(), pause: sleep };

/** Call this several times a second. Returns the check that it has begun, if any. That never rejects. */
export function serveRestartCheck(driver: Driver, time: Time = REAL_TIME): Promise<void> | null {
  const request = driver.takeStopRequest();
  if (request === null) return null;
  const sentMs = time.nowMs();
  return checkRestartStop(adminOf(driver), request, time)
    .catch((thrown: unknown): StopResult => ({ kind: 'no', why: messageOf(thrown), isLasting: false }))
    .then((result) => driver.noteStopCheck(request, { result, sentMs, endedMs: time.nowMs() }));
}

export async function checkRestartStop(
  admin: Admin,
  { nodeIds, runningIds, terms }: StopRequest,
  { pause }: Time = REAL_TIME,
): Promise<StopResult> {
  const requestMinimums: StopCheckPorts['requestMinimums'] = async (brokers) =>
    brokers.map(({ brokerId, minInsyncReplicas: known }) => [
      brokerId,
      known?.value ?? (terms.assumedMinimum || (known?.problem ?? 'the broker has not been asked yet')),
    ]);
  const acceptNoSpare = terms.acceptsAllTopics ? 'all' : terms.acceptedTopics;
  const { movablePartitions } = await leadershipsOf(admin, runningIds);
  const options = { acceptNoSpare, awaitsHeartbeats: false } as const;
  const { problems } = await checkStop({ admin, requestMinimums, isBrokerServing, pause }, nodeIds, options);
  const problem = problems.find(({ isLasting }) => isLasting) ?? problems[0];
  if (problem === undefined) return { kind: 'yes', movablePartitions };
  // The remedy names topics, which not every reader of the job may know.
  const why = `${problem.message}; see: quorate cluster ok-to-stop --id ${nodeIds.join()}`;
  return { kind: 'no', why, isLasting: problem.isLasting };
}

/** It needs no login, and fails once this controller is no longer the active one. */
function adminOf(driver: Driver): Admin {
  return {
    execute: <C extends Command>(command: C) =>
      new Promise<Replies[C['kind']]>((resolve, reject) =>
        driver.submit(command, (result) =>
          result.kind === 'failed' ? reject(errorOf(result.failure)) : resolve(result.reply as Replies[C['kind']]),
        ),
      ),
    describeQuorum: () =>
      new Promise((resolve, reject) =>
        driver.describeQuorum((result) => (isFailure(result) ? reject(errorOf(result)) : resolve(result))),
      ),
  };
}
