/**
 * Wraps the service of a controller to log changes: what was changed, by whom and from which address. Rejected changes
 * are logged, too. The first change of a kind is logged right after its reply. Further ones within a second share one
 * line.
 */

import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { eachInSteps, type Pausing, runInSteps } from '../../base/collections/steps.ts';
import { type Failure, isFailure } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { LogEventName } from '../../base/log-events.ts';
import { LogRate } from '../../base/log-rate.ts';
import type { ControllerService, Sender } from '../../engine/driver/ports.ts';
import { type Command, declarationOf, type Reply } from '../../schema/commands/commands.ts';
import type { Change, Changes } from '../../schema/commands/declared.ts';
import type { CommandResult, Origin } from '../../schema/descriptions.ts';
import { TOKEN_COMMANDS } from '../audit/token-entries.ts';

/** Maximum number of names in a line. The rest are counted. */
const MAX_NAMES = 20;
/** Changes of one kind within this time share a line. */
const SHARED_MS = 1000;
/** A broker that is rejected tries again many times a second, and may use any id. So the limit is for its host. */
const REJECTIONS = { maxLines: 3, periodMs: 3_600_000, maxHosts: 1_000 };
/** Any user may change tokens without a permission, as often as it likes. The audit log has those that are left out. */
const TOKEN_CHANGES = { maxChanges: 30, periodMs: 3_600_000, maxPrincipals: 1_000 };
const NO_CLIENT: Origin = { principal: null, address: null };

/**
 * Errors that are not logged: clients retry after them, or nothing had to be done. Missing rights are logged where they
 * are checked.
 */
const PASSING: ReadonlySet<string> = new Set([
  'NOT_CONTROLLER',
  'OVERLOADED',
  'SHUTTING_DOWN',
  'ELECTION_NOT_NEEDED',
  'CLUSTER_AUTHORIZATION_FAILED',
  'TOPIC_AUTHORIZATION_FAILED',
  'GROUP_AUTHORIZATION_FAILED',
]);

export interface LoggedService extends ControllerService {
  /** Writes the lines that are still collecting changes. */
  finishLog(): void;
}

/** Forwards all calls, and logs commands that changed something. */
export function withCommandLog(service: ControllerService, log: Log): LoggedService {
  // A stream sends its replies in a microtask. They must not wait until a line is formatted and written.
  const logAfterReply: Log = (level, event, detail) => queueMicrotask(() => log(level, event, detail));
  const lines = new ChangeLines(log, logAfterReply);
  const refusals = new Refusals(logAfterReply);
  const heldBack = new HeldBack(logAfterReply);
  const registrationRates = new BoundedMap<string, LogRate>(REJECTIONS.maxHosts);
  const tokenRates = new BoundedMap<string | null, LogRate>(TOKEN_CHANGES.maxPrincipals);
  return {
    submit(command, done, sender, parts) {
      const logAndFinish = (result: CommandResult): void => {
        done(result);
        if (!('validateOnly' in command && command.validateOnly)) logCommand(command, result, originOf(sender));
        if (result.kind === 'reply') heldBack.log(command, result.reply, originOf(sender));
      };
      service.submit(command, logAndFinish, sender, parts);
    },
    describeQuorum: (...args) => service.describeQuorum(...args),
    changeVoters(change, dryRun, done, sender) {
      const logAndFinish: typeof done = (problem) => {
        if (problem === null && !dryRun) log('info', 'voters-changed', { ...change, ...originOf(sender) });
        if (!dryRun) refusals.log('ChangeVoters', problem, originOf(sender));
        done(problem);
      };
      service.changeVoters(change, dryRun, logAndFinish, sender);
    },
    transferLeadership(to, dryRun, done, sender) {
      const logAndFinish: typeof done = (result) => {
        const refusal = isFailure(result) ? result : null;
        if (!isFailure(result) && !dryRun)
          log('info', 'leadership-transferred', { to: result.to, ...originOf(sender) });
        if (!dryRun) refusals.log('TransferLeadership', refusal, originOf(sender));
        done(result);
      };
      service.transferLeadership(to, dryRun, logAndFinish, sender);
    },
    follow: (request, sink) => service.follow(request, sink),
    noteEvidence: (evidence) => service.noteEvidence(evidence),
    status: () => service.status(),
    finalizedFeatures: () => service.finalizedFeatures(),
    finishLog: () => lines.finish(),
  };

  function logCommand(command: Command, result: CommandResult, origin: Origin): void {
    if (command.kind === 'RegisterBroker' && result.kind === 'failed')
      logRejectedRegistration(command.brokerId, result.failure, origin);
    const { changes: changesOf } = declarationOf(command.kind);
    if (changesOf === null) return;
    if (TOKEN_COMMANDS.has(command.kind) && tokenRateOf(origin).admit(performance.now()) === null) return;
    if (result.kind === 'failed') {
      refusals.log(command.kind, result.failure, origin);
      return;
    }
    const changes = changesOf(result.reply, command);
    runInSteps(summaryOf(changes.items), setImmediate, ({ made, refused }) => {
      lines.log(command.kind, changes, made, origin);
      refusals.logSome(command.kind, refused, origin);
    });
  }

  function tokenRateOf({ principal }: Origin): LogRate {
    const rate = tokenRates.get(principal) ?? new LogRate(TOKEN_CHANGES.maxChanges, TOKEN_CHANGES.periodMs);
    tokenRates.set(principal, rate);
    return rate;
  }

  /** A Kafka broker gets only the error code, so the reason is found nowhere else. */
  function logRejectedRegistration(brokerId: number, { code, message }: Failure, origin: Origin): void {
    if (PASSING.has(code)) return;
    const key = `${origin.address?.replace(/:\d+$/, '')} ${code}`;
    const rate = registrationRates.get(key) ?? new LogRate(REJECTIONS.maxLines, REJECTIONS.periodMs);
    registrationRates.set(key, rate);
    const dropped = rate.admit(performance.now());
    if (dropped === null) return;
    const detail = { brokerId, code, reason: message, ...origin, ...(dropped === 0 ? {} : { untold: dropped }) };
    log('warn', 'broker-registration-rejected', detail);
  }
}

/** The first names of some items, and the number of all that have one. */
interface Names {
  names: string[];
  count: number;
}

interface Refused extends Names {
  readonly codes: Set<string>;
}

function* summaryOf(items: Iterable<Change>): Pausing<{ readonly made: Names; readonly refused: Refused }> {
  const made: Names = { names: [], count: 0 };
  const refused: Refused = { names: [], count: 0, codes: new Set() };
  yield* eachInSteps(items, ({ name, failure }) => {
    if (failure !== null && PASSING.has(failure.code)) return;
    if (failure !== null) refused.codes.add(failure.code);
    const into = failure === null ? made : refused;
    if (name !== null && into.count++ < MAX_NAMES) into.names.push(name);
  });
  return { made, refused };
}

/** What a log line may show of a sender. */
function originOf(sender: Sender | undefined): Origin {
  if (sender === undefined) return NO_CLIENT;
  const { principal, address, systemUser } = sender;
  return systemUser === undefined ? { principal, address } : { principal, address, systemUser };
}

interface ChangeLine extends Names {
  readonly event: LogEventName;
  readonly detail: Readonly<Record<string, unknown>>;
  readonly isCounted: boolean;
}

/** Log lines for successful changes. */
class ChangeLines {
  readonly #log: Log;
  readonly #logFirst: Log;
  /** Lines that collect changes in the current second. The first change of each kind was already written. */
  readonly #open = new Map<string, ChangeLine>();
  #timer: NodeJS.Timeout | null = null;

  constructor(log: Log, logFirst: Log) {
    this.#log = log;
    this.#logFirst = logFirst;
  }

  log(
    command: Command['kind'],
    { event = 'command-done', isCounted = false, more }: Changes,
    { names, count }: Names,
    origin: Origin,
  ): void {
    if (count === 0) return;
    const key = `${command} ${event} ${origin.address} ${origin.principal} ${more && JSON.stringify(more)}`;
    const line = this.#open.get(key);
    if (line === undefined) {
      const detail = { ...(event === 'command-done' ? { command } : {}), ...more, ...origin };
      writeLine(this.#logFirst, { event, detail, isCounted, names, count });
      this.#open.set(key, { event, detail, isCounted, names: [], count: 0 });
      this.#timer ??= setTimeout(() => this.finish(), SHARED_MS).unref();
      return;
    }
    line.count += count;
    for (const name of names) if (line.names.length < MAX_NAMES) line.names.push(name);
  }

  finish(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    for (const line of this.#open.values()) if (line.count > 0) writeLine(this.#log, line);
    this.#open.clear();
  }
}

function writeLine(log: Log, { event, detail, isCounted, names, count }: ChangeLine): void {
  log('info', event, { ...(isCounted ? { count } : named(names, count)), ...detail });
}

class Refusals {
  readonly #log: Log;
  readonly #rate = new LogRate();

  constructor(log: Log) {
    this.#log = log;
  }

  /** For a request that has failed as a whole, or not at all. */
  log(command: string, failure: Failure | null, origin: Origin): void {
    if (failure !== null && !PASSING.has(failure.code))
      this.logSome(command, { names: [], count: 0, codes: new Set([failure.code]) }, origin);
  }

  logSome(command: string, { names, count, codes }: Refused, origin: Origin): void {
    if (codes.size === 0) return;
    const dropped = this.#rate.admit(performance.now());
    if (dropped === null) return;
    this.#log('info', 'change-refused', {
      command,
      codes: [...codes],
      ...(count > 0 ? named(names, count) : {}),
      ...origin,
      ...(dropped === 0 ? {} : { untold: dropped }),
    });
  }
}

/** Logs clients that must wait because of a quota: one per second at level info, the others at level debug. */
class HeldBack {
  readonly #log: Log;
  #loggedMs = Number.NEGATIVE_INFINITY;

  constructor(log: Log) {
    this.#log = log;
  }

  log(command: Command, reply: Reply, origin: Origin): void {
    if (!('throttleMs' in reply) || !('client' in command) || command.client === undefined) return;
    const { user, clientId } = command.client;
    const nowMs = performance.now();
    const level = nowMs - this.#loggedMs >= 1000 ? 'info' : 'debug';
    if (level === 'info') this.#loggedMs = nowMs;
    const detail = { command: command.kind, user, clientId, waitMs: reply.throttleMs, ...origin };
    this.#log(level, 'client-held-back', detail);
  }
}

function named(names: readonly string[], count: number): Readonly<Record<string, unknown>> {
  const shown = names.slice(0, MAX_NAMES);
  return count > shown.length ? { names: shown, more: count - shown.length } : { names: shown };
}
