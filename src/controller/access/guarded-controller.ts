/**
 * The only way from the shell to the handlers of commands. It gets the client's verdict and runs the handler in one
 * unit, so nothing can change between the two.
 *
 * Invariants:
 * 1. A change gets its verdict on the state on which it is decided.
 * 2. A read gets its verdict on the state that it shows, also if the ACLs change while its parts are made.
 */
import { type Failure, isFailure } from '../../base/error.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { AclIndex, type ReadonlyAclIndex } from '../../metadata/security/acl-index.ts';
import type { StateView } from '../../metadata/state-view.ts';
import type { Command, ReadCommand, Reply, ReportNodeCommand } from '../../schema/commands/commands.ts';
import type { ControllerCore } from '../controller.ts';
import { failed, type Now, type Outcome, prepared } from '../outcome.ts';
import { inOnePart, isContinued, type QuerySteps, type ReadReply } from '../query-steps.ts';
import { type AllowedPart, type Completion, isEmpty, isWhole } from './allowed-part.ts';
import { authorizeCommand, authorizeInSteps } from './authorize-command.ts';
import { type AccessState, type Client, type Lag, unlogged } from './client.ts';

/** What the shell may use of the controller itself. */
export type ControllerWithoutHandlers = Omit<ControllerCore, 'execute' | 'ask' | 'read' | 'replyAsStandby'>;

/** The client null is the node itself, or a client of a listener on which everybody may do everything. */
export class GuardedController {
  readonly #controller: Pick<ControllerCore, 'execute' | 'ask' | 'keptNames' | 'replyAsStandby'>;
  readonly #state: Pick<MetadataState, 'acls' | 'delegationTokens' | 'topics'>;
  readonly #lag: () => Lag | null;
  readonly #keptNames = (): readonly string[] => this.#controller.keptNames();

  /** `state` is that of the controller. */
  constructor(
    controller: Pick<ControllerCore, 'execute' | 'ask' | 'keptNames' | 'replyAsStandby'>,
    state: Pick<MetadataState, 'acls' | 'delegationTokens' | 'topics'>,
    lag: () => Lag | null,
  ) {
    this.#controller = controller;
    this.#state = state;
    this.#lag = lag;
  }

  /** The newest state, for verdicts that are used at once. */
  accessState(): AccessState {
    const { acls, delegationTokens, topics } = this.#state;
    return { acls, delegationTokens, topics, keptNames: this.#keptNames, lag: this.#lag() };
  }

  /** Decides what the client may run of a command. The reply has the refusals of the rest. */
  execute(client: Client | null, command: Command, now: Now, nextOffset: number): Outcome {
    if (client === null) return this.#controller.execute(command, now, nextOffset);
    return prepared(command.kind, authorizeInSteps(client, this.accessState(), command), (part) =>
      isFailure(part) ? failed(part) : this.#executePart(client, part, now, nextOffset),
    );
  }

  #executePart(client: Client, part: AllowedPart, now: Now, nextOffset: number): Outcome {
    const outcome = this.#controller.execute(part.command, now, nextOffset, client);
    if (isWhole(part) || outcome.kind === 'failed') return outcome;
    const complete = part.completion();
    if (outcome.kind === 'records') return { ...outcome, reply: complete(outcome.reply) };
    const reply = (): Reply | Failure => {
      const result = outcome.reply();
      return isFailure(result) ? result : complete(result);
    };
    return { ...outcome, reply };
  }

  /** Answers a query in steps. `frozen`: the newest state, frozen just now, if the steps are not taken at once. */
  ask(client: Client | null, command: ReadCommand, now: Now, frozen?: StateView): QuerySteps {
    if (client === null) return this.#controller.ask(command, now, frozen);
    const newest = this.accessState();
    const state = frozen === undefined ? newest : { ...newest, acls: aclsOfFrozen(newest.acls, frozen) };
    const part = authorizeCommand(client, state, command);
    if (isFailure(part)) return inOnePart(part);
    const steps = this.#controller.ask(part.command as ReadCommand, now, frozen);
    return isWhole(part) ? steps : completed(steps, part.completion());
  }

  /** null: this standby controller has nothing to tell the node, or the client may not report for it. */
  replyAsStandby(client: Client | null, report: ReportNodeCommand): Reply | null {
    const reply = this.#controller.replyAsStandby(report);
    if (reply === null || client === null) return reply;
    return isFailure(authorizeCommand(client, this.accessState(), report)) ? null : reply;
  }

  /** Whether the client could run anything of a command now. This is no verdict: it only saves work for the others. */
  mightRun(client: Client | null, command: Command): boolean {
    if (client === null) return true;
    const part = authorizeCommand(unlogged(client), this.accessState(), command);
    return isFailure(part) ? part.code !== 'CLUSTER_AUTHORIZATION_FAILED' : isWhole(part) || !isEmpty(part.command);
  }
}

/** A frozen state has no index of its ACLs. The live one serves until they change, which is rare during a read. */
function aclsOfFrozen(live: AccessState['acls'], frozen: StateView): AccessState['acls'] {
  const { changeCount } = live;
  let own: AclIndex | null = null;
  return {
    changeCount,
    get index(): ReadonlyAclIndex {
      if (live.changeCount === changeCount) return live.index;
      if (own === null) {
        own = new AclIndex();
        for (const acl of frozen.acls.values()) own.add(acl);
      }
      return own;
    },
  };
}

/** Completes each part once the next one is known, because the last part gets the remaining refusals. */
function* completed(steps: QuerySteps, complete: Completion): QuerySteps {
  let held: ReadReply | null = null;
  for (let next = steps.next(); ; next = steps.next()) {
    if (next.done === true) {
      if (next.value === null && held !== null) yield* apart(complete(held, true), isContinued(held));
      return next.value;
    }
    if (next.value === null) yield null;
    else {
      if (held !== null) yield* apart(complete(held, false), isContinued(held) || isContinued(next.value));
      held = next.value;
    }
  }
}

/** The piece of a topic must be alone in its part (see `isContinued`), so refusals beside it get parts of their own. */
function apart(part: ReadReply, hasPiece: boolean): readonly ReadReply[] {
  if (!hasPiece || part.kind !== 'DescribeTopics' || part.topics.length < 2) return [part];
  return part.topics.map((topic) => ({ ...part, topics: [topic] }));
}
