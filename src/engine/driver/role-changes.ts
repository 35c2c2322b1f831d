/**
 * Reports changes of role to the host: all of them to its log, and those that are not repetitions to its observer as
 * well.
 */
import type { RaftEffect } from '../../raft/events.ts';
import type { RoleChange } from '../../schema/descriptions.ts';
import type { DriverPorts } from './options.ts';

type Change = Extract<RaftEffect, { readonly kind: 'roleChanged' }>;

/**
 * Recognises repeated changes of role: a node that is refused pre-votes goes through the same changes many times a
 * second while the others have a leader that it cannot reach. After a new epoch, every change counts as new again.
 */
export class RoleChangeWatch {
  readonly #seen = new Set<string>();
  #epoch = -1;

  report({ observer, clock }: DriverPorts, { from, to, epoch, leaderId, reason }: Change): void {
    const detail = { from, to, epoch, leaderId, cause: reason.cause, reason: reason.text };
    const isNew = this.noteIfNew(detail);
    const level = isNew ? 'info' : 'debug';
    observer.log(level, 'role-changed', detail);
    if (isNew) observer.roleChanged({ wallMs: Math.floor(clock.wallMs()), ...detail });
  }

  /** Remembers the change. Returns true if it is the first such change since the epoch last changed. */
  noteIfNew({ from, to, epoch, reason }: Pick<RoleChange, 'from' | 'to' | 'epoch' | 'reason'>): boolean {
    if (epoch !== this.#epoch) this.#seen.clear();
    this.#epoch = epoch;
    const what = `${from} ${to} ${reason}`;
    if (this.#seen.has(what)) return false;
    this.#seen.add(what);
    return true;
  }
}
