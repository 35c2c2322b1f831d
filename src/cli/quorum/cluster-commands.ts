/**
 * `quorate cluster …`. `health` commits a no-op record through the quorum, as any change would be, and lists all
 * problems. Exit code 0: healthy, 10: not healthy, 3: no controller can be reached.
 */

import { configRequests } from '../../client/broker-requests.ts';
import { awaitChecks, findHealth, proposed } from '../../client/health/find-health.ts';
import {
  evaluateHealth,
  type HealthFindings,
  type HealthProblem,
  type HealthReport,
} from '../../client/health/health-verdict.ts';
import { knownListeners, listenerCounts } from '../../client/health/listener-health.ts';
import { surveyControllers } from '../../client/health/survey.ts';
import type { BrokerDescription, CheckHealthReply } from '../../schema/commands/commands.ts';
import { sicknessDetails, sicknessText } from '../../schema/sickness-text.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import type { GlobalOptions } from '../options.ts';
import { OK_TO_STOP_COMMAND } from './ok-to-stop-command.ts';
import { REMOVE_NODE_COMMAND } from './remove-node-command.ts';
import { RESTART_COMMAND } from './restart-command.ts';
import { repeatCheck, WAIT } from './wait-option.ts';

/** Short, so that a failed cluster is reported soon. */
const DEFAULT_TIMEOUT_SECONDS = 10;
const NO_CLUSTER_ID = 'not known (the shadow was started without --cluster-id)';

type Line = readonly [label: string, text: string];

export const CLUSTER_COMMANDS = group(
  command('id', "print the cluster's id", [], printId),
  command('health', 'check that the cluster can commit a record, and list all problems', [WAIT], health),
  OK_TO_STOP_COMMAND,
  RESTART_COMMAND,
  REMOVE_NODE_COMMAND,
);

async function printId({ io, print }: CliContext, options: GlobalOptions): Promise<void> {
  const { clusterId } = await withAdmin(io, options, (admin) => admin.describeCluster());
  print({ clusterId }, () => [`Cluster ID: ${clusterId || NO_CLUSTER_ID}`]);
}

async function health(context: CliContext, given: OptionsOf<[typeof WAIT]>): Promise<void> {
  const { io, print } = context;
  const options = { ...given, timeout: given.timeout ?? DEFAULT_TIMEOUT_SECONDS };
  const check = (): Promise<HealthFindings> =>
    withAdmin(io, options, async (admin, bootstrap) => {
      const survey = await surveyControllers(admin, bootstrap);
      const propose = () => proposed(admin, () => io.monotonicMs());
      const found = await findHealth(admin, survey, propose, configRequests(io, options));
      return awaitChecks(admin, found, (ms) => io.pause(ms));
    });
  const findings = await repeatCheck(io, options.wait, check, (found) => awaitedText(evaluateHealth(found)));
  const report = evaluateHealth(findings);
  print(healthData(findings, report), () => healthLines(findings, report));
  if (!report.healthy) context.exitWith(EXIT_CODES.unhealthy);
}

function healthData(
  { quorum, proposal, brokers, controllers, listeners }: HealthFindings,
  report: HealthReport,
): unknown {
  const isCommitted = proposal !== null && !('failed' in proposal);
  const counts: Partial<CheckHealthReply> = isCommitted ? proposal.counts : {};
  const { kind: _, outdatedNodes, failedStarts, unusedFeatures, unsupervisedBrokerIds, ...rest } = counts;
  const { controllerRacks, unreachableVoters, ...partitions } = rest;
  return {
    healthy: report.healthy,
    problems: report.problems,
    remarks: report.remarks,
    clusterId: clusterIdOf(controllers),
    leaderId: typeof quorum === 'string' ? null : quorum.leaderId,
    leaderEpoch: typeof quorum === 'string' ? null : quorum.leaderEpoch,
    ...(typeof quorum !== 'string' && quorum.ledByKafka && { ledByKafka: true }),
    proposal: { committed: isCommitted, tookMs: isCommitted ? proposal.tookMs : null },
    voters: report.voters,
    canLose: report.canLose,
    observers: typeof quorum === 'string' ? null : quorum.observers.map(({ id }) => id),
    brokers: !isKnown(brokers) ? null : { registered: brokers.length, fenced: fencedOf(brokers) },
    partitions: isCommitted ? partitions : null,
    ...(knownListeners(listeners).length > 0 && { listeners }),
    ...(outdatedNodes && { outdatedNodes }),
    ...(failedStarts && { failedStarts }),
    ...(unusedFeatures && { unusedFeatures }),
    ...(unsupervisedBrokerIds && { unsupervisedBrokerIds }),
    ...(controllerRacks && { controllerRacks }),
    ...(unreachableVoters && { unreachableVoters }),
  };
}

function healthLines(
  { quorum, proposal, brokers, controllers, listeners }: HealthFindings,
  report: HealthReport,
): string[] {
  const lines: Line[] = [['Healthy:', report.healthy ? 'yes' : 'no'], ...report.problems.flatMap(problemLines)];
  for (const remark of report.remarks) lines.push(['Remark:', remark]);
  // A single controller may have been formatted with another id.
  const clusterId = typeof quorum === 'string' ? clusterIdOf(controllers) : quorum.clusterId;
  lines.push(['Cluster ID:', clusterId || NO_CLUSTER_ID]);
  if (typeof quorum !== 'string') {
    lines.push([
      'Leader:',
      `${quorum.ledByKafka ? "Kafka's " : ''}controller ${quorum.leaderId}, epoch ${quorum.leaderEpoch}`,
    ]);
    lines.push(['Voters:', votersText(report)], ['Can lose:', `${report.canLose} more`]);
    lines.push(['Observers:', quorum.observers.map(({ id }) => id).join(', ') || 'none']);
  }
  if (proposal !== null && !('failed' in proposal)) {
    const { partitions, offlinePartitions, underReplicatedPartitions, underMinIsrPartitions } = proposal.counts;
    if (proposal.tookMs !== null) lines.push(['Proposal:', `committed, took ${proposal.tookMs} ms`]);
    const wrong = `${offlinePartitions} offline, ${underReplicatedPartitions} under-replicated, ${underMinIsrPartitions} under min ISR`;
    lines.push(['Partitions:', `${partitions} in all, ${wrong}`]);
  }
  if (isKnown(brokers)) lines.push(['Brokers:', `${brokers.length} registered, ${fencedOf(brokers)} fenced`]);
  const counts = listenerCounts(knownListeners(listeners));
  if (counts !== '') lines.push(['Listeners:', counts]);
  return lines.map(([label, text]) => `${label.padEnd(12)}${text}`);
}

/** The counts below the problems show what a sick broker or a restart has caused. */
function problemLines(problem: HealthProblem): readonly Line[] {
  if (problem.causedBy !== undefined) return [];
  const details = problem.sickness === undefined ? [] : sicknessDetails(problem.sickness);
  return [['Problem:', headline(problem)], ...details.map(([label, text]): Line => [`  ${label}:`, text])];
}

/** While nodes start, the times in their problems change with every check, and the advice comes too early. */
function awaitedText({ problems: [first], voters }: HealthReport): string | undefined {
  if (first?.code !== 'voter-silent' && first?.code !== 'voter-behind') return first && headline(first);
  const ids = voters.filter(({ state }) => state === 'silent' || state === 'behind').map(({ id }) => id);
  return `${ids.length === 1 ? `voter ${ids[0]} is` : `voters ${ids.join(', ')} are`} not caught up`;
}

/** The details of a sickness change every moment, and have their own lines. */
function headline({ message, brokerId, sickness }: HealthProblem): string {
  return sickness === undefined ? message : `broker ${brokerId} ${sicknessText(sickness)}`;
}

function isKnown(brokers: HealthFindings['brokers']): brokers is readonly BrokerDescription[] {
  return brokers !== null && typeof brokers !== 'string';
}

function votersText({ voters }: HealthReport): string {
  return voters.map(({ id, state }) => `${id} ${state}`).join(', ');
}

function fencedOf(brokers: readonly BrokerDescription[]): number {
  return brokers.filter(({ fenced }) => fenced).length;
}

function clusterIdOf(controllers: HealthFindings['controllers']): string {
  for (const { status } of controllers) if (typeof status !== 'string') return status.clusterId;
  throw new Error('a survey without any response must have thrown');
}
