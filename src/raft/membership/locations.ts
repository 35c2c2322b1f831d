/**
 * Finds the endpoints of other nodes. The log has those that a voter had when its record was written, the configuration
 * has the intended ones, and a node reports its own. After a move, some of them are out of date. Only a response shows
 * which ones still work.
 *
 * Invariants:
 * 1. Endpoints that answer are kept. If they do not answer, the next ones are tried, and the former ones again when no
 *    others are left.
 * 2. The endpoints that a node reports come last: a second process on a copy of its directory reports some too.
 */
import type { NodeId } from '../../base/ids.ts';
import type { BootstrapPeer, RaftOptions } from '../options.ts';
import { Streak } from '../streak.ts';
import { type Endpoint, isReachable, sameEndpoints } from './voters.ts';

/** The endpoints of a node from one source. */
type Place = readonly Endpoint[];

interface Search {
  /** Endpoints that have not answered since others did. */
  silent: readonly Place[];
  /** Requests without a response. One that was given up early means nothing; several in a row do. */
  readonly failures: Streak;
}

export class Locations {
  readonly #timeoutMs: number;
  readonly #longestPauseMs: number;
  readonly #configured: ReadonlyMap<NodeId, Place>;
  readonly #reported = new Map<NodeId, Place>();
  readonly #searches = new Map<NodeId, Search>();

  constructor(options: RaftOptions) {
    const { bootstrapPeers, requestTimeoutMs, fetchTimeoutMs, electionTimeoutMs, electionJitterMs } = options;
    this.#timeoutMs = requestTimeoutMs;
    // The longest pause between two requests of a search: an election round ends, and the next one asks again after a
    // pause.
    this.#longestPauseMs = fetchTimeoutMs + electionTimeoutMs + electionJitterMs;
    this.#configured = new Map(bootstrapPeers.map(({ id, endpoints }: BootstrapPeer) => [id, endpoints]));
  }

  /**
   * The likely endpoints of a node; empty if unknown. `known`: those from messages and from the log, likeliest first.
   */
  find(id: NodeId, known: readonly Place[]): Place {
    const places = this.#placesOf(id, known);
    const silent = this.#searches.get(id)?.silent ?? [];
    return places.find((place) => !has(silent, place)) ?? places[0] ?? [];
  }

  /** The endpoints for a request that is sent now. */
  ask(id: NodeId, known: readonly Place[], nowMs: number): Place {
    const place = this.find(id, known);
    const search = this.#getOrCreateSearch(id);
    if (search.failures.note(nowMs) < this.#timeoutMs) return place;
    this.failed(id, place, known);
    search.failures.note(nowMs);
    return this.find(id, known);
  }

  /** Notes that the node answered at these endpoints. */
  responded(id: NodeId, place: Place): void {
    const search = this.#getOrCreateSearch(id);
    search.failures.end();
    if (search.silent.length > 0) search.silent = search.silent.filter((other) => !sameEndpoints(other, place));
  }

  /** Notes that there was no response at these endpoints, or that another node responded. */
  failed(id: NodeId, place: Place, known: readonly Place[]): void {
    const search = this.#getOrCreateSearch(id);
    search.failures.end();
    const silent = has(search.silent, place) ? search.silent : [...search.silent, place];
    const places = this.#placesOf(id, known);
    const isLeft = places.some((other) => !has(silent, other));
    search.silent = isLeft ? silent.filter((other) => has(places, other)) : [];
  }

  /** Notes the endpoints that the node reports. */
  reports(id: NodeId, place: Place): void {
    if (!isReachable(place) || sameEndpoints(this.#reported.get(id) ?? [], place)) return;
    this.#reported.set(id, place);
  }

  #placesOf(id: NodeId, known: readonly Place[]): Place[] {
    return [...known, this.#configured.get(id) ?? [], this.#reported.get(id) ?? []].filter((place) => place.length > 0);
  }

  #getOrCreateSearch(id: NodeId): Search {
    const known = this.#searches.get(id);
    if (known !== undefined) return known;
    const fresh: Search = { silent: [], failures: new Streak(this.#longestPauseMs) };
    this.#searches.set(id, fresh);
    return fresh;
  }
}

function has(places: readonly Place[], place: Place): boolean {
  return places.some((other) => sameEndpoints(other, place));
}
