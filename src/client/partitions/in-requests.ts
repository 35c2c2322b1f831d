/** Sends a change of many partitions in several requests, so that neither a request nor its response is too large. */
import { QuorateError } from '../../base/error.ts';

/** With the longest names and an error for each partition, a response has about half of the allowed size. */
export const PARTITIONS_PER_REQUEST = 10_000;

/** Joins the results. If a later request fails, the error says how far the change has come. */
export async function inRequests<P, R>(
  partitions: readonly P[],
  send: (some: readonly P[]) => Promise<readonly R[]>,
): Promise<readonly R[]> {
  const results: (readonly R[])[] = [];
  let from = 0;
  do {
    try {
      results.push(await send(partitions.slice(from, from + PARTITIONS_PER_REQUEST)));
    } catch (thrown) {
      if (from === 0 || !(thrown instanceof QuorateError)) throw thrown;
      const done = `the controller has already handled the first ${from} of ${partitions.length} partitions`;
      throw new QuorateError(thrown.code, `${thrown.message}; ${done}`);
    }
    from += PARTITIONS_PER_REQUEST;
  } while (from < partitions.length);
  return results.flat();
}
