/** Requests log ends from one broker, for the controller and for the command line. */
import type { LogEndResult, RequestedPartition } from '../metadata/partitions/log-end.ts';
import { requestFailure } from './broker-errors.ts';
import type { BrokerLogin } from './broker-login.ts';
import type { BrokerQueries } from './broker-queries.ts';

/** One result for each partition. If the broker cannot be asked, each result says why. `login` may throw. */
export async function requestLogEnds(
  brokers: Pick<BrokerQueries, 'ask'>,
  login: () => BrokerLogin | Promise<BrokerLogin>,
  partitions: readonly RequestedPartition[],
): Promise<readonly LogEndResult[]> {
  try {
    const chosen = await login();
    const results = await brokers.ask(chosen, 'logEnds', partitions);
    if (chosen.advice === undefined) return results;
    return results.map((one) =>
      'reason' in one && one.isPermanent ? { ...one, reason: `${one.reason}. ${chosen.advice}` } : one,
    );
  } catch (thrown) {
    const failure = requestFailure(thrown);
    return partitions.map(() => failure);
  }
}
