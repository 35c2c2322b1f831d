/** Requests log ends from one broker, for the controller and for the command line. */
import { messageOf, QuorateError } from '../base/error.ts';
import type { LogEndFailure, LogEndResult, RequestedPartition } from '../controller/partitions/log-end-reports.ts';
import type { BrokerLogin } from './broker-queries.ts';
import type { BrokerThread } from './broker-thread.ts';

/** One result for each partition. If the broker cannot be asked, each result says why. `login` may throw. */
export async function requestLogEnds(
  thread: Pick<BrokerThread, 'ask'>,
  login: () => BrokerLogin,
  partitions: readonly RequestedPartition[],
): Promise<readonly LogEndResult[]> {
  try {
    return await thread.ask(login(), 'logEnds', partitions);
  } catch (thrown) {
    const failure = requestFailure(thrown);
    return partitions.map(() => failure);
  }
}

/** Why a request to a broker has failed. */
export function requestFailure(thrown: unknown): LogEndFailure {
  const code = thrown instanceof QuorateError ? thrown.code : null;
  if (code === 'CLUSTER_AUTHORIZATION_FAILED')
    return { reason: 'the broker rejects the login, or the login lacks a permission', isPermanent: true };
  return { reason: messageOf(thrown), isPermanent: code === 'INVALID_ARGUMENT' };
}
