/**
 * UnregisterBroker: removes a broker's registration, whether it is running or not. Its replicas stay assigned to it.
 */

import { sometimes } from '../../base/coverage.ts';
import { failure } from '../../base/error.ts';
import { isDecommissioned } from '../../metadata/moves/move-tables.ts';
import type { MetadataRecord } from '../../metadata/records.ts';
import type { UnregisterBrokerCommand } from '../../schema/commands/commands.ts';
import type { Decision } from '../context.ts';
import { unmarkRecords } from '../demotion/demote-brokers.ts';
import { failed, type Outcome, type Steps, unit } from '../outcome.ts';
import { departureSteps } from './broker-moves.ts';

/** Decides an unregistration. */
export function unregisterBroker(decision: Decision, command: UnregisterBrokerCommand): Outcome {
  const broker = decision.state.brokers.get(command.brokerId);
  if (broker === undefined) {
    return failed(
      failure('BROKER_ID_NOT_REGISTERED', `broker ${command.brokerId} is not registered; see the list of brokers`),
    );
  }
  sometimes('controller: broker unregistered');
  const { brokerId, brokerEpoch } = broker;
  decision.otherMovers.forgetBrokers((id) => id === brokerId);
  const last = { kind: 'UnregisterBroker', brokerId, brokerEpoch } as const;
  const steps = departureSteps(decision, { broker, unclean: true, last });
  const all = followedBy(steps, removalOfMarks(decision, brokerId));
  return unit(`unregistration of broker ${brokerId}`, all, () => ({ kind: 'UnregisterBroker' }));
}

/** A later broker with the same id is a new one: it gets replicas, and leads. */
function removalOfMarks(decision: Decision, brokerId: number): readonly MetadataRecord[] {
  const recommission = { kind: 'BrokerDecommission', brokerId, decommissioned: false } as const;
  return [...(isDecommissioned(decision.state, brokerId) ? [recommission] : []), ...unmarkRecords(decision, brokerId)];
}

function* followedBy(steps: Steps, records: readonly MetadataRecord[]): Steps {
  yield* steps;
  for (const record of records) yield [record];
}
