/** The reports of nodes and the stories of sick brokers in golden scripts. */
import type { SicknessNotice } from '../../../src/controller/sickness/sickness-notices.ts';
import type { ReportNodeCommand, ReportNodeReply } from '../../../src/schema/commands/commands.ts';
import type { Words } from '../../fixtures/script-words.ts';
import type { World } from '../world.ts';

/** The node reaches all brokers that `waits` does not name. */
export function nodeReport({ state }: World, words: Words): ReportNodeCommand {
  const waits = new Map(words.list('waits').map((text) => text.split(':').map(Number) as [number, number]));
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
    idempotentTopics: words.list('idempotent'),
  };
}

export function reportReplyText({ watched, end, needsReading, disconnect }: ReportNodeReply): string {
  return [
    `reply probe ${watched.map(({ brokerId }) => brokerId).join()}`,
    ...(needsReading === true ? ['read the logs'] : []),
    ...(disconnect === undefined ? [] : ['disconnect its clients']),
    ...(end === null ? [] : [`end it: ${end.reason}`]),
  ].join('; ');
}

export function noticeLines({ brokerId, sickness }: SicknessNotice, nowMs: number): string[] {
  if (sickness === null) return [`at ${nowMs}: broker ${brokerId} is well`];
  const { symptom, stage, seen, done, remedy } = sickness;
  return [`at ${nowMs}: broker ${brokerId} ${symptom} ${stage}`, ...[...seen, done, remedy].map((line) => `  ${line}`)];
}
