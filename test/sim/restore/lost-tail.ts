/** After a restore, a broker reports its log ends, loses the tail of its logs in a crash, and registers again. */
import { isRestored } from '../../../src/metadata/partitions/restored-partitions.ts';
import type { Broker } from './broker.ts';
import type { Cluster } from './cluster.ts';
import { partitionsOf } from './controllers.ts';
import type { History } from './history.ts';

/** Enough for all reports, or for a session to expire. */
const WAIT_STEPS = 6;

/** Returns whether a log lost its tail between its report and the election. */
export function loseTailAfterReport(run: History): boolean {
  const { cluster, random } = run;
  const known = cluster.brokers.filter(({ id }) => cluster.controllers.state.brokers.get(id) !== undefined);
  const [victim, slow] = [0, 1].flatMap(() => known.splice(random.nextInt(known.length), 1));
  if (victim === undefined || slow === undefined) return false;
  // No election can end without the slow broker's report.
  slow.failsToReport = true;
  // A broker may have to wait until the session of its saved registration has expired.
  for (let attempt = 0; attempt < 2; attempt++) {
    for (const broker of cluster.brokers) cluster.connect(broker);
    run.wait(WAIT_STEPS);
  }
  const hasReported = victim.isConnected && !victim.failsToReport;
  victim.stop();
  run.wait(WAIT_STEPS);
  const lost = partitionsWithCopy(cluster, victim);
  for (const partition of lost) victim.loseTail(partition);
  cluster.connect(victim);
  slow.failsToReport = false;
  return hasReported && lost.length > 0;
}

/** The partitions that wait for their election, and of which another replica has all that this broker has. */
function partitionsWithCopy({ brokers, controllers }: Cluster, victim: Broker): readonly number[] {
  return partitionsOf(controllers).flatMap((view) => {
    const { partition, replicas } = view;
    const { length } = victim.log(partition);
    const isCopy = (other: Broker): boolean =>
      other !== victim && replicas.includes(other.id) && victim.matchedOffset(other, partition) === length;
    return isRestored(view) && length > 0 && brokers.some(isCopy) ? [partition] : [];
  });
}
