/** The text of `quorate adopt --status`. */
import { firstNames, sentence } from '../../base/text/sentences.ts';
import { textTable } from '../../base/text/text-table.ts';
import { type HandBackStatus, handBackText } from '../../migration/hand-back/hand-back-status.ts';
import type { MigrationStatus, NodeStatus } from '../../migration/status/migration-description.ts';
import { noSpareTexts, PROGRAM_NAMES, phaseText, stateText, yesText } from '../../migration/status/migration-words.ts';

/** Scripts wait for this line of a shadow, so it keeps the words of release 0.2.0. */
export const VERDICT_LABEL = 'Can move:';
export const NO_SPARE_LABEL = 'No spare:';
const MAX_NAMED_TOPICS = 3;

/** `id`: the node that was asked about; null: the next one. */
export function migrationStatusLines(status: MigrationStatus | HandBackStatus, id: number | null): readonly string[] {
  const { nodes, verdict, nextId, advice } = status;
  const asked = nodes.find((node) => node.id !== null && node.id === (id ?? nextId));
  const isBefore = status.phase === 'not-started' && verdict !== null;
  const facts: (readonly [label: string, text: string])[] = [
    ...(verdict === null ? [] : [[VERDICT_LABEL, verdict.canMove ? yesText(verdict) : 'not now'] as const]),
    ...(verdict?.obstacles ?? []).map(({ problem, cure }) => ['Obstacle:', `${problem}. ${sentence(cure)}`] as const),
    ...(isBefore ? noSpareTexts(verdict).map((text) => [NO_SPARE_LABEL, text] as const) : []),
    ...(isBefore ? verdict.unchecked.map((text) => ['Not checked:', text] as const) : []),
    ...nodes.flatMap(({ runs, problem }) => (runs === 'unreachable' ? [['Unreachable:', `${problem}`] as const] : [])),
    ...(status.leaderId === null ? [] : status.pending.map((text) => ['Pending:', text] as const)),
    ...(asked === undefined ? [] : [[`Stop node ${asked.id}:`, stopText(asked)] as const]),
  ];
  const width = Math.max(0, ...facts.map(([label]) => label.length)) + 1;
  const table = textTable(nodes, {
    NODE: (node) => node.id,
    ADDRESS: ({ address }) => address,
    RUNS: ({ runs }) => PROGRAM_NAMES[runs],
    STATE: stateText,
    LAG: ({ lag }) => lag,
    ...(nodes.some(({ broker }) => broker !== null) && { BROKER: ({ broker }: NodeStatus) => broker }),
    'OK TO STOP': ({ okToStop }) => (okToStop ? 'yes' : 'no'),
  });
  const headline = 'handBack' in status ? handBackText(status) : phaseText(status);
  const parts = [[headline], table, facts.map(([label, text]) => `${label.padEnd(width)}${text}`), advice];
  return parts.filter((lines) => lines.length > 0).flatMap((lines, index) => (index === 0 ? lines : ['', ...lines]));
}

function stopText({ okToStop, objections, acceptedTopics, startsTakeOver }: NodeStatus): string {
  if (!okToStop) return `no: ${objections.map(({ message }) => message).join('; ')}`;
  const outage =
    acceptedTopics.length === 0 ? '' : ` (accepted outage: ${firstNames(acceptedTopics, MAX_NAMED_TOPICS)})`;
  return `${startsTakeOver ? 'yes, and Quorate then takes over' : 'yes'}${outage}`;
}
