/** `quorate quorum history`: changes of leader and role, with their causes, as each controller saw them. */

import { QuorateError } from '../../base/error.ts';
import { textTable } from '../../base/text/text-table.ts';
import { timeText } from '../../base/text/time-text.ts';
import { orWhy, type SurveyedController, surveyControllers } from '../../client/health/survey.ts';
import type { ElectionHistory, RoleChange } from '../../schema/descriptions.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { idNumber, option } from '../options.ts';

/** A role change, and the controller that reported it. */
interface SeenChange extends RoleChange {
  readonly seenBy: number;
}

export const HISTORY = [
  option('--controller-id <id>', 'only changes that this controller has seen', idNumber),
] as const;

export async function history({ io, print }: CliContext, options: OptionsOf<typeof HISTORY>): Promise<void> {
  const results = await withAdmin(io, options, async (admin, bootstrap) => {
    const { controllers } = await surveyControllers(admin, bootstrap);
    return Promise.all(
      wanted(controllers, options.controllerId).map(async ({ address, status }) => ({
        address,
        outcome: typeof status === 'string' ? status : await orWhy(() => admin.describeElectionHistory({ address })),
      })),
    );
  });
  for (const { outcome } of results)
    if (typeof outcome === 'string') io.err(`warning: the history of one controller is missing: ${outcome}\n`);
  const histories = results.flatMap(({ outcome }) => (typeof outcome === 'string' ? [] : [outcome]));
  if (histories.length === 0) {
    const queried = results.map(({ address }) => address).join(', ');
    throw new QuorateError('UNREACHABLE', `no controller returned its history; asked: ${queried}`);
  }
  const changes = mergedByTime(histories);
  print({ changes }, () => historyLines(changes));
}

function wanted(controllers: readonly SurveyedController[], id: number | undefined): readonly SurveyedController[] {
  if (id === undefined) return controllers;
  const found = controllers.filter((controller) => controller.id === id);
  if (found.length > 0) return found;
  const reachable = controllers.filter(({ status }) => typeof status !== 'string');
  const ids = reachable.map((controller) => controller.id).join(', ');
  throw new QuorateError('UNREACHABLE', `controller ${id} does not answer; these do: ${ids}`);
}

/** Sorts by the controllers' clocks, but keeps the order of each controller's own changes. */
export function mergedByTime(histories: readonly ElectionHistory[]): SeenChange[] {
  const changes = histories.flatMap((history) => {
    let latestMs = 0;
    return history.changes.map((change) => {
      // If the clock was set back, the order must not change.
      latestMs = Math.max(latestMs, change.wallMs);
      return { key: latestMs, change: { ...change, seenBy: history.nodeId } };
    });
  });
  return changes.sort((a, b) => a.key - b.key).map(({ change }) => change);
}

function historyLines(changes: readonly SeenChange[]): string[] {
  return textTable(changes, {
    Time: (change) => timeText(change.wallMs),
    SeenBy: (change) => change.seenBy,
    Epoch: (change) => change.epoch,
    From: (change) => change.from,
    To: (change) => change.to,
    Leader: (change) => change.leaderId,
    Cause: (change) => change.cause,
    Reason: (change) => change.reason,
  });
}
