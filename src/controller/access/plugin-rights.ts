/**
 * Decides by the verdicts of a Java authorizer. It is asked what Kafka's controllers ask it. Neither roles nor super
 * users count here.
 *
 * Invariants:
 * 1. If one action has no verdict, nothing is decided: `retry` says so. Such an action passes meanwhile, so that one
 *    check finds all that are missing.
 */
import { type Failure, failure } from '../../base/error.ts';
import type { Command } from '../../schema/commands/commands.ts';
import { type Need, onCluster } from '../../schema/commands/needs.ts';
import type { AccessState, PluginVerdicts } from './client.ts';
import type { Rights } from './rights.ts';

/** The node compares a failure with this very object, and then asks the authorizer again. */
export const UNDECIDED: Failure = failure(
  'OVERLOADED',
  'the ACLs or the topics kept changing while the authorizer was asked; nothing was applied, try again',
);

export class PluginRights implements Rights {
  readonly #verdicts: PluginVerdicts;
  readonly #state: AccessState;
  #isUndecided = false;

  constructor(verdicts: PluginVerdicts, state: AccessState) {
    this.#verdicts = verdicts;
    this.#state = state;
  }

  get retry(): Failure | null {
    return this.#isUndecided ? UNDECIDED : null;
  }

  get reason(): string {
    return `${this.#verdicts.title} denies it (see its rules)`;
  }

  allows(need: Need): boolean {
    return this.#lookUp(need, true);
  }

  allowsQuietly(need: Need): boolean {
    return this.#lookUp(need, false);
  }

  denies(need: Need): boolean {
    return !this.allowsQuietly(need);
  }

  /** Unlike with the built-in ACLs, a right to change the cluster leaves nothing to ask about its topics. */
  relevant(needs: readonly Need[]): readonly Need[] {
    return needs.filter(
      ({ operation, orOnCluster }) => orOnCluster !== true || !this.allowsQuietly(onCluster(operation)),
    );
  }

  visibleTopics(kind: Command['kind'], from = ''): ((topic: string) => boolean) | null {
    if (kind === 'ListKeptTopics') return this.topicsWith('DESCRIBE', () => this.#state.keptNames?.() ?? []);
    if (kind !== 'ListTopics' && kind !== 'DescribeTopics' && kind !== 'PreviewChange') return null;
    return this.topicsWith('DESCRIBE', () => namesFrom(this.#state, from));
  }

  topicsWith(operation: Need['operation'], names: () => Iterable<string>): (topic: string) => boolean {
    const isAllowed = this.#verdicts.verdictsOnTopics(operation, names(), this.#state.acls);
    if (isAllowed === null) this.#isUndecided = true;
    return isAllowed ?? (() => false);
  }

  ruleAgainst(): string {
    return this.#verdicts.className;
  }

  #lookUp({ operation, resourceType, resourceName }: Need, logIfDenied: boolean): boolean {
    // The need of a list, whose topics are authorized one by one.
    if (resourceName === null) return true;
    const verdict = this.#verdicts.verdictOn({ operation, resourceType, resourceName, logIfDenied }, this.#state.acls);
    if (verdict === null) this.#isUndecided = true;
    return verdict ?? true;
  }
}

/** The topics that a page can have, if it begins at this name. */
export function namesFrom({ topics }: AccessState, from: string): readonly string[] {
  return Array.from(topics.all(), ({ name }) => name).filter((name) => name >= from);
}
