/** `quorate cluster restart`: starts, follows or cancels a rolling restart. Exit code 10: it is not complete. */
import { usageError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import { counted } from '../../base/text/sentences.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import type { Admin } from '../../client/admin.ts';
import { describeBrokers } from '../../client/health/observe-nodes.ts';
import { type RunningRelease, releasesText, runningReleases } from '../../client/health/outdated-remarks.ts';
import { planRestart, type RestartPlan } from '../../client/health/plan-restart.ts';
import { surveyControllers } from '../../client/health/survey.ts';
import { isUnproven } from '../../metadata/demotions.ts';
import { idsOf, nodesAt, nodesText, type RestartJob } from '../../metadata/restart-job.ts';
import type { PlannedNode } from '../../schema/commands/restarts.ts';
import type { CliContext } from '../cli-context.ts';
import { command, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { unlessAborted } from '../moves/follow-job.ts';
import { DRY_RUN, option } from '../options.ts';
import { ACCEPT_NO_SPARE_OPTION, gatherIds, MIN_INSYNC_REPLICAS_OPTION, stopCheckPorts } from './ok-to-stop-command.ts';
import { isTransient } from './wait-option.ts';

const POLL_MS = 250;
const NOTE_INTERVAL_MS = 10_000;
const RAISES_LEVEL = 'The first restart raises quorate.version, so Quorate 0.3.0 can no longer run this cluster';

const OPTIONS = [
  option('--id <ids...>', 'only these nodes (default: all brokers and controllers)', gatherIds),
  option('--by-rack', 'restart the nodes of a rack together'),
  option(
    '--accept-change <keys>',
    'restart although these settings have changed in a risky way; give the names that the refused restart has printed, separated by commas',
    gatherKeys,
  ),
  ACCEPT_NO_SPARE_OPTION,
  MIN_INSYNC_REPLICAS_OPTION,
  BROKER_COMMAND_CONFIG,
  DRY_RUN,
  YES,
  option('--status', 'show the running restart, or the last one'),
  option('--follow', 'print the progress of the running restart until it ends'),
  option('--cancel', 'end the running restart; a node that is stopping still starts again'),
] as const;
type Options = OptionsOf<typeof OPTIONS>;
type Status = RestartJob & {
  readonly activity: string | null;
  /** The brokers that stay demoted after its end. */
  readonly unprovenIds: readonly number[];
  /** What the nodes run now. Left out unless the restart is complete. */
  readonly releases?: readonly RunningRelease[];
};

interface Connection {
  readonly admin: Admin;
  readonly bootstrap: readonly string[];
}

export const RESTART_COMMAND = command(
  'restart',
  'do a rolling restart of the nodes, so that changed files and new releases take effect',
  OPTIONS,
  restart,
);

function gatherKeys(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, ...text.split(',').map((key) => key.trim())];
}

function restart(context: CliContext, options: Options): Promise<void> {
  const choice =
    options.id ?? options.byRack ?? options.acceptChange ?? options.acceptNoSpare ?? options.minInsyncReplicas;
  if ([choice, options.status, options.follow, options.cancel].filter((given) => given !== undefined).length > 1)
    throw usageError('--status, --follow and --cancel are about the whole restart: give one of them alone');
  return withAdmin(context.io, options, async (admin, bootstrap) => {
    const cluster = { admin, bootstrap };
    if (options.cancel === true) return cancel(context, cluster, options);
    if (options.status !== true && options.follow !== true) return start(context, cluster, options);
    const status = await statusOf(cluster);
    if (options.follow === true) return follow(context, cluster, status.restartId, options);
    context.print(status, () => statusLines(status, options));
  });
}

async function start(context: CliContext, cluster: Connection, options: Options): Promise<void> {
  const { io } = context;
  const dryRun = options.dryRun === true;
  let nextNoteMs = 0;
  const { command: request, ...plan } = await planRestart(
    stopCheckPorts(io, cluster.admin, options),
    options,
    (nodeIds, waitedMs) => {
      if (waitedMs < nextNoteMs) return;
      nextNoteMs = waitedMs + NOTE_INTERVAL_MS;
      io.err(`checking the files and the installation of ${nodesText(nodeIds)}\n`);
    },
  );
  context.printItem({ ...plan, dryRun }, () => planLines(plan, dryRun));
  if (plan.problems.length > 0 || (dryRun && plan.waits.length > 0)) return context.exitWith(EXIT_CODES.unhealthy);
  if (dryRun) return;
  const what = `${counted(plan.groups.flat().length, 'node')} will restart`;
  await confirm(io, options, plan.raisesQuorateVersion ? `${what}. ${RAISES_LEVEL}` : what);
  await follow(context, cluster, (await cluster.admin.execute(request)).restartId, options);
}

async function cancel({ print }: CliContext, cluster: Connection, options: Options): Promise<void> {
  const dryRun = options.dryRun === true;
  const { restartId } = await cluster.admin.execute({ kind: 'CancelRestart', validateOnly: dryRun });
  const rest = dryRun ? [] : nextSteps(await statusOf(cluster), options);
  print({ restartId, dryRun }, () => [
    `Restart ${restartId} ${dryRun ? 'can be' : 'is'} cancelled. A node that is stopping still starts again.`,
    ...rest,
  ]);
}

async function follow(
  { io, printItem, exitWith }: CliContext,
  cluster: Connection,
  restartId: number,
  options: Options,
): Promise<void> {
  exitWith(EXIT_CODES.unhealthy);
  const repeatMs = new Map<string, number>();
  for (let printed = ''; !io.interrupted.aborted; await io.pause(POLL_MS, io.interrupted)) {
    try {
      const status = await unlessAborted(statusOf(cluster), io.interrupted);
      if (status === null) break;
      if (status.restartId !== restartId)
        throw new QuorateError(
          'RESOURCE_NOT_FOUND',
          `restart ${restartId} has ended, and another has begun; see --status`,
        );
      if (status.state === 'RUNNING' && status.activity === null) continue;
      const lines = statusLines(status, options);
      const text = lines.join('\n');
      // The cause of a wait may alternate between two other nodes.
      if (text === printed || io.monotonicMs() < (repeatMs.get(text) ?? 0)) continue;
      repeatMs.set(text, io.monotonicMs() + NOTE_INTERVAL_MS);
      printItem(status, () => lines);
      printed = text;
      if (status.state === 'COMPLETED') exitWith(EXIT_CODES.ok);
      if (status.state !== 'RUNNING') return;
    } catch (thrown) {
      if (!isTransient(thrown)) throw thrown;
      if (thrown.message !== printed) io.err(`waiting: ${thrown.message}\n`);
      printed = thrown.message;
    }
  }
  io.err('note: the restart goes on; use quorate cluster restart with --follow or --cancel\n');
}

async function statusOf({ admin, bootstrap }: Connection): Promise<Status> {
  const { job, activity } = await admin.execute({ kind: 'DescribeRestart' });
  if (job === null)
    throw new QuorateError(
      'RESOURCE_NOT_FOUND',
      'there has been no rolling restart; quorate cluster restart begins one',
    );
  if (job.state === 'RUNNING') return { ...job, activity, unprovenIds: [] };
  const brokers = await describeBrokers(admin);
  if (job.state === 'COMPLETED') {
    const { controllers } = await surveyControllers(admin, bootstrap);
    return { ...job, activity, unprovenIds: [], releases: runningReleases(controllers, brokers) };
  }
  return {
    ...job,
    activity,
    unprovenIds: brokers.flatMap(({ brokerId, demotion }) => (isUnproven(demotion) ? [brokerId] : [])),
  };
}

/** A text that several nodes have is shown once. */
function byNodes(nodes: readonly PlannedNode[], field: 'differences' | 'warnings'): readonly string[] {
  return [...new Set(nodes.flatMap((node) => node[field]))].map((text) => {
    const nodeIds = idsOf(nodes.filter((node) => node[field].includes(text)));
    return `${nodesText(nodeIds.toSorted((a, b) => a - b))}: ${text}`;
  });
}

function planLines(plan: Omit<RestartPlan, 'command'>, dryRun: boolean): readonly string[] {
  const labelled = (label: string, texts: readonly string[]): string[] => texts.map((text) => label.padEnd(10) + text);
  return [
    ...plan.groups.flatMap((nodes, index) => {
      const changes = [...new Set(nodes.flatMap((node) => node.changes))].join(', and ');
      return labelled(`Turn ${index + 1}:`, [`${nodesText(idsOf(nodes))}${changes && ` (${changes})`}`]);
    }),
    ...labelled('Change:', byNodes(plan.groups.flat(), 'differences')),
    ...labelled('Warning:', byNodes(plan.groups.flat(), 'warnings')),
    ...labelled('Outage:', plan.outages),
    ...labelled('Not yet:', plan.waits),
    ...labelled('Problem:', plan.problems),
    ...(dryRun && plan.raisesQuorateVersion ? [`${RAISES_LEVEL}.`] : []),
    ...(dryRun || plan.problems.length > 0 ? ['No node was restarted.'] : []),
  ];
}

function statusLines(status: Status, options: Options): string[] {
  const { restartId, state, nodes, problem, activity, releases = [] } = status;
  const done = `${nodesAt(status, 'DONE').length} of ${counted(nodes.length, 'node')} done`;
  if (state === 'COMPLETED')
    return [
      ...(releases.length > 0 ? [`${releasesText(releases)}.`] : []),
      `Restart ${restartId} is complete: ${done}.`,
    ];
  if (state === 'RUNNING')
    return [activity === null ? done : `${done}; ${nodesText(idsOf(nodesAt(status, 'CURRENT')))}: ${activity}`];
  const end = state === 'FAILED' ? `has stopped with ${done}: ${problem}` : `was cancelled with ${done}.`;
  return [`Restart ${restartId} ${end}`, ...nextSteps(status, options)];
}

function nextSteps(status: Status, options: Options): readonly string[] {
  const left = nodesAt(status, 'CURRENT', 'PENDING');
  if (left.length === 0) return [];
  const { acceptsAllTopics, acceptedTopics } = status.terms;
  const flags = Object.entries({
    '--id': idsOf(left).join(),
    '--accept-no-spare': acceptsAllTopics ? 'all' : acceptedTopics.join(),
    '--accept-change': options.acceptChange?.join(),
    '--min-insync-replicas': options.minInsyncReplicas?.toString(),
    '--broker-command-config': options.brokerCommandConfig,
    '-c': options.config,
  }).flatMap(([flag, value]) => (value ? [flag, shellWord(value)] : []));
  if (new Set(left.map(({ group }) => group)).size < left.length) flags.push('--by-rack');
  return [
    ...status.unprovenIds.map(
      (id) => `Broker ${id} stays demoted until it passes the checks, or you run: quorate brokers promote ${id}`,
    ),
    `${status.state === 'FAILED' ? 'Correct the cause. ' : ''}For the rest, run: quorate cluster restart ${flags.join(' ')}`,
  ];
}
