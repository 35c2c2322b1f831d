/** Adds a broker that the restored metadata does not know to the restored partitions, in case they were moved to it. */

import { isRestored, listsAllBrokers, withExtraReplicas } from '../../metadata/partitions/restored-partitions.ts';
import type { RegisterBrokerRecord } from '../../metadata/records.ts';
import { BatchBuilder } from '../batch-builder.ts';
import type { ControllerContext } from '../context.ts';
import { partitionAt } from '../lookups.ts';
import type { Steps } from '../outcome.ts';
import { changeBetween } from '../partitions/partition-change.ts';
import { lastBatch, leaderless, visitRows } from '../partitions/row-scan.ts';

/** The cost of deciding a row, in units of rows scanned. */
const VISIT_COST = 400;

/** The first registration of a broker id, with the changes of the restored partitions. */
export function* firstRegistrationSteps(context: ControllerContext, registration: RegisterBrokerRecord): Steps {
  const { state } = context;
  const builder = new BatchBuilder(context.options);
  builder.add(registration);
  if (listsAllBrokers(state)) {
    yield* visitRows(context, builder, leaderless(state.partitions, VISIT_COST), (rows, count) => {
      for (const row of rows.subarray(0, count)) {
        const topic = state.topics.byNumber(state.partitions.topicNumberOf(row));
        const partition = topic && partitionAt(state, topic, row);
        if (partition === undefined || !isRestored(partition)) continue;
        const change = changeBetween(partition, {
          ...partition,
          ...withExtraReplicas(partition, [registration.brokerId]),
        });
        if (change !== null) builder.addChange(change);
      }
    });
  }
  yield* lastBatch(builder);
}
