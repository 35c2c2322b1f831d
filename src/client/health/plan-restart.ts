/** Finds out what a rolling restart would do, and what stands in its way. It changes nothing. */
import { QuorateError } from '../../base/error.ts';
import { firstNames } from '../../base/text/sentences.ts';
import { idsOf, nodesText } from '../../metadata/restart-job.ts';
import type { PlannedNode, StartRestartCommand, StartRestartReply } from '../../schema/commands/restarts.ts';
import type { StopOptions } from './check-stop.ts';
import { beginCheck, describeImpact, observeNodes, type StopCheckPorts } from './observe-nodes.ts';
import { evaluateStop, partitionsText, type StopVerdict } from './stop-verdict.ts';

const POLL_MS = 250;
/** A node gives up its check sooner. The racks check in turn, so this counts from the last result. */
const CHECKS_TIMEOUT_MS = 360_000;
const MAX_NAMED_TOPICS = 20;

export interface RestartChoice extends StopOptions {
  /** Left out: all. */
  readonly id?: readonly number[] | undefined;
  readonly byRack?: boolean | undefined;
  readonly acceptChange?: readonly string[] | undefined;
}

export interface RestartPlan {
  /** In the expected order. */
  readonly groups: readonly (readonly PlannedNode[])[];
  /** Why the job cannot begin, each with its way out. */
  readonly problems: readonly string[];
  /** What it would have to wait for now. */
  readonly waits: readonly string[];
  /** The partitions without a replica to spare, whether their outage is accepted or not. */
  readonly outages: readonly string[];
  readonly raisesQuorateVersion: boolean;
  /** Starts the job. */
  readonly command: StartRestartCommand;
}

/** Is called again and again with the nodes that still check their files. */
type OnWait = (nodeIds: readonly number[], waitedMs: number) => void;

export async function planRestart(ports: StopCheckPorts, choice: RestartChoice, onWait: OnWait): Promise<RestartPlan> {
  const { admin } = ports;
  const { id: nodeIds = [], byRack = false, acceptNoSpare = [], minInsyncReplicas: given } = choice;
  const acceptsAllTopics = acceptNoSpare === 'all';
  const terms = { acceptsAllTopics, acceptedTopics: acceptsAllTopics ? [] : acceptNoSpare, assumedMinimum: 0 };
  const command = {
    kind: 'StartRestart',
    nodeIds,
    byRack,
    terms,
    acceptedKeys: choice.acceptChange,
    checksAgain: false,
    validateOnly: false,
  } as const;
  const { nodes, raisesQuorateVersion } = await untilChecked(ports, command, onWait);
  const numbers = [...new Set(nodes.map(({ group }) => group))];
  const groups = numbers.map((number) => nodes.filter(({ group }) => group === number));
  const { first, registered } = await beginCheck(ports, (all) => all);
  const findings = await observeNodes(ports, {
    first,
    registered,
    awaitedIds: first.voters.map(({ id }) => id),
    isNeeded: () => true,
    probesBrokers: false,
    asksMinimums: given === undefined,
  });
  const verdicts: StopVerdict[] = [];
  for (const ids of groups.map(idsOf))
    verdicts.push(evaluateStop(findings, ids, await describeImpact(admin, findings, ids, given), acceptNoSpare));
  const obstacles = verdicts.flatMap((verdict) =>
    verdict.problems.map(({ code, message, remedy, isLasting }) => ({
      text: `without ${nodesText(verdict.nodeIds)}, ${message}. ${remedy}`,
      // The job assumes the minimums that are found here, so none may be missing.
      isFinal: isLasting || code === 'min-isr-unknown',
    })),
  );
  const minimums = findings.minimums.map(([, value]) => (typeof value === 'number' ? value : 0));
  return {
    groups,
    problems: [
      ...nodes.flatMap(({ problem }) => problem ?? []),
      ...obstacles.flatMap(({ text, isFinal }) => (isFinal ? [text] : [])),
    ],
    waits: obstacles.flatMap(({ text, isFinal }) => (isFinal ? [] : [text])),
    outages: verdicts.flatMap(outagesOf),
    raisesQuorateVersion,
    command: { ...command, terms: { ...terms, assumedMinimum: Math.max(given ?? 0, ...minimums) } },
  };
}

async function untilChecked(
  { admin, pause }: StopCheckPorts,
  command: StartRestartCommand,
  onWait: OnWait,
): Promise<StartRestartReply> {
  let progress = { awaitedCount: Number.POSITIVE_INFINITY, atMs: 0 };
  for (let waitedMs = 0; ; waitedMs += POLL_MS) {
    const reply = await admin.execute({ ...command, checksAgain: waitedMs === 0, validateOnly: true });
    const awaited = idsOf(reply.nodes.filter(({ isAwaited }) => isAwaited));
    if (awaited.length === 0) return reply;
    if (awaited.length < progress.awaitedCount) progress = { awaitedCount: awaited.length, atMs: waitedMs };
    if (waitedMs - progress.atMs >= CHECKS_TIMEOUT_MS) {
      const what = `the check of ${nodesText(awaited)} hangs, or waits for one that does`;
      throw new QuorateError('REQUEST_TIMED_OUT', `${what}; run quorate doctor there`);
    }
    onWait(awaited, waitedMs);
    await pause(POLL_MS);
  }
}

function outagesOf({ nodeIds, topics }: StopVerdict): readonly string[] {
  const effects = [
    ['offline', 'offline'],
    ['underMinIsr', 'no writes with acks=all'],
  ] as const;
  return effects.flatMap(([harm, effect]) => {
    const names = topics
      .filter((topic) => topic[harm].withoutSpare > 0)
      .map((topic) => `${topic.name} (partition ${partitionsText(topic[harm])})`);
    return names.length === 0
      ? []
      : [`${effect} without ${nodesText(nodeIds)}: ${firstNames(names, MAX_NAMED_TOPICS)}`];
  });
}
