/** Describes controllers with different states at the same offset, which must never happen. */
import type { NodeId, Offset } from '../base/ids.ts';
import type { Uuid } from '../base/uuid.ts';

/** Controllers have different states at one offset. */
export interface StateAlarm {
  /** The offset at which their states were compared. */
  readonly offset: Offset;
  /** One group for each different state, the one with most voters first. */
  readonly groups: readonly StateGroup[];
  /** A majority of the voters has the same state. Otherwise it is not known which state is right. */
  readonly hasMajority: boolean;
  /** The controllers with another state than the majority; without a majority, all that were compared. */
  readonly suspects: readonly number[];
}

/** The controllers that have the same state. */
export interface StateGroup {
  /** The hash of that state. */
  readonly hash: string;
  readonly members: readonly { readonly id: number; readonly directoryId: Uuid }[];
}

/** The alarm as text. `leaderId`: the leader, which may be a suspect itself. */
export function stateAlarmText(alarm: StateAlarm, leaderId: NodeId): string {
  const { suspects, hasMajority, groups, offset } = alarm;
  if (!hasMajority) {
    const held = groups.map(({ members }) => idsText(members.map(({ id }) => id))).join(' against ');
    return `the states of the controllers differ at offset ${offset} (${held}), and no state has a majority of the voters: any of ${idsText(suspects)} may be wrong`;
  }
  const majority = idsText(groups[0]?.members.map(({ id }) => id) ?? []);
  const [who, holds] = suspects.length === 1 ? ['controller', 'holds'] : ['controllers', 'hold'];
  const isLeader = suspects.includes(leaderId) ? `, and ${leaderId} leads` : '';
  return `${who} ${idsText(suspects)} ${holds} a different state than the majority (${majority}) at offset ${offset}${isLeader}`;
}

function idsText(ids: readonly NodeId[]): string {
  return [...new Set(ids)].join(', ');
}
