/** The output of `quorate adopt`, with and without `--rolling`. */

import { join } from 'node:path';
import { serverCommand, type Target } from '../../migration/adoption/adopted-target.ts';
import { adoptCommand } from '../../migration/adoption/kafka-guard.ts';
import { KAFKA_FOLDER } from '../../migration/adoption/node-layout.ts';
import {
  type PreparedAdoption,
  type PreparedConversion,
  rollingAdvice,
} from '../../migration/adoption/prepare-adoption.ts';
import type { NewStandIn } from '../../migration/adoption/prepare-stand-in.ts';
import type { KafkaMetadata } from '../../migration/kafka-files/kafka-metadata.ts';
import { upgradeWarnings } from '../../migration/upgrade-warnings.ts';
import { nodeLines } from '../storage/state-text.ts';
import { type StepReport, waitLine } from './step-report.ts';

const ORIGIN_NOTES: Readonly<Record<PreparedConversion['origin'], readonly string[]>> = {
  kafka: [],
  unusedHandBack: [
    "No Kafka leader has written to this node since it was handed back, so Quorate's controller gets its own files back.",
  ],
  empty: ['No Kafka leader has written to this node. Unless other nodes have metadata, the cluster starts empty.'],
  quorate: [
    "Kafka has fetched this metadata from Quorate's controllers, which already have a leader. This controller will fetch it again.",
  ],
};

interface Mode {
  readonly dryRun: boolean;
  readonly isRolling: boolean;
}

export function adoptionReport(adoption: PreparedAdoption, target: Target, mode: Mode): StepReport {
  if (adoption.kind === 'conversion') return conversionReport(adoption, target, mode);
  if (adoption.kind === 'standIn') return standInReport(adoption, target, mode);
  const { nodeId } = target.node;
  const what = adoption.kind === 'alreadyAdopted' ? 'adopted' : 'a stand-in';
  return {
    consequences: null,
    data: { nodeId, ...placesOf(target), [adoption.kind]: true, dryRun: mode.dryRun },
    lines: [`Node ${nodeId} is already ${what}.`, startLine(target, mode)],
  };
}

function conversionReport(adoption: PreparedConversion, target: Target, mode: Mode): StepReport {
  const { found, origin, kafkaPid, signOfQuorum } = adoption;
  const { dryRun } = mode;
  const { dir, kept } = placesOf(target);
  const facts = [
    ...nodeLines(target.node.nodeId, found.clusterId, found),
    ...ORIGIN_NOTES[origin],
    ...upgradeWarnings(found.state),
  ];
  if (signOfQuorum !== null)
    facts.push(`For now ${signOfQuorum}: stop Kafka on all nodes before you adopt one.`, rollingAdvice(target));
  const [continues, are] = dryRun ? ['would continue', 'would be'] : ['continues', 'are'];
  const lines = [
    ...facts,
    `Quorate's controller ${continues} with this metadata in ${dir}. Kafka's own files ${are} kept in ${kept}.`,
  ];
  if (!dryRun) lines.push(startLine(target, mode));
  if (kafkaPid !== null) lines.push(`${runningText(kafkaPid)} Stop it before you adopt the node.`);
  return {
    consequences: `${facts.join(' ')} Quorate's controller takes it over`,
    data: { ...dataOf(found, target), dryRun, ...(dryRun && { kafkaRuns: kafkaPid !== null }) },
    lines,
  };
}

function standInReport({ found, kafkaPid, takesOverBecause }: NewStandIn, target: Target, mode: Mode): StepReport {
  const { node, file } = target;
  const { dryRun } = mode;
  const takesOver = takesOverBecause !== null;
  const facts = [...nodeLines(node.nodeId, found.clusterId, found), ...upgradeWarnings(found.state)];
  const lines = [...facts, ...outcomeLines(target, takesOverBecause, dryRun)];
  if (!dryRun) lines.push(startLine(target, mode), waitLine(file));
  if (kafkaPid !== null) {
    const status = `${adoptCommand(file, '--status')} --id ${node.nodeId}`;
    lines.push(`${runningText(kafkaPid)} See whether it may be stopped: ${status}`);
  }
  return {
    consequences: `${facts.join(' ')} Quorate ${takesOver ? 'replaces' : 'stands in for'} Kafka's controller`,
    data: { ...dataOf(found, target), takesOver, dryRun, ...(dryRun && { kafkaRuns: kafkaPid !== null }) },
    lines,
  };
}

function outcomeLines(target: Target, takesOverBecause: string | null, dryRun: boolean): readonly string[] {
  const files = `Kafka's files ${dryRun ? 'would be' : 'are'} in ${placesOf(target).kept}.`;
  if (takesOverBecause !== null) {
    const takes = dryRun ? 'would take' : 'takes';
    return [`Quorate's controller ${takes} over when this node starts, because ${takesOverBecause}. ${files}`];
  }
  return [
    `This node ${dryRun ? 'would become' : 'is now'} a stand-in: it follows Kafka's leader and votes, but never leads. ${files}`,
    `Quorate takes over when the last Kafka controller stops. Until then, \`${adoptCommand(target.file, '--back')}\` undoes this step.`,
  ];
}

function placesOf({ layout: { dir } }: Target): { readonly dir: string; readonly kept: string } {
  return { dir, kept: join(dir, KAFKA_FOLDER) };
}

function dataOf({ clusterId, end }: KafkaMetadata, target: Target): object {
  return { nodeId: target.node.nodeId, clusterId, endOffset: end.offset, epoch: end.epoch, ...placesOf(target) };
}

function startLine({ file }: Target, { isRolling }: Mode): string {
  const todo = isRolling ? 'Start this node' : 'Do the same on the other nodes, then start each of them';
  return `${todo}: ${serverCommand(file)}`;
}

function runningText(pid: number): string {
  return `Kafka is running on this node (process ${pid}).`;
}
