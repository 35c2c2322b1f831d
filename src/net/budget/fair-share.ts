/**
 * Decides whose connection gives way at a limit of connections or memory. Pure. `FairLimiter` in `src/base` does the
 * same for streams and other items.
 *
 * 1. Controllers and brokers give way only if they themselves have more than half.
 * 2. Of the others, the clients with a principal count as one group, and so do those without. The group with more gives
 *    way, so that many addresses cannot push a user out, nor one user all new clients.
 * 3. In that group, the principal or address that has the most gives way.
 */

/** `new`: has sent no permitted request yet. `member`: has sent one of a controller or a broker. */
export const RANKS = ['new', 'client', 'member'] as const;
export type Rank = (typeof RANKS)[number];

export interface Holder {
  readonly rank: Rank;
  /** The principal, or else the address. */
  readonly owner: string;
  readonly hasPrincipal: boolean;
  /** When the connection was opened, or last completed a request. */
  readonly activeMs: number;
}

/** The connections of the owner that gives way. `amountOf`: how much of the limit one of them takes. */
export function largestShare<T extends Holder>(holders: readonly T[], amountOf: (holder: T) => number): readonly T[] {
  const sum = (some: readonly T[]): number => some.reduce((total, holder) => total + amountOf(holder), 0);
  const members = holders.filter(({ rank }) => rank === 'member');
  const named = holders.filter(({ rank, hasPrincipal }) => rank !== 'member' && hasPrincipal);
  const unnamed = holders.filter(({ rank, hasPrincipal }) => rank !== 'member' && !hasPrincipal);
  const others = sum(named) > sum(unnamed) ? named : unnamed;
  const group = sum(members) > sum(holders) / 2 ? members : others;
  const amounts = new Map<string, number>();
  let max = 0;
  for (const holder of group) {
    const amount = (amounts.get(holder.owner) ?? 0) + amountOf(holder);
    amounts.set(holder.owner, amount);
    max = Math.max(max, amount);
  }
  // Owners with equal amounts are taken together, so that the caller can choose the longest idle connection.
  return group.filter(({ owner }) => amounts.get(owner) === max);
}

/**
 * The connections that make way for new ones: of the largest share, the longest idle ones of the lowest rank. Finding
 * them takes longer than accepting a connection, so they are a small part of all, and not only one.
 */
export function givingWay<T extends Holder>(holders: readonly T[]): readonly T[] {
  const share = largestShare(holders, () => 1);
  for (const rank of RANKS) {
    const ofRank = share.filter((holder) => holder.rank === rank);
    // Each rank keeps a part, so that clients behind one address can still connect.
    if (ofRank.length > share.length / 8)
      return ofRank.sort((a, b) => a.activeMs - b.activeMs).slice(0, Math.ceil(share.length / 64));
  }
  return [];
}
