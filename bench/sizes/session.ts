/** Runs cases on one shape at one size. It brings the cluster into the state that each needs, or starts a new one. */
import { setTimeout as sleep } from 'node:timers/promises';
import { must } from '../../src/base/assert.ts';
import { type Case, labelOf, type Outcome, route, STATES, type State, type Work } from './case.ts';
import { CASES } from './cases/all.ts';
import { type ClusterOptions, SizedCluster } from './cluster/sized-cluster.ts';
import { TIMEOUT_MS as COMMAND_TIMEOUT_MS } from './command.ts';
import { errorText } from './results.ts';
import type { Content } from './shapes.ts';

const TIMEOUT_MS = COMMAND_TIMEOUT_MS + 30_000;
/** After so many in a row, the remaining cases fail without a further attempt. */
const MAX_FAILED_STARTS = 3;

export class Session {
  readonly #options: ClusterOptions;
  #content: Content;
  #cluster: SizedCluster | null = null;
  /** null: it is not known, because a change has failed. */
  #state: State | null = null;
  #failedStarts = 0;

  constructor(options: Omit<ClusterOptions, 'isSecure'>, content: Content) {
    this.#options = { ...options, isSecure: content.acls.length + content.users.length > 0 };
    this.#content = content;
  }

  get cluster(): SizedCluster {
    return must(this.#cluster, 'the cluster has started');
  }

  /** Resolves when the controllers are idle in this state. */
  async reach(state: State): Promise<void> {
    if (this.#state === null || this.cluster.controllers.hasCrashed || route(CASES, this.#state, state) === null)
      await this.#startCluster();
    const steps = must(route(CASES, must(this.#state, 'a new cluster is filled'), state), `cases lead to ${state}`);
    for (const step of steps) await this.#runUntimed(step);
    await this.cluster.untilIdle();
  }

  /** Returns the work of the case, after which {@link finish} must be called. */
  async prepare(one: Case): Promise<Work> {
    await this.reach(one.from);
    return this.#prepare(one);
  }

  /** Throws if the case has failed, or if the log does not show its effect. */
  async finish({ to }: Case, outcome: Outcome): Promise<void> {
    await outcome.check();
    if (to !== 'stopped') await this.cluster.updateCopy();
    if (!STATES[to](this.cluster)) {
      this.#state = null;
      throw new Error(`the log does not show the state "${to}"`);
    }
    this.#state = to;
  }

  /** Adds to the text of a failure where a copy of the controllers' logs is. */
  withLogs(failure: string): string {
    return this.#cluster === null ? failure : `${failure} (logs in ${this.#cluster.controllers.copyLogs()})`;
  }

  /** Gives the same processes another content, with the same brokers. */
  async replaceContent(content: Content): Promise<void> {
    await this.reach('filled');
    for (const state of emptyStatesOf(this.#content)) await this.#change('filled', state);
    this.#content = content;
    this.cluster.content = content;
    await this.#fill();
    this.#state = 'filled';
  }

  async end(): Promise<void> {
    await this.#cluster?.destroy();
    [this.#cluster, this.#state] = [null, null];
  }

  async #startCluster(): Promise<void> {
    if (this.#failedStarts >= MAX_FAILED_STARTS) throw new Error('the cluster cannot be filled');
    await this.end();
    this.#failedStarts++;
    this.#cluster = await SizedCluster.start(this.#options, this.#content);
    await this.#fill();
    await this.cluster.addBroker(this.cluster.broker.rack);
    this.#failedStarts = 0;
    this.#state = 'filled';
  }

  async #fill(): Promise<void> {
    this.#state = null;
    for (const state of emptyStatesOf(this.#content)) await this.#change(state, 'filled');
    await this.cluster.updateCopy();
    this.cluster.brokers.placeReplicas();
  }

  /** Adds or removes one part of the content. */
  async #change(from: State, to: State): Promise<void> {
    const step = must(route(CASES, from, to)?.[0], `a case leads from ${from} to ${to}`);
    await (await (await step.prepare(this.cluster))(null)).check();
  }

  async #runUntimed(step: Case): Promise<void> {
    try {
      await this.finish(step, await (await this.#prepare(step))(null));
    } catch (thrown) {
      throw new Error(`in the preparation, ${labelOf(step)}: ${errorText(thrown)}`, { cause: thrown });
    }
  }

  async #prepare(one: Case): Promise<Work> {
    const before = this.#state;
    this.#state = null;
    if (one.from !== 'stopped') await this.cluster.updateCopy();
    if (one.from === one.to && !one.endsLeadership) this.#state = before;
    const work = await one.prepare(this.cluster);
    return async (profileFile) => {
      const timer = new AbortController();
      const timeout = async (): Promise<never> => {
        await sleep(TIMEOUT_MS, undefined, { signal: timer.signal });
        this.#state = null;
        throw new Error(`it has not ended within ${TIMEOUT_MS / 1000} s`);
      };
      return Promise.race([work(profileFile), timeout()]).finally(() => timer.abort());
    };
  }
}

function emptyStatesOf({ acls, users }: Content): readonly State[] {
  return [
    'noTopics',
    ...(acls.length > 0 ? (['noAcls'] as const) : []),
    ...(users.length > 0 ? (['noUsers'] as const) : []),
  ];
}
