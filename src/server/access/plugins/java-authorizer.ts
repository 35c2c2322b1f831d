/** Asks `authorizer.class.name` for verdicts. Nothing is cached here for clients: that is up to the plug-in. */

import { setTimeout as after } from 'node:timers/promises';
import { must } from '../../../base/assert.ts';
import type { NodeConfig } from '../../../config/config.ts';
import type { AccessState } from '../../../controller/access/client.ts';
import { type ControllerService, THIS_NODE } from '../../../engine/driver/ports.ts';
import type { JavaService } from '../../../jvm/java-service.ts';
import { PluginError } from '../../../jvm/plugin-error.ts';
import type { PluginJvm } from '../../../jvm/plugin-jvm.ts';
import type { ConfigsView } from '../../../metadata/configs.ts';
import { AclCommands, type Mutation } from './acl-commands.ts';
import { AclFeed, type AclList } from './acl-feed.ts';
import { submitAskingAgain } from './ask-again.ts';
import { ConfigFeed } from './config-feed.ts';
import { LastResults } from './last-results.ts';
import type { Action, RequestContext } from './request-context.ts';
import { authorizerService, ownContext, UNLOGGED_CLUSTER_ACTION } from './services.ts';

export interface AuthorizedState extends AccessState {
  readonly acls: AclList & AccessState['acls'];
  readonly configs: Pick<ConfigsView, 'configsOf'>;
}

/** The controller or the stand-in that serves now. */
export interface AuthorizedNode {
  service(): Pick<ControllerService, 'submit' | 'status'>;
  state(): AuthorizedState;
}

/** An authorizer may ask its server for each action. A long list must not look like a hang. */
const ACTIONS_PER_CALL = 50;
const POLL_BACKOFF_MS = 200;

export class JavaAuthorizer {
  readonly className: string;
  readonly title: string;
  readonly node: AuthorizedNode;
  readonly aclCommands: AclCommands;
  readonly #config: NodeConfig;
  readonly #service: JavaService;
  readonly #configFeed: ConfigFeed;
  readonly #members: LastResults<true>;
  /** Those of `super.users` that the plug-in has accepted as members. Not every authorizer reads that key. */
  readonly #superUsers = new Set<string>();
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
    this.#members = new LastResults(spec.title);
    this.#service = jvm.open(spec);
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
    for (const name of this.#config.security.superUsers)
      this.authorize(ownContext(this.#config, name), [UNLOGGED_CLUSTER_ACTION]).then(([isAllowed]) => {
        if (isAllowed === true) this.#superUsers.add(name);
      }, rethrowBug);
  }

  /** Whether each action is allowed. Rejects with PluginError. */
  async authorize(context: RequestContext, actions: readonly Action[]): Promise<readonly boolean[]> {
    const verdicts: boolean[] = [];
    const user = `${context.host} ${context.principal.name}`;
    for (let at = 0; at < actions.length; at += ACTIONS_PER_CALL) {
      this.#sendAcls();
      const args = { ...context, actions: actions.slice(at, at + ACTIONS_PER_CALL), aclVersion: this.#feed?.version };
      const results = (await this.#service.call('authorize', args, user)) as readonly boolean[] | null;
      if (results === null)
        throw new PluginError(
          `${this.title} has not loaded its rules yet; try again, and list all nodes in super.users`,
        );
      verdicts.push(...results);
    }
    return verdicts;
  }

  /** The verdict on one of `MEMBER_REQUESTS`; see `last-results.ts`. */
  async authorizeMember(context: RequestContext, action: Action): Promise<boolean> {
    const { listener, host, principal } = context;
    const isOfNode = action.operation === 'CLUSTER_ACTION';
    const ask = async (): Promise<true | null> => {
      const [isAllowed] = await this.authorize(context, [action]);
      if (isOfNode && isAllowed !== true) this.#superUsers.delete(principal.name);
      return isAllowed || null;
    };
    const presumed = (isOfNode && this.#superUsers.has(principal.name)) || null;
    return (
      (await this.#members.get(`${action.operation} ${listener} ${host} ${principal.name}`, ask, presumed)) === true
    );
  }

  close(): void {
    this.#isClosed = true;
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
