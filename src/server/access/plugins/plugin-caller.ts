/**
 * A client of a listener with Java plug-ins.
 *
 * 1. It may do nothing until the plug-ins were consulted, and their verdicts count only for that request.
 * 2. If a plug-in fails, each check of the request returns that failure.
 */
import { type Failure, failure, isFailure } from '../../../base/error.ts';
import type { Role } from '../../../base/roles.ts';
import type { Allowance } from '../../../controller/access/allowance.ts';
import type { AllowedPart } from '../../../controller/access/allowed-part.ts';
import type { PeerRequest } from '../../../controller/access/authorize-peer.ts';
import type { Client, PluginVerdicts } from '../../../controller/access/client.ts';
import { LOGIN_ENDED } from '../../../controller/access/rights.ts';
import type { ServiceForClients } from '../../../engine/driver/ports.ts';
import { PluginError } from '../../../jvm/plugin-error.ts';
import type { ClientIdentity } from '../../../net/port/client-identity.ts';
import type { Command } from '../../../schema/commands/commands.ts';
import type { Need } from '../../../schema/commands/needs.ts';
import { type Caller, type Checks, type Forwarded, type RequestHead, refusing } from '../caller.ts';
import { readForwarded } from '../forwarded.ts';
import type { ListenerPlugins } from './access-plugins.ts';
import { isAclCommand } from './acl-commands.ts';
import type { MayUseEarlierYes } from './last-results.ts';
import { apiKeyFor, MEMBER_REQUESTS, type PluginPrincipal, type RequestContext } from './request-context.ts';
import { Verdicts } from './verdicts.ts';

export interface PluginCallerOptions {
  readonly plugins: ListenerPlugins;
  readonly connected: ClientIdentity;
  /** The rights of a principal if there is no Java authorizer. */
  readonly builtIn: (name: string, host: string) => Caller;
  /** The rights of a principal by the verdicts of the Java authorizer. */
  readonly withVerdicts: (name: string, host: string, verdicts: PluginVerdicts) => Caller;
  /** Runs a check whose refusals are not logged. */
  readonly inTrial: (check: () => unknown) => void;
  /** Logs that the request `what` is rejected, and returns the failure. */
  readonly refuse: (name: string | null, what: string, message: string) => Failure;
}

interface Identity {
  readonly host: string;
  readonly isAnonymous: boolean;
  readonly isForwarded: boolean;
  readonly isAtConsole?: true;
  /** null: it has no principal. Rejects with PluginError. */
  readonly identify: (mayUseEarlierYes: MayUseEarlierYes | null) => Promise<PluginPrincipal | null>;
}

/** `usual`: the client as it is named without a principal builder. */
export function pluginCaller(options: PluginCallerOptions, host: string, usual: Caller): Caller {
  const { plugins, connected } = options;
  const { principal, isByToken = false } = connected.login ?? {};
  const { name, isAnonymous } = usual;
  const build = principal === undefined ? plugins.builder()?.forConnection(plugins.name, host, connected) : undefined;
  const named = name === null ? null : { name, bytes: principal?.bytes ?? null };
  const identify: Identity['identify'] = async (mayUseEarlierYes) => {
    const found = build === undefined ? named : await build(mayUseEarlierYes);
    return found && { ...found, isByToken };
  };
  return new PluginCaller(options, { host, isAnonymous, isForwarded: false, identify }, null);
}

const NOT_CONSULTED = refusing(() => failure('UNKNOWN_SERVER_ERROR', 'this is a bug: the plug-ins were not consulted'));

const ONLY_VOTERS = failure(
  'UNKNOWN_SERVER_ERROR',
  'a Java plug-in of this controller is unavailable, so it serves only voters; try again',
);

class PluginCaller implements Caller {
  name: string | null = null;
  serializedPrincipal: string | null = null;
  isSuper = false;
  readonly isKnown = true;
  readonly isAnonymous: boolean;
  /** With plug-ins, only members of the cluster may follow the metadata at all. */
  readonly canReadSecrets = true;
  readonly #options: PluginCallerOptions;
  readonly #client: Identity;
  readonly #request: RequestHead | null;
  #rights: Checks = NOT_CONSULTED;
  /** A plug-in was down, so whatever this caller may do rests on an earlier yes. */
  #isDuringOutage = false;
  /** null: no Java authorizer decides about this request. */
  #asked: { readonly verdicts: Verdicts; readonly context: RequestContext } | null = null;

  constructor(options: PluginCallerOptions, client: Identity, request: RequestHead | null) {
    this.isAnonymous = client.isAnonymous;
    this.#options = options;
    this.#client = client;
    this.#request = request;
  }

  get hasJavaAuthorizer(): boolean {
    return this.#options.plugins.authorizer() !== null;
  }

  async consult(request: RequestHead, check: (caller: Caller) => unknown): Promise<Caller> {
    const caller = request === this.#request ? this : new PluginCaller(this.#options, this.#client, request);
    try {
      if (caller !== this) await caller.#begin(request);
      await caller.#asked?.verdicts.load(() => this.#options.inTrial(() => check(caller)));
    } catch (thrown) {
      if (!(thrown instanceof PluginError)) throw thrown;
      const { plugins } = this.#options;
      const isOfBroker = request.api === 'BrokerHeartbeat' && !this.#client.isForwarded;
      if (isOfBroker && (await plugins.keepsMemberAlive(request))) plugins.onUndecidedHeartbeat();
      caller.#refuseAll(failure(thrown.code, thrown.message));
    }
    return caller;
  }

  asClient(): Client | Failure {
    return this.#rights.asClient();
  }

  allowanceFor(request: string): Allowance | Failure | null {
    return this.#rights.allowanceFor(request);
  }

  authorizeParts(command: Command): AllowedPart | Failure {
    return this.#rights.authorizeParts(command);
  }

  authorizePeer(request: PeerRequest): Failure | null {
    if (this.#isDuringOutage && request.sender === 'no voter') return ONLY_VOTERS;
    return this.#rights.authorizePeer(request);
  }

  /** As in Kafka, the authorizer serves the commands for ACLs. It may keep them where no driver sees the change. */
  serviceFor(command: Command): Pick<ServiceForClients, 'submit'> | null {
    const [authorizer, asked] = [this.#options.plugins.authorizer(), this.#asked];
    if (authorizer === null || asked === null || !isAclCommand(command)) return null;
    return {
      submit: (_command, done, sender) => {
        const part = this.authorizeParts(command);
        if (isFailure(part)) done({ kind: 'failed', failure: part, leader: null });
        else void authorizer.aclCommands.run(command, asked.context, sender).then(done);
      },
    };
  }

  mayAskAgain({ kind }: Command): boolean {
    // What a deletion needs depends on the topics that exist. Only the driver knows kept topics and tokens.
    const dependsOnState = kind === 'DeleteTopics' || kind === 'ListKeptTopics' || kind === 'DescribeDelegationToken';
    return this.#asked !== null && (this.#asked.verdicts.dependOnAcls || dependsOnState);
  }

  authorizeRequest(what: string, role: Role, need?: Need | null): Failure | null {
    return this.#rights.authorizeRequest(what, role, need);
  }

  aclsAllow(need: Need): boolean {
    return this.#rights.aclsAllow(need);
  }

  aclsDeny(need: Need): boolean {
    return this.#rights.aclsDeny(need);
  }

  onBehalfOf(name: string, host: string, bytes: string | null = null): Caller {
    return this.#forwardedClient(host, async () => ({ name, bytes }));
  }

  atConsole(): Caller {
    return new PluginCaller(this.#options, { ...this.#client, isAtConsole: true }, null);
  }

  async readForwarded(bytes: Uint8Array, host: string): Promise<Forwarded | Failure> {
    try {
      const principal = await this.#deserialize(bytes);
      if (isFailure(principal)) return principal;
      const { name, isByToken = false } = principal;
      return { name, isByToken, caller: this.#forwardedClient(host, async () => principal) };
    } catch (thrown) {
      if (!(thrown instanceof PluginError)) throw thrown;
      // The request itself fails, because a broker hides the error of an Envelope from its client.
      return { name: null, isByToken: false, caller: this.#forwardedClient(host, () => Promise.reject(thrown)) };
    }
  }

  async #deserialize(raw: Uint8Array): Promise<PluginPrincipal | Failure> {
    const { plugins } = this.#options;
    const bytes = Buffer.from(raw).toString('base64');
    const builder = plugins.builder();
    if (builder !== null) return builder.deserialize(plugins.name, bytes);
    const principal = readForwarded(raw);
    return isFailure(principal) ? principal : { ...principal, bytes };
  }

  #forwardedClient(host: string, identify: Identity['identify']): Caller {
    return new PluginCaller(this.#options, { host, isAnonymous: false, isForwarded: true, identify }, null);
  }

  async #begin(request: RequestHead): Promise<void> {
    const { plugins, connected, builtIn, withVerdicts } = this.#options;
    const { host, isForwarded, identify } = this.#client;
    const duringOutage: MayUseEarlierYes = () => {
      this.#isDuringOutage = true;
      return plugins.keepsMemberAlive(request);
    };
    const mayUseEarlierYes = !isForwarded && MEMBER_REQUESTS.has(request.api) ? duringOutage : null;
    const principal = await identify(mayUseEarlierYes);
    this.name = principal?.name ?? null;
    this.serializedPrincipal = principal?.bytes ?? null;
    const refuse = (what: string, message: string): Failure => this.#options.refuse(this.name, what, message);
    const authorizer = plugins.authorizer();
    if (principal === null) {
      const source = plugins.builder()?.title ?? 'ssl.principal.mapping.rules';
      this.#refuseAll(refuse('principal', `this client gets no principal from ${source}; use other credentials`));
    } else if (connected.isCurrent?.() === false) this.#refuseAll(refuse(request.api, LOGIN_ENDED));
    else if (authorizer === null) {
      const rights = builtIn(principal.name, host);
      this.isSuper = rights.isSuper;
      this.#rights = this.#client.isAtConsole ? rights.atConsole() : rights;
    } else {
      const client = { principal, listener: plugins.name, host, peer: connected.peer };
      const context = { clientId: 'quorate', ...request, apiKey: apiKeyFor(request.api), ...client };
      const verdicts = new Verdicts({ authorizer, context, mayUseEarlierYes });
      this.#asked = { verdicts, context };
      this.#rights = withVerdicts(principal.name, host, verdicts);
    }
  }

  #refuseAll(why: Failure): void {
    this.#asked = null;
    this.#rights = refusing(() => why);
  }
}
