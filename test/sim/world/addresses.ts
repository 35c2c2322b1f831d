/**
 * Where controllers listen, and which addresses each one's configuration has. Changes take effect at a node's next
 * start: a move is a restart on another port.
 */
import type { NodeId } from '../../../src/base/ids.ts';
import type { DriverOptions } from '../../../src/engine/driver/options.ts';
import type { Endpoint } from '../../../src/raft/membership/voters.ts';
import { simEndpoint } from './network.ts';

type Locations = ReadonlyMap<NodeId, Endpoint>;

const MISTYPED_PORT = 9009;

export class Addresses {
  #now: Locations;
  readonly #configured = new Map<NodeId, Locations>();
  readonly #mistyped = new Set<NodeId>();

  constructor(ids: readonly NodeId[]) {
    this.#now = new Map(ids.map((id) => [id, simEndpoint(id)]));
    for (const id of ids) this.#configured.set(id, this.#now);
  }

  /** The present address of a controller. */
  of(id: NodeId): Endpoint {
    return this.#now.get(id) ?? simEndpoint(id);
  }

  /** Moves these controllers. Only the configurations of `informed` ones get the new addresses. */
  move(moved: readonly NodeId[], informed: readonly NodeId[]): void {
    const elsewhere = (endpoint: Endpoint): Endpoint => ({ ...endpoint, port: endpoint.port + 1 });
    this.#now = new Map([...this.#now].map(([id, at]) => [id, moved.includes(id) ? elsewhere(at) : at]));
    for (const id of informed) this.#configured.set(id, this.#now);
  }

  /** The controller stays where it is, but advertises a port at which nobody listens. */
  mistype(id: NodeId): void {
    this.#mistyped.add(id);
  }

  /** The options for a controller's start. */
  optionsOf(id: NodeId): Pick<DriverOptions, 'endpoints' | 'bootstrapVoters'> {
    const configured = this.#configured.get(id) ?? this.#now;
    return {
      endpoints: [this.#mistyped.has(id) ? { ...this.of(id), port: MISTYPED_PORT } : this.of(id)],
      bootstrapVoters: [...configured].map(([voter, endpoint]) => ({ id: voter, endpoints: [endpoint] })),
    };
  }
}
