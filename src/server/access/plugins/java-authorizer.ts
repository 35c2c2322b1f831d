/** Asks `authorizer.class.name` for verdicts. Nothing is cached here for clients: that is up to the plug-in. */

import { setTimeout as after } from 'node:timers/promises';
import { must } from '../../../base/assert.ts';
import { BoundedMap } from '../../../base/collections/bounded-map.ts';
import type { NodeConfig } from '../../../config/config.ts';
import type { AccessState } from '../../../controller/access/client.ts';
import { type ControllerService, THIS_NODE } from '../../../engine/driver/ports.ts';
import type { JavaService } from '../../../jvm/java-service.ts';
import { PluginError } from '../../../jvm/plugin-error.ts';
import type { PluginJvm } from '../../../jvm/plugin-jvm.ts';
import type { ConfigsView } from '../../../metadata/configs.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import { AclCommands, type Mutation } from './acl-commands.ts';
import { AclFeed, type AclList } from './acl-feed.ts';
import { submitAskingAgain } from './ask-again.ts';
import { ConfigFeed } from './config-feed.ts';
import { EARLIER_YES_MS, LastResults, type MayUseEarlierYes } from './last-results.ts';
import { opensRaftPort } from './members.ts';
import type { Action, RequestContext } from './request-context.ts';
import { authorizerService, ownContext, UNLOGGED_CLUSTER_ACTION } from './services.ts';

export interface AuthorizedState extends AccessState {
  readonly acls: AclList & AccessState['acls'];
  readonly brokers: Pick<ReadonlyState['brokers'], 'get'>;
  readonly configs: Pick<ConfigsView, 'configsOf'>;
}

/** The controller or the stand-in that serves now. */
export interface AuthorizedNode {
  service(): Pick<ControllerService, 'submit' | 'status' | 'describeQuorum'>;
  state(): AuthorizedState;
}

/** An authorizer may ask its server for each action. A long list must not look like a hang. */
const ACTIONS_PER_CALL = 50;
const POLL_BACKOFF_MS = 200;
const RENEWAL_MS = 30_000;
const MAX_VOTERS = 32;
const ELECTIONS: readonly string[] = ['Vote', 'BeginQuorumEpoch', 'EndQuorumEpoch'];

export class JavaAuthorizer {
  readonly className: string;
  readonly title: string;
  readonly node: AuthorizedNode;
  readonly aclCommands: AclCommands;
  readonly #config: NodeConfig;
  readonly #service: JavaService;
  readonly #configFeed: ConfigFeed;
  readonly #members: LastResults<true>;
  /** The last allowed request of each client that has acted as a controller, by its key in `#members`. */
  readonly #voters = new BoundedMap<string, RequestContext>(MAX_VOTERS);
  #renewal: NodeJS.Timeout | undefined;
  /** null: the authorizer does not use the ACLs in the metadata. */
  #feed: AclFeed | null = null;
  #isClosed = false;

  constructor(config: NodeConfig, node: AuthorizedNode, jvm: Pick<PluginJvm, 'open'>) {
    const configs = () => this.#loadedAcls() && node.state().configs;
    this.#configFeed = new ConfigFeed(configs, config.nodeId, (method, args) => this.#service.call(method, args));
    const running = (): object => {
      this.#feed?.reset();
      const dynamicConfigs = this.#configFeed.takeAll();
      return { clusterId: node.service().status().clusterId, acls: this.#feed?.takeUpdate(), dynamicConfigs };
    };
    const spec = must(authorizerService(config, running), 'the configuration has no Java authorizer');
    this.className = config.security.plugins?.authorizer ?? '';
    this.title = spec.title;
    this.node = node;
    this.#config = config;
    this.#service = jvm.open(spec);
    this.#members = new LastResults(this.#service, spec.title, EARLIER_YES_MS);
    this.aclCommands = new AclCommands({
      title: spec.title,
      call: (method, args) => {
        this.#sendAcls();
        return this.#service.call(method, args);
      },
      usesMetadata: () => this.#feed !== null,
      submit: (command, done, sender = THIS_NODE) => submitAskingAgain(node.service(), command, done, sender),
    });
  }

  /** Whether it decides by the ACLs in the metadata. */
  get usesMetadata(): boolean {
    return this.#feed !== null;
  }

  /** Rejects with PluginError. */
  async start(): Promise<void> {
    await this.#service.ready;
    this.#configFeed.start();
    if ((await this.#service.call('usesMetadata', null)) === true) {
      this.#feed = new AclFeed(() => this.#loadedAcls());
      void this.#serveMutations();
    }
    this.#renewVerdicts();
    this.#renewal = setInterval(() => this.#renewVerdicts(), RENEWAL_MS).unref();
  }

  /** Whether each action is allowed. Rejects with PluginError. */
  async authorize(context: RequestContext, actions: readonly Action[]): Promise<readonly boolean[]> {
    const verdicts: boolean[] = [];
    const user = `${context.host} ${context.principal.name}`;
    for (let at = 0; at < actions.length; at += ACTIONS_PER_CALL) {
      this.#sendAcls();
      const args = {
        ...context,
        member: undefined,
        actions: actions.slice(at, at + ACTIONS_PER_CALL),
        aclVersion: this.#feed?.version,
      };
      const results = (await this.#service.call('authorize', args, user)) as readonly boolean[] | null;
      if (results === null)
        throw new PluginError(
          `${this.title} has not loaded its rules yet; try again, and list all nodes in super.users`,
        );
      verdicts.push(...results);
    }
    return verdicts;
  }

  /** The verdict on one of `MEMBER_REQUESTS`; see `last-results.ts`. Rejects with PluginError. */
  async authorizeMember(context: RequestContext, action: Action, mayUseEarlierYes: MayUseEarlierYes): Promise<boolean> {
    const { api, listener, host, principal, member } = context;
    const key = JSON.stringify([action.operation, listener, host, principal.name, member?.id]);
    const isOfSuperUser = this.#config.security.superUsers.includes(principal.name);
    const isOfNode = action.operation === 'CLUSTER_ACTION';
    // A new leader has never seen the brokers, but it has asked about each of `super.users`.
    const otherKey = isOfSuperUser && isOfNode ? principal.name : key;
    const ask = async (): Promise<true | null> => {
      const yes = await this.#yesOrNull(context, action);
      if (yes === null) await this.#members.renew(otherKey, async () => null);
      else if (isOfNode && (ELECTIONS.includes(api) || opensRaftPort(context))) this.#voters.set(key, context);
      return yes;
    };
    return (await this.#members.get({ key, otherKey, ask, mayUseEarlierYes })) === true;
  }

  /** An old yes does not count, but a voter may send nothing to this node for months before it needs a vote. */
  #renewVerdicts(): void {
    if (this.#service.isDown) return;
    const superUsers = this.#config.security.superUsers.map((name) => [name, ownContext(this.#config, name)] as const);
    for (const [key, context] of [...superUsers, ...this.#voters])
      this.#members
        .renew(key, () => this.#yesOrNull(context, UNLOGGED_CLUSTER_ACTION))
        .then((yes) => yes ?? this.#voters.delete(key), rethrowBug);
  }

  async #yesOrNull(context: RequestContext, action: Action): Promise<true | null> {
    const [isAllowed] = await this.authorize(context, [action]);
    return isAllowed || null;
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#renewal);
    this.#configFeed.close();
    this.#service.close();
  }

  /** As in Kafka, the first load waits until the node has applied what was committed when it found the leader. */
  #loadedAcls(): AclList | null {
    const { acls, lag } = this.node.state();
    return lag === null ? acls : null;
  }

  #sendAcls(): void {
    this.#configFeed.sendChanges();
    const update = this.#feed?.takeUpdate() ?? null;
    if (update === null) return;
    this.#service.call('updateAcls', update).catch((thrown: unknown) => {
      this.#feed?.reset();
      rethrowBug(thrown);
    });
  }

  async #serveMutations(): Promise<void> {
    while (!this.#isClosed) {
      try {
        const mutation = (await this.#service.call('nextMutation', null)) as Mutation | null;
        if (this.#isClosed) return;
        if (mutation === null) this.#sendAcls();
        else this.aclCommands.mutate(mutation).catch(rethrowBug);
      } catch (thrown) {
        rethrowBug(thrown);
        await after(POLL_BACKOFF_MS, undefined, { ref: false });
      }
    }
  }
}

/** The service has logged the failure of a plug-in, and health reports it. */
function rethrowBug(thrown: unknown): void {
  if (!(thrown instanceof PluginError)) throw thrown;
}
