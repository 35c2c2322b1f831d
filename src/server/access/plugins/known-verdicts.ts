/** The verdicts that a Java authorizer has given. A look-up builds no key, because one request can need very many. */
import type { PluginAction } from '../../../controller/access/client.ts';

type Kind = Pick<PluginAction, 'operation' | 'resourceType'>;

export class KnownVerdicts {
  readonly #byType = new Map<Kind['resourceType'], Map<Kind['operation'], Map<string, boolean>>>();

  /** The verdicts on one operation by the name of the resource, to read or to add to. */
  byName({ resourceType, operation }: Kind): Map<string, boolean> {
    let byOperation = this.#byType.get(resourceType);
    if (byOperation === undefined) {
      byOperation = new Map();
      this.#byType.set(resourceType, byOperation);
    }
    let byName = byOperation.get(operation);
    if (byName === undefined) {
      byName = new Map();
      byOperation.set(operation, byName);
    }
    return byName;
  }
}
