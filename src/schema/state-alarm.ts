/** Describes controllers with different states at the same offset, which must never happen. */
import type { NodeId } from '../base/ids.ts';
import type { stateAlarm } from './descriptions.ts';
import type { ValueOf } from './shape.ts';

/** Controllers with different states at one offset. */
export interface StateAlarm extends ValueOf<typeof stateAlarm> {}

/** The controllers with the same state. */
export type StateGroup = StateAlarm['groups'][number];

/** The alarm as text. `leaderId`: the leader, which may be a suspect itself. */
export function stateAlarmText(alarm: StateAlarm, leaderId: NodeId): string {
  const { suspects, hasMajority, groups, offset } = alarm;
  if (!hasMajority) {
    const held = groups.map(({ members }) => idsText(members.map(({ id }) => id))).join(' against ');
    return `the states of controllers differ at offset ${offset} (${held}), and no majority of the voters holds one of them: any of ${idsText(suspects)} may be wrong`;
  }
  const majority = idsText(groups[0]?.members.map(({ id }) => id) ?? []);
  const [who, holds] = suspects.length === 1 ? ['controller', 'holds'] : ['controllers', 'hold'];
  const isLeader = suspects.includes(leaderId) ? `, and ${leaderId} leads` : '';
  return `${who} ${idsText(suspects)} ${holds} another state than the majority (${majority}) at offset ${offset}${isLeader}`;
}

function idsText(ids: readonly NodeId[]): string {
  return [...new Set(ids)].join(', ');
}
