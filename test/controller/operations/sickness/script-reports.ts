/** The reports of nodes and the stories of sick brokers in golden scripts. */
import type { SicknessNotice } from '../../../../src/controller/operations/sickness/sickness-notices.ts';
import type { ReportNodeCommand, ReportNodeReply } from '../../../../src/schema/commands/commands.ts';
import type { Words } from '../../../fixtures/script-words.ts';
import type { World } from '../../world.ts';

/**
 * The node reaches all brokers that `waits` does not name. `order` has the last digits of the id of the order to read
 * logs, and `plain` the topics in which the node has found a producer without idempotence.
 */
export function nodeReport({ state, now, nowMs }: World, words: Words): ReportNodeCommand {
  const waits = new Map(words.list('waits').map((text) => text.split(':').map(Number) as [number, number]));
  const idOf = (word: string): number => now.wallMs - nowMs + words.number(word, 0);
  return {
    kind: 'ReportNode',
    nodeId: Number(words.plain[0]),
    hasBroker: true,
    isOverloaded: false,
    disks: [{ path: '/data', operation: 'APPEND', waitingMs: words.number('disk', 0), slowForMs: 0 }],
    brokers: state.brokers.all().map(({ brokerId, brokerEpoch }) => ({
      ...{ brokerId, brokerEpoch, address: `broker${brokerId}:9092`, hasResponded: true },
      ...{ waitingMs: waits.get(brokerId) ?? 0, slowForMs: 0, isUnreachable: waits.has(brokerId) },
    })),
    canLockOut: true,
    lockOutId: words.number('lock', 0) || undefined,
    logsRead: { orderId: idOf('order'), plainTopics: words.list('plain'), isComplete: true },
  };
}

export function reportReplyText(reply: ReportNodeReply): string {
  const { watched, end, lockOutEpoch, letIn, readLogs, disconnectFrom } = reply;
  return [
    `reply probe ${watched.map(({ brokerId }) => brokerId).join()}`,
    ...(lockOutEpoch === undefined ? [] : ['lock clients out']),
    ...(letIn === undefined ? [] : [`let clients in at offset ${letIn.offset}`]),
    ...(readLogs === undefined ? [] : [`order ${readLogs.orderId % 1e6}: read ${readLogs.topics}`]),
    ...(disconnectFrom ?? []).map(({ brokerId }) => `disconnect from ${brokerId}`),
    ...(end === null ? [] : [`end it: ${end.reason}`]),
  ].join('; ');
}

export function noticeLines({ brokerId, sickness }: SicknessNotice, nowMs: number): string[] {
  if (sickness === null) return [`at ${nowMs}: broker ${brokerId} is well`];
  const { symptom, stage, seen, done, remedy } = sickness;
  return [`at ${nowMs}: broker ${brokerId} ${symptom} ${stage}`, ...[...seen, done, remedy].map((line) => `  ${line}`)];
}
