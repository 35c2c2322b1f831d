/**
 * Finds out how a transaction has ended whose marker never reached a deleted topic. A coordinator skips the markers of
 * partitions that are gone, so its producer may well have seen a successful commit.
 *
 * From then on, the coordinator lets no transaction add that topic. So the open transaction is the producer's last one
 * with the topic's name, unless another topic has got that name.
 */
import type {
  OpenTransaction,
  ProducerHistory,
  TransactionEnd,
} from '../../../schema/commands/reports/kept-reports.ts';

/** Says how an open transaction has ended. OPEN: that is not known. */
export type EndOf = (open: OpenTransaction) => TransactionEnd;

export const NO_ENDS: EndOf = () => 'OPEN';

/** `reported`: what the replicas of the coordinators' log say. The one that has got furthest counts. */
export function transactionEnds(reported: readonly ProducerHistory[], isNameReused: boolean): EndOf {
  const byProducer = new Map(
    reported.toSorted((a, b) => a.logOffset - b.logOffset).map(({ producerId, runs }) => [producerId, runs]),
  );
  return ({ producerId, producerEpoch }) => {
    const runs = byProducer.get(producerId) ?? [];
    const withEpoch = runs.filter(
      ({ firstEpoch, lastEpoch }) => firstEpoch <= producerEpoch && producerEpoch <= lastEpoch,
    );
    const last = withEpoch.at(-1);
    if (last === undefined) return 'OPEN';
    return isNameReused && withEpoch.some(({ end }) => end !== last.end) ? 'OPEN' : last.end;
  };
}
