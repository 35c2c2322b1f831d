/** The reports of nodes and the stories of sick brokers in golden scripts. */
import type { SicknessNotice } from '../../../../src/controller/operations/sickness/sickness-notices.ts';
import type { ReportNodeCommand, ReportNodeReply } from '../../../../src/schema/commands/commands.ts';
import type { Words } from '../../../fixtures/script-words.ts';
import type { World } from '../../world.ts';

/**
 * The node reaches all brokers that `waits` does not name. `ends` are those of partitions of the topic t, whose batches
 * have no producer id. `order` and `saved` are the last digits of the ids of orders.
 */
export function nodeReport({ state, now, nowMs }: World, words: Words): ReportNodeCommand {
  const waits = new Map(words.list('waits').map((text) => text.split(':').map(Number) as [number, number]));
  const idOf = (word: string): number => now.wallMs - nowMs + words.number(word, 0);
  const ends = words.list('ends').map((text) => {
    const [partition, endOffset] = text.split(':').map(Number) as [number, number];
    return { topic: 't', partition, endOffset, endEpoch: 0, plainEndOffset: endOffset, plainEpoch: 0 };
  });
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
    logEnds: { orderId: idOf('order'), ends },
    savedOrderId: idOf('saved'),
  };
}

export function reportReplyText(reply: ReportNodeReply): string {
  const { watched, end, lockOutEpoch, letIn, readEnds, saveTails, disconnectFrom } = reply;
  const logs = readEnds?.logs.map(({ topic, partition }) => `${topic}-${partition}`);
  const tails = saveTails?.tails.map(({ topic, partition, fromOffset }) => `${topic}-${partition} from ${fromOffset}`);
  return [
    `reply probe ${watched.map(({ brokerId }) => brokerId).join()}`,
    ...(lockOutEpoch === undefined ? [] : ['lock clients out']),
    ...(letIn === undefined ? [] : [`let clients in at offset ${letIn.offset}`]),
    ...(readEnds === undefined ? [] : [`order ${readEnds.orderId % 1e6}: read the ends of ${logs}`]),
    ...(saveTails === undefined ? [] : [`order ${saveTails.orderId % 1e6}: save ${tails}`]),
    ...(disconnectFrom ?? []).map(({ brokerId }) => `disconnect from ${brokerId}`),
    ...(end === null ? [] : [`end it: ${end.reason}`]),
  ].join('; ');
}

export function noticeLines({ brokerId, sickness }: SicknessNotice, nowMs: number): string[] {
  if (sickness === null) return [`at ${nowMs}: broker ${brokerId} is well`];
  const { symptom, stage, seen, done, remedy } = sickness;
  return [`at ${nowMs}: broker ${brokerId} ${symptom} ${stage}`, ...[...seen, done, remedy].map((line) => `  ${line}`)];
}
