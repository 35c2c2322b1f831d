/**
 * AdminClient's logic as a state machine. Commands are sent to the active controller in a pipeline, over one link. A
 * command that another controller refuses is sent to the one that the refusal names. A command that may have been
 * applied is sent again only if that is harmless.
 *
 * Invariants:
 * 1. Every command is settled exactly once, at the latest at its deadline.
 * 2. A command that may have been applied and is not idempotent is never sent again: it ends with OUTCOME_UNKNOWN.
 * 3. Until the active controller has answered on a link, at most one command is in flight on it, so that a standby
 *    refuses one command, not a thousand. Once one read was answered, reads are not limited: followers answer them too.
 * 4. Commands are sent on a link in the order in which they were submitted.
 * 5. A command that may have been applied never ends with an error that denies it, neither after a timeout nor after a
 *    later attempt was refused.
 */
import { assertNever } from '../../base/assert.ts';
import { type Failure, failure } from '../../base/error.ts';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import type { Random } from '../../base/random.ts';
import type { LeaderAddress } from '../../schema/descriptions.ts';
import type { AdminEffect, AdminEvent, AdminReply, AdminRequest, AdminResult } from './admin-events.ts';
import { type AdminCoreOptions, type ResolvedAdminCoreOptions, resolveAdminCoreOptions } from './admin-options.ts';
import { ControllerLink, type LinkNumber } from './controller-link.ts';
import { hasEffects, isIdempotent, isQuery, misfitReply, unknownOutcome } from './request-effects.ts';

interface Outstanding {
  readonly number: number;
  readonly request: AdminRequest;
  readonly timeoutMs: number;
  readonly deadlineMs: number;
  sent: boolean;
  /** An earlier attempt was sent, and its outcome is unknown. */
  inDoubt: boolean;
}

/** How long to wait for the commands in flight before a link is closed. */
const DRAIN_MS = 500;

export class AdminCore {
  readonly #options: ResolvedAdminCoreOptions;
  readonly #link: ControllerLink;
  readonly #limiter: Limiter;
  /** In the order of submission, which a Map keeps. */
  readonly #outstanding = new Map<number, Outstanding>();
  /** Those that are not in flight, in the same order. */
  #waiting = new Set<Outstanding>();
  /** The link's connection is established. */
  #connected = false;
  #linkSinceMs = 0;
  #heardMs = 0;
  /** Time of the last established connection or response. */
  #contactMs = Number.NEGATIVE_INFINITY;
  /** Since when there has been no connection; null: there is one, or none is needed. */
  #unreachableSinceMs: number | null = null;
  /** A node that may not be the active controller has answered a read on the link. */
  #servesQueries = false;
  /** The link's node is not the active controller, or its login ends soon. Commands in flight may still end. */
  #leaving: { readonly leader: LeaderAddress | null; readonly untilMs: number } | null = null;
  #notBeforeMs = 0;
  #nextDeadlineMs = Number.POSITIVE_INFINITY;
  #lastError = '';
  /**
   * Addresses where connecting cannot work with this client's settings, with the reasons. Cleared when the client is
   * idle.
   */
  readonly #foreign = new Map<string, Failure>();
  #closed = false;

  /** `random` is used for backoff and for choosing a controller. Throws INVALID_ARGUMENT. */
  constructor(options: AdminCoreOptions, random: Random) {
    this.#options = resolveAdminCoreOptions(options);
    this.#link = new ControllerLink(this.#options.bootstrap, random, this.#options);
    this.#limiter = new Limiter('outstanding_commands', this.#options.maxOutstanding);
  }

  get options(): ResolvedAdminCoreOptions {
    return this.#options;
  }

  limitUse(): BoundUse {
    return this.#limiter.use(this.#outstanding.size);
  }

  /** Every address this client would try. */
  get addresses(): readonly string[] {
    return this.#link.addresses;
  }

  /** When the next `tick` is due. */
  get nextDeadlineMs(): number {
    if (this.#outstanding.size === 0) return Number.POSITIVE_INFINITY;
    let at = Math.min(this.#nextDeadlineMs, this.#link.nextDeadlineMs);
    if (this.#leaving !== null) at = Math.min(at, this.#leaving.untilMs);
    if (this.#unreachableSinceMs !== null) {
      at = Math.min(at, this.#unreachableSinceMs + this.#options.unreachableAfterMs);
    }
    if (this.#link.open !== null) {
      if (!this.#connected) at = Math.min(at, this.#linkSinceMs + this.#options.connectTimeoutMs);
      else if (this.#inFlight() > 0) at = Math.min(at, this.#heardMs + this.#options.silenceTimeoutMs);
      if (this.#connected && this.#nextMayGo()) at = Math.min(at, this.#notBeforeMs);
    }
    return at;
  }

  /** Processes one event and returns the effects, in order. */
  step(event: AdminEvent, nowMs: number): readonly AdminEffect[] {
    const out: AdminEffect[] = [];
    this.#take(event, nowMs, out);
    if (!this.#closed) this.#drive(nowMs, out);
    return out;
  }

  #inFlight(): number {
    return this.#outstanding.size - this.#waiting.size;
  }

  /** Whether one more command may be in flight on the link (invariant 3). */
  #mayGo(request: AdminRequest): boolean {
    if (this.#leaving !== null) return false;
    const isFree = this.#link.confirmed !== null || (this.#servesQueries && isQuery(request));
    return this.#inFlight() < (isFree ? this.#options.maxInFlight : 1);
  }

  #nextMayGo(): boolean {
    for (const command of this.#waiting) return this.#mayGo(command.request);
    return false;
  }

  #take(event: AdminEvent, nowMs: number, out: AdminEffect[]): void {
    switch (event.kind) {
      case 'submit':
        this.#submit(event.number, event.request, event.timeoutMs ?? this.#options.timeoutMs, nowMs, out);
        break;
      case 'tick':
        break;
      case 'linkOpen':
        if (event.link !== this.#link.open) break;
        this.#connected = true;
        this.#heardMs = nowMs;
        this.#contactMs = nowMs;
        this.#unreachableSinceMs = null;
        this.#foreign.delete(this.#link.address ?? '');
        break;
      case 'linkExpiring':
        if (event.link === this.#link.open) this.#leaving ??= { leader: null, untilMs: Number.POSITIVE_INFINITY };
        break;
      case 'linkLost':
        if (event.link === this.#link.open) this.#linkLost(event.link, event.reason, nowMs, out);
        break;
      case 'linkForeign':
        if (event.link === this.#link.open) this.#linkForeign(event.link, event.failure, nowMs, out);
        break;
      case 'linkRefused':
        if (event.link === this.#link.open) this.#linkRefused(event.failure, out);
        break;
      case 'answer':
        this.#onResult(event.link, event.number, event.result, nowMs, out);
        break;
      case 'close':
        this.#close(out);
        break;
      default:
        assertNever(event);
    }
  }

  #submit(number: number, request: AdminRequest, timeoutMs: number, nowMs: number, out: AdminEffect[]): void {
    if (this.#closed) {
      out.push({ kind: 'settle', number, result: failure('SHUTTING_DOWN', 'this client is closed') });
    } else if (!this.#limiter.tryAdmit(this.#outstanding.size)) {
      const text = `${this.#outstanding.size} commands of this client are waiting; try again later`;
      out.push({ kind: 'settle', number, result: failure('OVERLOADED', text) });
    } else {
      const deadlineMs = nowMs + timeoutMs;
      const command = { number, request, timeoutMs, deadlineMs, sent: false, inDoubt: false };
      this.#outstanding.set(number, command);
      this.#waiting.add(command);
      this.#nextDeadlineMs = Math.min(this.#nextDeadlineMs, deadlineMs);
    }
  }

  /** Does everything that is due. */
  #drive(nowMs: number, out: AdminEffect[]): void {
    if (nowMs >= this.#nextDeadlineMs) this.#expire(nowMs, out);
    this.#leaveIfDrained(nowMs, out);
    this.#dropDeadLink(nowMs, out);
    if (this.#outstanding.size === 0) {
      if (this.#link.open === null) this.#rest(out);
      return;
    }
    if (this.#link.open === null) {
      this.#unreachableSinceMs ??= nowMs;
      this.#link.want(nowMs, out);
      if (this.#link.open !== null) this.#linkSinceMs = nowMs;
    }
    this.#giveUpIfUnreachable(nowMs, out);
    this.#send(nowMs, out);
  }

  #send(nowMs: number, out: AdminEffect[]): void {
    const link = this.#link.open;
    if (link === null || !this.#connected || nowMs < this.#notBeforeMs) return;
    if (this.#inFlight() === 0) this.#heardMs = nowMs;
    for (const command of this.#waiting) {
      if (!this.#mayGo(command.request)) break;
      this.#waiting.delete(command);
      command.sent = true;
      out.push({ kind: 'send', link, number: command.number, request: command.request });
    }
  }

  #onResult(link: LinkNumber, number: number, result: AdminResult, nowMs: number, out: AdminEffect[]): void {
    if (link !== this.#link.open) return;
    this.#heardMs = nowMs;
    this.#contactMs = nowMs;
    const command = this.#outstanding.get(number);
    if (command === undefined || !command.sent) return;
    if (result.kind === 'reply') {
      const misfit = misfitReply(command.request, result.reply);
      if (misfit !== null) {
        this.#settle(command, misfit, out);
        return;
      }
      if ('readFrom' in result.reply) this.#servesQueries = true;
      else this.#link.confirm(link);
      this.#settle(command, result.reply, out);
      return;
    }
    const { failure: why, leader } = result;
    this.#lastError = `${this.#link.address}: ${why.code}: ${why.message}`;
    if (why.code === 'NOT_CONTROLLER' && leader === null && this.#tryStay(link, nowMs)) {
      this.#putBack([command]);
    } else if (why.code === 'NOT_CONTROLLER' || why.code === 'SHUTTING_DOWN') {
      this.#leaving = { leader: leader ?? this.#leaving?.leader ?? null, untilMs: nowMs + DRAIN_MS };
      this.#putBack([command]);
    } else if (why.code === 'OUTCOME_UNKNOWN' && isIdempotent(command.request)) {
      this.#notBeforeMs = nowMs + this.#options.retryBackoffMs;
      command.inDoubt = true;
      this.#putBack([command]);
    } else {
      if (why.code !== 'OUTCOME_UNKNOWN' && !isQuery(command.request)) this.#link.confirm(link);
      const isOpen = command.inDoubt && hasEffects(command.request);
      const again = `the first response was lost, and the retry was rejected: ${why.code}: ${why.message}`;
      this.#settle(command, isOpen ? unknownOutcome(command.request, again) : why, out);
    }
  }

  /**
   * Starts a pause before asking the same node again, although it knows no active controller. Returns false if it is
   * time to leave.
   */
  #tryStay(link: LinkNumber, nowMs: number): boolean {
    if (this.#leaving !== null) return false;
    // Rejections of commands that were sent before the pause do not count again.
    if (nowMs < this.#notBeforeMs) return true;
    const pauseMs = this.#link.stay(link);
    if (pauseMs === null) return false;
    this.#notBeforeMs = nowMs + pauseMs;
    return true;
  }

  /** Leaves a node that is not the active controller once no command is in flight on its link, or after a timeout. */
  #leaveIfDrained(nowMs: number, out: AdminEffect[]): void {
    const link = this.#link.open;
    if (this.#leaving === null || link === null) return;
    if (this.#inFlight() > 0 && nowMs < this.#leaving.untilMs) return;
    this.#link.redirect(link, this.#leaving.leader, nowMs, out);
    this.#linkGone('the client closed its connection to a former active controller', out);
  }

  #linkLost(link: LinkNumber, reason: string, nowMs: number, out: AdminEffect[]): void {
    this.#lastError = `${this.#link.address}: ${reason}`;
    this.#link.lost(link, nowMs, out);
    this.#linkGone(reason, out);
  }

  /** If connecting cannot work at any address, all commands fail now, because waiting would not help. */
  #linkForeign(link: LinkNumber, why: Failure, nowMs: number, out: AdminEffect[]): void {
    this.#foreign.set(this.#link.address ?? '', why);
    // The controller has read none of them.
    this.#putBack([...this.#outstanding.values()].filter(({ sent }) => sent));
    this.#linkLost(link, why.message, nowMs, out);
    if (!this.#link.addresses.every((address) => this.#foreign.has(address))) return;
    this.#giveUp(this.#whyForeign(), out);
  }

  /** All controllers have the same rules, so the next one would refuse this client too: all commands fail now. */
  #linkRefused(why: Failure, out: AdminEffect[]): void {
    for (const command of this.#outstanding.values()) {
      const isOpen = command.inDoubt && hasEffects(command.request);
      this.#settle(command, isOpen ? unknownOutcome(command.request, why.message) : why, out);
    }
    this.#rest(out);
  }

  /** The commands in flight on the link may have been applied (invariant 2). */
  #linkGone(reason: string, out: AdminEffect[]): void {
    this.#leaving = null;
    this.#connected = false;
    this.#servesQueries = false;
    this.#notBeforeMs = 0;
    const again: Outstanding[] = [];
    for (const command of this.#outstanding.values()) {
      if (!command.sent) continue;
      command.inDoubt = true;
      if (isIdempotent(command.request)) again.push(command);
      else this.#settle(command, unknownOutcome(command.request, reason), out);
    }
    this.#putBack(again);
  }

  /** Lets commands wait again, in the order in which they were submitted (invariant 4). */
  #putBack(commands: readonly Outstanding[]): void {
    if (commands.length === 0) return;
    for (const command of commands) command.sent = false;
    this.#waiting = new Set([...this.#waiting, ...commands].sort((a, b) => a.number - b.number));
  }

  #dropDeadLink(nowMs: number, out: AdminEffect[]): void {
    const link = this.#link.open;
    if (link === null) return;
    const { connectTimeoutMs, silenceTimeoutMs } = this.#options;
    if (!this.#connected) {
      const late = nowMs >= this.#linkSinceMs + connectTimeoutMs;
      if (late) this.#linkLost(link, `no connection within ${connectTimeoutMs} ms`, nowMs, out);
    } else if (this.#inFlight() > 0 && nowMs >= this.#heardMs + silenceTimeoutMs) {
      this.#linkLost(link, `no response for ${silenceTimeoutMs} ms`, nowMs, out);
    }
  }

  #giveUpIfUnreachable(nowMs: number, out: AdminEffect[]): void {
    const since = this.#unreachableSinceMs;
    if (since === null || nowMs < since + this.#options.unreachableAfterMs) return;
    this.#giveUp(this.#unreachable(), out);
  }

  /** Fails the waiting commands, because no controller can be reached. */
  #giveUp(why: Failure, out: AdminEffect[]): void {
    for (const command of this.#waiting) this.#fail(command, why, out);
    this.#rest(out);
  }

  #expire(nowMs: number, out: AdminEffect[]): void {
    let next = Number.POSITIVE_INFINITY;
    for (const command of this.#outstanding.values()) {
      const { request, deadlineMs, timeoutMs } = command;
      if (deadlineMs > nowMs) {
        next = Math.min(next, deadlineMs);
      } else if (mayBeApplied(command)) {
        this.#settle(command, unknownOutcome(request, `no response within ${timeoutMs} ms`), out);
      } else if (!this.#connected && this.#contactMs < deadlineMs - timeoutMs) {
        this.#settle(command, this.#unreachable(), out);
      } else {
        const last = this.#lastError === '' ? '' : ` (last: ${this.#lastError})`;
        const text = `${request.kind}: no active controller answered within ${timeoutMs} ms${last}; nothing was changed`;
        this.#settle(command, failure('REQUEST_TIMED_OUT', text), out);
      }
    }
    this.#nextDeadlineMs = next;
  }

  /**
   * Lists the reason for each address. A refused login determines the code, since it says more than an address that
   * does not respond.
   */
  #whyForeign(): Failure {
    const failures = [...this.#foreign.values()];
    const code = failures.find((why) => why.code === 'CLUSTER_AUTHORIZATION_FAILED')?.code ?? 'UNREACHABLE';
    const reasons = new Set(failures.map(({ message }) => message));
    const [reason = ''] = reasons;
    const found = [...this.#foreign].map(([address, { message }]) => `${address}: ${message}`);
    return failure(code, reasons.size === 1 ? `${[...this.#foreign.keys()].join(', ')}: ${reason}` : found.join('; '));
  }

  #unreachable(): Failure {
    if (this.#foreign.size > 0) return this.#whyForeign();
    const tried = this.#link.addresses.join(', ');
    const last = this.#lastError === '' ? '' : ` (last: ${this.#lastError})`;
    return failure('UNREACHABLE', `no controller answers at ${tried}${last}; is the cluster running there?`);
  }

  /** Ends a command with `why`, unless it may have been applied (invariant 5). */
  #fail(command: Outstanding, why: Failure, out: AdminEffect[]): void {
    this.#settle(command, mayBeApplied(command) ? unknownOutcome(command.request, why.message) : why, out);
  }

  #settle(command: Outstanding, result: AdminReply | Failure, out: AdminEffect[]): void {
    const { number } = command;
    this.#outstanding.delete(number);
    this.#waiting.delete(command);
    out.push({ kind: 'settle', number, result });
  }

  /**
   * The client is idle: stops looking for a controller. An attempt that was planned stays the first one of the next
   * command.
   */
  #rest(out: AdminEffect[]): void {
    if (this.#link.open !== null) this.#link.close(out);
    this.#connected = false;
    this.#servesQueries = false;
    this.#leaving = null;
    this.#unreachableSinceMs = null;
    this.#foreign.clear();
  }

  #close(out: AdminEffect[]): void {
    this.#closed = true;
    const why = failure('SHUTTING_DOWN', 'this client was closed');
    for (const command of this.#outstanding.values()) this.#fail(command, why, out);
    this.#rest(out);
  }
}

/** Whether a command was sent, now or earlier, and would have changed something. */
function mayBeApplied({ request, sent, inDoubt }: Outstanding): boolean {
  return (sent || inDoubt) && hasEffects(request);
}
