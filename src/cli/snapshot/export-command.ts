/** `quorate snapshot export`: writes a cluster's metadata for controllers of Apache Kafka. */

import { resolve } from 'node:path';
import { unfinishedMoveWarnings } from '../../migration/kafka-files/unfinished-work.ts';
import { planExport, writeExport } from '../../node/maintenance/backup/export-to-kafka.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { argument } from '../options.ts';
import { contentText } from '../storage/state-text.ts';

export const EXPORT = [
  argument('<from>', 'the directory of the controller that was the last leader (stop it first), or a saved file'),
  argument('<kafka-directory>', 'a directory that kafka-storage has formatted, and that was never used'),
  YES,
] as const;

export async function exportToKafka(
  { io, print }: CliContext,
  options: OptionsOf<typeof EXPORT>,
  sourcePath: string,
  target: string,
): Promise<void> {
  const plan = planExport(resolve(sourcePath), resolve(target));
  const { directory, clusterId, nodeId } = plan;
  const { id, seen, state, mayBeStale } = plan.source;
  for (const warning of unfinishedMoveWarnings(state)) io.err(warning);
  if (mayBeStale !== null) {
    const risk =
      "Kafka's controllers trust its ISRs, replicas and epochs: if these have changed since, messages can be lost";
    const warning = `warning: ${mayBeStale.cause}. ${risk}. ${mayBeStale.todo}`;
    if (options.yes === true) io.err(`${warning}\n`);
    await confirm(io, options, warning);
  }
  const leftOut = writeExport(plan);
  print({ directory, clusterId, nodeId, from: seen, base: id, leftOut }, () => [
    `${directory} has ${contentText(state)} for controller ${nodeId} of cluster ${clusterId}.`,
    ...leftOut.map((what) => `Left out: ${what}.`),
    "Export the same metadata to every Kafka controller, then start them. Quorate's controllers must not run any more.",
  ]);
}
