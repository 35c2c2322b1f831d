/**
 * What the user of one HTTP request may see, beyond the right on the cluster that its route needs.
 *
 * 1. The ACLs or the Java authorizer must allow each need, as for the request of Kafka that shows the same.
 * 2. Each yes is remembered, so that the listener can confirm it if the ACLs change before the response is ready.
 */
import { throwFailure } from '../../base/error.ts';
import type { Need } from '../../schema/commands/needs.ts';
import { type Caller, decide } from '../access/caller.ts';

/** Whether the user may see a resource, by its name. */
export type NameFilter = (name: string) => boolean;

type Access = Pick<Need, 'operation' | 'resourceType'>;

export class RequestRights {
  /** null: everybody may do everything. */
  readonly caller: Caller | null;
  readonly #granted = new Map<string, Need>();

  constructor(caller: Caller | null) {
    this.caller = caller;
  }

  /** Throws CLUSTER_AUTHORIZATION_FAILED if the need is denied. The denial is logged. */
  async require(need: Need): Promise<void> {
    if (this.caller === null) return;
    const api = requestLike(need);
    // A Java authorizer is asked once, about a resource that the user has named, and so logs a denial.
    const check = (caller: Caller) => caller.authorizeRequest(api, 'readOnly', need);
    throwFailure(await decide(this.caller, api, check));
    this.#granted.set(keyOf(need), need);
  }

  /**
   * Returns the function that says whether a need is allowed. A Java authorizer is asked now about `needs`, and all
   * other needs then count as denied. Throws if it fails.
   */
  async verdicts(needs: () => readonly Need[]): Promise<(need: Need) => boolean> {
    if (this.caller === null) return () => true;
    const { caller } = this;
    if (caller.hasJavaAuthorizer === true) {
      const allowed = await allowedOf(caller, needs());
      for (const need of allowed) this.#granted.set(keyOf(need), need);
      return (need) => this.#granted.has(keyOf(need));
    }
    return (need) => {
      const key = keyOf(need);
      if (this.#granted.has(key)) return true;
      if (caller.aclsDeny(need)) return false;
      this.#granted.set(key, need);
      return true;
    };
  }

  /** Whether some resources of this type may be denied. */
  isLimited(access: Access): boolean {
    const { caller } = this;
    const any = { ...access, resourceName: null };
    if (caller !== null && (caller.hasJavaAuthorizer === true || caller.aclsDeny(any))) return true;
    this.#granted.set(keyOf(any), any);
    return false;
  }

  /** Which resources of one type are allowed; null: all. `names` are those that the filter will be asked about. */
  async filter(access: Access, names: () => Iterable<string>): Promise<NameFilter | null> {
    if (!this.isLimited(access)) return null;
    const needOf = (resourceName: string): Need => ({ ...access, resourceName });
    const allows = await this.verdicts(() => Array.from(names(), needOf));
    return (name) => allows(needOf(name));
  }

  /** Whether all that was allowed so far is still allowed (invariant 2). */
  async confirm(): Promise<boolean> {
    if (this.caller === null) return true;
    const granted = [...this.#granted.values()];
    return (await allowedOf(this.caller, granted)).length === granted.length;
  }
}

/** Those of the needs that are not denied. Throws if a plug-in fails, so that no list looks empty for that reason. */
async function allowedOf(client: Caller, needs: readonly Need[]): Promise<readonly Need[]> {
  const api = needs[0] === undefined ? 'DescribeCluster' : requestLike(needs[0]);
  const { problem, allowed } = await decide(client, api, (caller) => ({
    problem: caller.authorizeRequest(api, 'readOnly', null),
    allowed: needs.filter((need) => !caller.aclsDeny(need)),
  }));
  throwFailure(problem);
  return allowed;
}

/** The request by which other clients get the same. A Java authorizer sees its API key. */
function requestLike({ operation, resourceType }: Need): string {
  if (operation === 'DESCRIBE_CONFIGS') return 'DescribeConfigs';
  if (operation === 'CLUSTER_ACTION' || operation === 'READ') return 'Follow';
  return resourceType === 'TOPIC' ? 'DescribeTopics' : 'DescribeCluster';
}

function keyOf({ operation, resourceType, resourceName }: Need): string {
  return resourceName === null ? `${operation} any ${resourceType}` : `${operation} ${resourceType} ${resourceName}`;
}
