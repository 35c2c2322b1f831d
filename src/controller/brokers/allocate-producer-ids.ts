/**
 * AllocateProducerIds: the next block of producer ids for a broker. The block is recorded before it is returned, so no
 * id is ever in two blocks, whichever controller leads. If the reply is lost, the block stays unused.
 */
import { failure, isFailure } from '../../base/error.ts';
import type { AllocateProducerIdsCommand } from '../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';
import { findSender } from '../lookups.ts';
import { failed, type Outcome } from '../outcome.ts';

/** The number of ids in a block, as Kafka's brokers expect. */
export const PRODUCER_ID_BLOCK = 1000;

/** Allocates a block. */
export function allocateProducerIds({ state }: Decision, command: AllocateProducerIdsCommand): Outcome {
  const { brokerId, brokerEpoch } = command;
  const broker = findSender(state, command);
  if (isFailure(broker)) return failed(broker);
  const producerIdStart = state.producerIds.nextProducerId ?? 0;
  const nextProducerId = producerIdStart + PRODUCER_ID_BLOCK;
  if (nextProducerId > Number.MAX_SAFE_INTEGER) {
    const message = `the producer ids are exhausted: the next block would begin at ${producerIdStart}`;
    return failed(failure('UNKNOWN_SERVER_ERROR', message));
  }
  return {
    kind: 'records',
    records: [{ kind: 'ProducerIds', brokerId, brokerEpoch, nextProducerId }],
    reply: { kind: 'AllocateProducerIds', producerIdStart, producerIdLen: PRODUCER_ID_BLOCK },
  };
}
