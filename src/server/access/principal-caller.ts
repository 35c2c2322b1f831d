/** A client that has a principal. Each check gets the gate's verdict on the node's newest state. */
import type { Failure } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import { type Allowance, allowanceOf } from '../../controller/access/allowance.ts';
import type { AllowedPart } from '../../controller/access/allowed-part.ts';
import { authorizeCommand } from '../../controller/access/authorize-command.ts';
import { authorizePeer, type PeerRequest } from '../../controller/access/authorize-peer.ts';
import { allowsQuietly, authorizeRequest, denies, requestWithRole } from '../../controller/access/authorize-request.ts';
import type { AccessState, Client } from '../../controller/access/client.ts';
import type { Command } from '../../schema/commands/commands.ts';
import type { Need } from '../../schema/commands/needs.ts';
import type { Caller } from './caller.ts';

export interface CallerOptions {
  readonly isAnonymous: boolean;
  readonly state: () => AccessState;
  readonly onBehalfOf: Caller['onBehalfOf'];
}

const ROLES_WITH_SECRETS: readonly Role[] = ['controller', 'broker', 'admin'];

export class PrincipalCaller implements Caller {
  readonly name: string | null;
  readonly isKnown = true;
  readonly isAnonymous: boolean;
  readonly isSuper: boolean;
  readonly canReadSecrets: boolean;
  readonly #client: Client;
  readonly #options: CallerOptions;

  constructor(client: Client, options: CallerOptions) {
    const { principal, rules } = client;
    this.name = principal.name;
    this.isAnonymous = options.isAnonymous;
    this.isSuper = principal.isSuper;
    // Unless roles decide, only members of the cluster may follow the metadata at all.
    this.canReadSecrets = rules.kind !== 'roles' || ROLES_WITH_SECRETS.some((role) => principal.roles.has(role));
    this.#client = client;
    this.#options = options;
  }

  asClient(): Client {
    return this.#client;
  }

  allowanceFor(request: string): Allowance | Failure | null {
    return allowanceOf(this.#client, this.#options.state(), request);
  }

  authorizeParts(command: Command): AllowedPart | Failure {
    return authorizeCommand(this.#client, this.#options.state(), command);
  }

  authorizeRequest(name: string, role: Role, need?: Need | null): Failure | null {
    const request = need === undefined ? requestWithRole(name, role) : { name, role, need };
    return authorizeRequest(this.#client, this.#options.state(), request);
  }

  authorizePeer(request: PeerRequest): Failure | null {
    return authorizePeer(this.#client, this.#options.state(), request);
  }

  aclsAllow(need: Need): boolean {
    return allowsQuietly(this.#client, this.#options.state(), need);
  }

  aclsDeny(need: Need): boolean {
    return denies(this.#client, this.#options.state(), need);
  }

  atConsole(): Caller {
    return new PrincipalCaller({ ...this.#client, isAtConsole: true }, this.#options);
  }

  onBehalfOf(name: string, host: string): Caller {
    return this.#options.onBehalfOf(name, host);
  }
}
