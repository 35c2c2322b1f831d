/**
 * The rights of the console's user at the brokers. A password is passed on, so the brokers check it. A certificate
 * cannot be passed on. Then the node asks with its own login, and this file applies the ACLs as a broker would.
 */
import { type ErrorCode, errorOf, QuorateError } from '../../../base/error.ts';
import type { NodeConfig } from '../../../config/config.ts';
import type { Need } from '../../../schema/commands/needs.ts';
import type { Caller } from '../../access/caller.ts';
import type { HttpRequest } from '../../http/http-route.ts';

const WHAT = 'a query of the brokers';
const CODES: Partial<Record<Need['resourceType'], ErrorCode>> = {
  TOPIC: 'TOPIC_AUTHORIZATION_FAILED',
  GROUP: 'GROUP_AUTHORIZATION_FAILED',
};

export class UserRights {
  /** null: nothing is left to check here. */
  readonly #caller: Caller | null;

  /** Throws CLUSTER_AUTHORIZATION_FAILED if the user may not use the node's login at all. */
  constructor(login: HttpRequest['login'], { security }: Pick<NodeConfig, 'security'>) {
    const caller = login !== null && 'certificateOf' in login ? login.certificateOf : null;
    const hasAcls = security.authorizer === 'acls';
    // The brokers may have rules that this node does not know. An admin could change those anyway.
    const refused = hasAcls ? null : caller?.authorizeRequest(WHAT, 'admin');
    if (refused) throw errorOf(refused);
    this.#caller = hasAcls && caller?.isSuper === false ? caller : null;
  }

  /** Whether lists must be filtered. */
  get isLimited(): boolean {
    return this.#caller !== null;
  }

  mayDescribe(resourceType: 'TOPIC' | 'GROUP', resourceName: string): boolean {
    return this.#caller?.aclsAllow({ operation: 'DESCRIBE', resourceType, resourceName }) ?? true;
  }

  /** Throws the error that a broker would return. */
  require(need: Omit<Need, 'orOnCluster'>): void {
    const refused = this.#caller?.authorizeRequest(WHAT, 'readOnly', need);
    if (refused) throw new QuorateError(CODES[need.resourceType] ?? refused.code, refused.message);
  }
}
