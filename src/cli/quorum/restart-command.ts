/** `quorate cluster restart`: starts, follows or cancels a rolling restart. Exit code 10: it is not complete. */
import { usageError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import { counted } from '../../base/text/sentences.ts';
import type { Admin } from '../../client/admin.ts';
import { planRestart, type RestartPlan } from '../../client/health/plan-restart.ts';
import { idsOf, nodesAt, nodesText, type RestartJob } from '../../metadata/restart-job.ts';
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

const POLL_MS = 500;
const RAISES_LEVEL = 'The first restart raises quorate.version, so Quorate 0.3.0 can no longer run this cluster';

const OPTIONS = [
  option('--id <ids...>', 'only these nodes (default: all brokers and controllers)', gatherIds),
  option('--by-rack', 'restart the nodes of a rack together'),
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
type Status = RestartJob & { readonly activity: string | null };

export const RESTART_COMMAND = command(
  'restart',
  'restart the nodes in turn, so that changed files and new releases take effect',
  OPTIONS,
  restart,
);

function restart(context: CliContext, options: Options): Promise<void> {
  const choice = options.id ?? options.byRack ?? options.acceptNoSpare ?? options.minInsyncReplicas;
  if ([choice, options.status, options.follow, options.cancel].filter((given) => given !== undefined).length > 1)
    throw usageError('--status, --follow and --cancel are about the whole restart: give one of them alone');
  return withAdmin(context.io, options, async (admin) => {
    if (options.cancel === true) return cancel(context, admin, options);
    if (options.status !== true && options.follow !== true) return start(context, admin, options);
    const status = await statusOf(admin);
    if (options.follow === true) return follow(context, admin, status.restartId);
    context.print(status, () => [statusText(status)]);
  });
}

async function start(context: CliContext, admin: Admin, options: Options): Promise<void> {
  const { io } = context;
  const dryRun = options.dryRun === true;
  const { command: request, ...plan } = await planRestart(stopCheckPorts(io, admin, options), options);
  context.printItem({ ...plan, dryRun }, () => planLines(plan, dryRun).join('\n'));
  if (plan.problems.length > 0 || (dryRun && plan.waits.length > 0)) return context.exitWith(EXIT_CODES.unhealthy);
  if (dryRun) return;
  const what = `${counted(plan.groups.flat().length, 'node')} will restart`;
  await confirm(io, options, plan.raisesQuorateVersion ? `${what}. ${RAISES_LEVEL}` : what);
  await follow(context, admin, (await admin.execute(request)).restartId);
}

async function cancel({ print }: CliContext, admin: Admin, options: Options): Promise<void> {
  const dryRun = options.dryRun === true;
  const { restartId } = await admin.execute({ kind: 'CancelRestart', validateOnly: dryRun });
  print({ restartId, dryRun }, () => [
    `Restart ${restartId} ${dryRun ? 'can be' : 'is'} cancelled. A node that is stopping still starts again.`,
  ]);
}

async function follow({ io, printItem, exitWith }: CliContext, admin: Admin, restartId: number): Promise<void> {
  exitWith(EXIT_CODES.unhealthy);
  for (let printed = ''; !io.interrupted.aborted; await io.pause(POLL_MS, io.interrupted)) {
    try {
      const status = await unlessAborted(statusOf(admin), io.interrupted);
      if (status === null) break;
      if (status.restartId !== restartId)
        throw new QuorateError(
          'RESOURCE_NOT_FOUND',
          `restart ${restartId} has ended, and another has begun; see --status`,
        );
      if (status.state === 'RUNNING' && status.activity === null) continue;
      const text = statusText(status);
      if (text !== printed) printItem(status, () => text);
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

async function statusOf(admin: Admin): Promise<Status> {
  const { job, activity } = await admin.execute({ kind: 'DescribeRestart' });
  if (job !== null) return { ...job, activity };
  throw new QuorateError('RESOURCE_NOT_FOUND', 'there has been no rolling restart; quorate cluster restart begins one');
}

function planLines(plan: Omit<RestartPlan, 'command'>, dryRun: boolean): readonly string[] {
  const labelled = (label: string, texts: readonly string[]): string[] => texts.map((text) => label.padEnd(10) + text);
  return [
    ...plan.groups.flatMap((nodes, index) => {
      const changes = [...new Set(nodes.flatMap((node) => node.changes))].join(', and ');
      return labelled(`Turn ${index + 1}:`, [`${nodesText(idsOf(nodes))}${changes && ` (${changes})`}`]);
    }),
    ...labelled('Outage:', plan.outages),
    ...labelled('Not yet:', plan.waits),
    ...labelled('Problem:', plan.problems),
    ...(dryRun && plan.raisesQuorateVersion ? [`${RAISES_LEVEL}.`] : []),
    ...(dryRun || plan.problems.length > 0 ? ['No node was restarted.'] : []),
  ];
}

function statusText(status: Status): string {
  const { restartId, state, nodes, problem, activity } = status;
  const done = `${nodesAt(status, 'DONE').length} of ${counted(nodes.length, 'node')} done`;
  if (state === 'COMPLETED') return `Restart ${restartId} is complete: ${done}.`;
  if (state === 'RUNNING')
    return activity === null ? done : `${done}; ${nodesText(idsOf(nodesAt(status, 'CURRENT')))}: ${activity}`;
  const left = idsOf(nodesAt(status, 'CURRENT', 'PENDING'));
  const end = state === 'FAILED' ? `has stopped with ${done}: ${problem}` : `was cancelled with ${done}.`;
  const rest = left.length === 0 ? '' : `\nFor the rest, run: quorate cluster restart --id ${left.join()}`;
  return `Restart ${restartId} ${end}${rest}`;
}
