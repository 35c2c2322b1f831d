/**
 * The verdicts of a Java authorizer for one request. The gate looks them up, and this notes those that are missing.
 *
 * 1. If the authorizer uses the ACLs in the metadata, its verdicts count only for the ACLs that it had when it was
 *    asked. Requests that keep the quorum and the brokers alive are the exception, as in Kafka: a series of changes
 *    must not keep a heartbeat waiting.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Failure } from '../../../base/error.ts';
import type { AccessState, PluginAction, PluginVerdicts } from '../../../controller/access/client.ts';
import type { AclOperation } from '../../../metadata/security/security-records.ts';
import { failureOf } from '../../../schema/refuse.ts';
import type { JavaAuthorizer } from './java-authorizer.ts';
import { KnownVerdicts } from './known-verdicts.ts';
import type { MayUseEarlierYes } from './last-results.ts';
import type { Action, RequestContext } from './request-context.ts';

export interface VerdictsOptions {
  readonly authorizer: JavaAuthorizer;
  readonly context: RequestContext;
  /** null unless it is one of `MEMBER_REQUESTS`, and no broker has forwarded it. */
  readonly mayUseEarlierYes: MayUseEarlierYes | null;
}

/** Topics can be created faster than the authorizer is asked. After so many rounds, a list leaves the newest out. */
const MAX_ROUNDS_FOR_LISTS = 4;
/** If the ACLs change that often during one check, its result tells the client to try again. */
const MAX_ATTEMPTS_TO_LOAD = 20;
/** Other work runs between two steps. */
const ACTIONS_PER_STEP = 1000;

export class Verdicts implements PluginVerdicts {
  readonly title: string;
  readonly className: string;
  readonly #options: VerdictsOptions;
  #known = new KnownVerdicts();
  #missing = new Map<string, Action>();
  /** Those of lists, by operation. They become actions only step by step. */
  #missingTopics = new Map<AclOperation, readonly string[]>();
  /** The ACLs for which the known verdicts count; null: they count for any. */
  #askedOn: { readonly acls: AccessState['acls']; readonly changeCount: number } | null = null;
  #rounds = 0;

  constructor(options: VerdictsOptions) {
    this.title = options.authorizer.title;
    this.className = options.authorizer.className;
    this.#options = options;
  }

  /** Whether a change of the ACLs outdates the verdicts (invariant 1). */
  get dependOnAcls(): boolean {
    return this.#options.authorizer.usesMetadata && this.#options.mayUseEarlierYes === null;
  }

  verdictOn(action: PluginAction, acls: AccessState['acls']): boolean | null {
    const areCurrent = this.#countFor(acls);
    const verdict = areCurrent ? this.#known.byName(action).get(action.resourceName) : undefined;
    if (verdict !== undefined) return verdict;
    const isInList = !action.logIfDenied && action.resourceType === 'TOPIC';
    if (areCurrent && isInList && this.#rounds >= MAX_ROUNDS_FOR_LISTS) return false;
    const key = keyOf(action);
    if (action.logIfDenied || !this.#missing.has(key)) this.#missing.set(key, { logIfAllowed: true, ...action });
    return null;
  }

  verdictsOnTopics(
    operation: AclOperation,
    names: Iterable<string>,
    acls: AccessState['acls'],
  ): ((topic: string) => boolean) | null {
    const areCurrent = this.#countFor(acls);
    const known = (areCurrent ? this.#known : new KnownVerdicts()).byName({ operation, resourceType: 'TOPIC' });
    const missing: string[] = [];
    for (const name of names) if (!known.has(name)) missing.push(name);
    const leavesNewestOut = areCurrent && this.#rounds >= MAX_ROUNDS_FOR_LISTS;
    if (missing.length === 0 || leavesNewestOut) return (topic) => known.get(topic) === true;
    this.#missingTopics.set(operation, missing);
    return null;
  }

  /** Gets the verdicts that `check` looks up. It runs several times, as one verdict can require others. */
  async load(check: () => unknown): Promise<void> {
    let isLong = false;
    for (let attempt = 0; attempt < MAX_ATTEMPTS_TO_LOAD; attempt++) {
      check();
      if (this.#missing.size + this.#missingTopics.size === 0) break;
      isLong ||= this.#missing.size > ACTIONS_PER_STEP || this.#missingTopics.size > 0;
      await this.#askForMissing();
    }
    // The check is about to be made once more, for the verdict. Other work need not wait for both.
    if (isLong) await nextTurn();
  }

  askAgain(done: (problem: Failure | null) => void): void {
    void this.#askForMissing()
      .then(() => null, failureOf)
      .then(done);
  }

  #countFor(acls: AccessState['acls']): boolean {
    const askedOn = this.#askedOn;
    // A snapshot replaces the table, and the new one counts its changes from the beginning.
    return askedOn === null || (askedOn.acls.index === acls.index && askedOn.changeCount === acls.changeCount);
  }

  /** Rejects with PluginError. */
  async #askForMissing(): Promise<void> {
    const actions = [...this.#missing.values()];
    const lists = this.#missingTopics;
    this.#missing = new Map();
    this.#missingTopics = new Map();
    const { acls } = this.#options.authorizer.node.state();
    if (this.dependOnAcls && (this.#askedOn === null || !this.#countFor(acls))) {
      this.#askedOn = { acls, changeCount: acls.changeCount };
      this.#known = new KnownVerdicts();
      this.#rounds = 0;
    }
    const known = this.#known;
    await this.#askInto(known, actions);
    for (const [operation, names] of lists) {
      const about = { operation, resourceType: 'TOPIC', logIfAllowed: true, logIfDenied: false } as const;
      for (let from = 0; from < names.length; from += ACTIONS_PER_STEP) {
        const step = names.slice(from, from + ACTIONS_PER_STEP).map((resourceName) => ({ resourceName, ...about }));
        await this.#askInto(known, step);
      }
    }
    this.#rounds++;
  }

  async #askInto(known: KnownVerdicts, actions: readonly Action[]): Promise<void> {
    const verdicts = await this.#ask(actions);
    for (const [at, action] of actions.entries()) known.byName(action).set(action.resourceName, verdicts[at] === true);
  }

  async #ask(actions: readonly Action[]): Promise<readonly boolean[]> {
    const { authorizer, context, mayUseEarlierYes } = this.#options;
    const [first] = actions;
    if (mayUseEarlierYes !== null && actions.length === 1 && first?.resourceType === 'CLUSTER')
      return [await authorizer.authorizeMember(context, first, mayUseEarlierYes)];
    return authorizer.authorize(context, actions);
  }
}

function keyOf({ operation, resourceType, resourceName }: PluginAction): string {
  return `${operation} ${resourceType} ${resourceName}`;
}
