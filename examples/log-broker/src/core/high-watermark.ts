/**
 * How far a log is replicated: the lowest end offset of the given replicas, including the leader; null while one of
 * them has not reported its end. A high watermark never falls, so the caller keeps the larger value.
 */
export function replicatedEnd(leaderEnd: number, counted: readonly (number | null)[]): number | null {
  let end = leaderEnd;
  for (const other of counted) {
    if (other === null) return null;
    end = Math.min(end, other);
  }
  return end;
}
