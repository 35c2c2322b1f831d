/** Chooses the controller to ask while no leader is heard, and remembers why those that were asked did not serve. */
import type { PeerAddress } from './events.ts';

export function addressKey({ host, port }: PeerAddress): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

export interface SearchProblem {
  /** A clause. */
  readonly text: string;
  /** The controller runs, but does not accept this follower. Waiting does not cure that. */
  readonly isRejection: boolean;
}

export class LeaderSearch {
  #hint: PeerAddress | null = null;
  #turn = 0;
  #failures = 0;
  /** By address, the newest last. */
  readonly #problems = new Map<string, SearchProblem>();

  /** The newest problem. A rejection is not hidden by a controller that is merely down. */
  get problem(): SearchProblem | null {
    const problems = [...this.#problems.values()];
    return problems.findLast(({ isRejection }) => isRejection) ?? problems.at(-1) ?? null;
  }

  /** The leader is said to be there, so it is asked next. */
  suggest(address: PeerAddress | null): void {
    this.#hint = address;
  }

  /** Takes the next address. Hints do not disturb the turns, so a wrong one cannot hide the leader. */
  take(addresses: readonly PeerAddress[]): PeerAddress | null {
    const next = this.#hint ?? addresses[this.#turn++ % addresses.length] ?? null;
    this.#hint = null;
    return next;
  }

  /** Returns the number of failures since a leader last served. */
  noteFailure(address: PeerAddress, problem: SearchProblem): number {
    this.#problems.delete(addressKey(address));
    this.#problems.set(addressKey(address), problem);
    return ++this.#failures;
  }

  noteSuccess(): void {
    this.#problems.clear();
    this.#failures = 0;
    this.#hint = null;
  }
}
