/** The output of `quorate adopt --back`. */
import { join } from 'node:path';
import { kafkaCommand, serverCommand, type Target } from '../../migration/adoption/adopted-target.ts';
import { adoptCommand } from '../../migration/adoption/kafka-guard.ts';
import { QUORATE_FOLDER } from '../../migration/adoption/node-layout.ts';
import type { HandBack, OtherVoters } from '../../migration/adoption/prepare-hand-back.ts';
import { KAFKA_WAIT_TEXT } from '../../migration/hand-back/hand-back-status.ts';
import { nodeLines } from '../storage/state-text.ts';
import { type StepReport, waitLine } from './step-report.ts';

const RESTORES_KAFKA_LOG =
  "No Quorate leader has written to this node since it was adopted, so Kafka's controller gets its own log back.";

const OTHERS_RUN =
  "Quorate's controller still runs on other nodes. After the take-over, a hand-back needs all controllers stopped, or --rolling.";

const ENDS_QUORUM =
  'The other voters become stand-ins, and their brokers keep running. Changes of metadata wait until Kafka has started here.';

interface Outcome {
  readonly dryRun: boolean;
  /** What Kafka's format could not hold. */
  readonly leftOut: readonly string[];
}

export function handBackReport(handBack: HandBack, target: Target, outcome: Outcome): StepReport {
  switch (handBack.kind) {
    case 'standIn':
    case 'formerStandIn':
      return standInReport(target, handBack.kind === 'formerStandIn', outcome);
    case 'alreadyHandedBack':
      return alreadyReport(target, handBack.others, outcome);
    case 'unusedAdoption':
      return unusedAdoptionReport(target, handBack.others, outcome);
    case 'controller':
      return controllerReport(target, handBack, outcome);
  }
}

/** Adds to the report of a dry run that the node is running. `pid`: its process; null: it is stopped. */
export function withRunningNode(report: StepReport, { node, file }: Target, pid: number | null): StepReport {
  const data = { ...report.data, nodeRuns: pid !== null };
  if (pid === null || report.consequences === null) return { ...report, data };
  const status = `${adoptCommand(file, '--back --status')} --id ${node.nodeId}`;
  const line = `This node is running (process ${pid}). Stop it before you hand it back. See whether it may be stopped: ${status}`;
  return { ...report, data, lines: [...report.lines, line] };
}

function standInReport({ node, layout, file }: Target, isDone: boolean, { dryRun }: Outcome): StepReport {
  const { nodeId } = node;
  const { home } = layout;
  const data = { nodeId, dir: home, wasStandIn: true, dryRun };
  const next = [`Start this node: ${kafkaCommand(file)}`, waitLine(file, '--back --status')];
  if (isDone)
    return { consequences: null, data: { ...data, alreadyHandedBack: true }, lines: [alreadyText(nodeId), ...next] };
  return {
    consequences: `Node ${nodeId} is a stand-in. Kafka's own controller takes its place again`,
    data,
    lines: dryRun
      ? [`Node ${nodeId} is a stand-in. Kafka's own controller would continue with its log in ${home}.`]
      : [`Kafka's own controller continues with the stand-in's log in ${home}.`, ...next],
  };
}

function alreadyReport(
  { node: { nodeId }, layout, file }: Target,
  others: OtherVoters,
  { dryRun }: Outcome,
): StepReport {
  return {
    consequences: null,
    data: { nodeId, dir: layout.home, kept: join(layout.dir, QUORATE_FOLDER), alreadyHandedBack: true, dryRun },
    lines: [alreadyText(nodeId), ...(others === 'quorate' ? tooLateLines(file) : nextLines(file, others))],
  };
}

function unusedAdoptionReport({ node, layout, file }: Target, others: OtherVoters, { dryRun }: Outcome): StepReport {
  const { dir } = layout;
  const facts = [RESTORES_KAFKA_LOG, ...(runsQuorate(others) ? [OTHERS_RUN] : [])];
  return {
    consequences: `${facts.join(' ')} Kafka's own controller takes the place of node ${node.nodeId} again`,
    data: { nodeId: node.nodeId, dir, dryRun },
    lines: [
      ...facts,
      `Kafka's own controller ${dryRun ? 'would continue' : 'continues'} with it in ${dir}.`,
      ...(dryRun ? [] : nextLines(file, others)),
    ],
  };
}

function controllerReport(
  { node: { nodeId }, layout: { home, dir }, file }: Target,
  { found, restoresKafkaLog, others, endsQuorum }: Extract<HandBack, { readonly kind: 'controller' }>,
  { dryRun, leftOut }: Outcome,
): StepReport {
  const { clusterId } = found.metaProperties;
  const kept = join(dir, QUORATE_FOLDER);
  const facts = nodeLines(nodeId, clusterId, found);
  if (restoresKafkaLog && !endsQuorum) facts.push(RESTORES_KAFKA_LOG);
  if (endsQuorum) facts.push(ENDS_QUORUM);
  else if (runsQuorate(others)) facts.push(OTHERS_RUN);
  const [continues, are] = dryRun ? ['would continue', 'would be'] : ['continues', 'are'];
  const data = { nodeId, clusterId, endOffset: found.end.offset, epoch: found.end.epoch, dir: home, kept, dryRun };
  return {
    consequences: `${facts.join(' ')} Kafka's own controller takes it over`,
    data: dryRun ? data : { ...data, leftOut },
    lines: [
      ...facts,
      `Kafka's own controller ${continues} with this metadata in ${home}. Quorate's files ${are} kept in ${kept}.`,
      ...leftOut.map((what) => `Left out: ${what}.`),
      ...(dryRun ? [] : nextLines(file, endsQuorum ? 'standIns' : others)),
    ],
  };
}

function runsQuorate(others: OtherVoters): boolean {
  return others === 'quorate' || others === 'someQuorate';
}

function tooLateLines(file: string): readonly string[] {
  return [
    "The other nodes run Quorate's controller, so Kafka's would have no vote here.",
    `To begin again, run \`${adoptCommand(file, '--rolling')}\`, and start \`${serverCommand(file)}\`.`,
  ];
}

function nextLines(file: string, others: OtherVoters): readonly string[] {
  if (others === 'standIns')
    return [
      `Start this node now: ${kafkaCommand(file)}`,
      `The stand-ins wait ${KAFKA_WAIT_TEXT} for it. Then Quorate takes over again.`,
      waitLine(file, '--back --status'),
    ];
  if (others !== 'kafka') return [`Do the same on the other nodes, then start each of them: ${kafkaCommand(file)}`];
  return [
    `To go on with the migration, make this node a stand-in: ${adoptCommand(file, '--rolling')}`,
    `Or start Kafka on it: ${kafkaCommand(file)}`,
  ];
}

function alreadyText(nodeId: number): string {
  return `Node ${nodeId} is already handed back.`;
}
