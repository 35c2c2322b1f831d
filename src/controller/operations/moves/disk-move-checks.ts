/** The rules for the moves between directories of a new job. The broker's reports decide the rest, while it runs. */
import { type Failure, failure } from '../../../base/error.ts';
import type { BrokerDirectory } from '../../../metadata/moves/move-records.ts';
import type { DiskMove } from '../../../metadata/moves/move-tables.ts';
import { unknownDirectoryText } from '../../../planner/plan-disks.ts';
import { canRequestDisks } from '../../configs/disk-reserve.ts';
import type { Decision } from '../context.ts';

/** The limit of Linux. It also keeps the record of a job small. */
const MAX_PATH_LENGTH = 4096;

export class DiskMoveRules {
  readonly #decision: Decision;
  /** The row and the broker of each move so far. */
  readonly #named = new Set<string>();

  constructor(decision: Decision) {
    this.#decision = decision;
  }

  /**
   * Why the move is not allowed, without the name of its partition; or null. The broker need not have the replica yet,
   * because a reassignment may begin together with the job.
   */
  problem({ from, to, toDirectory }: DiskMove, row: number): Failure | null {
    const { brokerId, path } = toDirectory;
    const invalid = (message: string): Failure => failure('INVALID_REQUEST', message);
    if (from.length + to.length > 0) return invalid('a move into a directory must have empty replica lists');
    if (path === '' || path.length > MAX_PATH_LENGTH)
      return invalid(`the path of a directory must have 1 to ${MAX_PATH_LENGTH} characters`);
    const key = `${row} ${brokerId}`;
    if (this.#named.has(key)) return invalid(`the plan names its replica on broker ${brokerId} twice`);
    this.#named.add(key);
    const problem = this.#directoryProblem(toDirectory);
    return problem === null ? null : failure('INVALID_REPLICA_ASSIGNMENT', problem);
  }

  #directoryProblem({ brokerId, path }: BrokerDirectory): string | null {
    const { state, space, now } = this.#decision;
    const broker = state.brokers.get(brokerId);
    if (broker === undefined) return `broker ${brokerId} is not registered; see the list of brokers`;
    if (!canRequestDisks(this.#decision))
      return "only Kafka's brokers move replicas between their directories; move the replica to another broker instead";
    const status = space.statusOf(broker, now.monotonicMs);
    if (status.kind === 'failed')
      return `the active controller cannot ask broker ${brokerId} to move it (${status.reason}); correct that, and try again`;
    if (status.kind !== 'known' || status.directories.some((directory) => directory.path === path)) return null;
    return unknownDirectoryText({ brokerId, directories: status.directories }, path);
  }
}
