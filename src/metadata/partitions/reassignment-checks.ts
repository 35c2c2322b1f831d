/** The rules for moving a partition. The controller applies them, and dry runs use them to predict its decision. */
import { type Failure, failure } from '../../base/error.ts';
import { acceptsNewReplicas, type BrokerRegistration } from '../brokers.ts';
import { type DecommissionMarks, decommissionProblem } from '../moves/move-tables.ts';
import type { PartitionRecord } from '../records.ts';
import { MAX_REPLICAS } from './isr-mask.ts';
import { whyOffline } from './replica-availability.ts';
import { isRestored } from './restored-partitions.ts';

/** The registered brokers, by id. */
export interface BrokerLookup {
  get(brokerId: number): Omit<BrokerRegistration, 'registrationOffset'> | undefined;
}

type Partition = Omit<PartitionRecord, 'kind' | 'topicId'>;

/** Why a partition cannot have these replicas, as text, whether or not one of them could lead now. */
export function replicaListProblem(brokers: BrokerLookup, replicas: readonly number[]): string | null {
  if (replicas.length === 0) return 'the replica list is empty';
  if (replicas.length > MAX_REPLICAS) return `${replicas.length} replicas exceed the maximum of ${MAX_REPLICAS}`;
  for (const [index, broker] of replicas.entries()) {
    const registration = brokers.get(broker);
    if (registration === undefined) return `broker ${broker} is not registered`;
    if (!acceptsNewReplicas(registration)) return `all log directories of broker ${broker} are cordoned`;
    if (replicas.indexOf(broker) !== index) return `broker ${broker} is named twice`;
  }
  return null;
}

/** Why the partition `name` cannot be moved to the brokers `target`; null: it can. */
export function moveProblem(
  name: string,
  partition: Partition,
  target: readonly number[],
  brokers: BrokerLookup,
  allowsOtherFactor: boolean,
): Failure | null {
  if (isRestored(partition)) return restored(name);
  const problem = replicaListProblem(brokers, target);
  if (problem !== null) return failure('INVALID_REPLICA_ASSIGNMENT', `partition ${name}: ${problem}`);
  const factor = partition.replicas.length - partition.removingReplicas.length;
  if (!allowsOtherFactor && target.length !== factor) {
    const message = `partition ${name} has ${factor} replica(s) and would get ${target.length}; allow a change of the replication factor`;
    return failure('INVALID_REPLICATION_FACTOR', message);
  }
  const count = target.length + replicasToRemove(partition, target).length;
  if (count <= MAX_REPLICAS) return null;
  const message = `partition ${name}: its ${count} old and new replicas exceed the maximum of ${MAX_REPLICAS}; reassign it in two steps`;
  return failure('INVALID_REPLICA_ASSIGNMENT', message);
}

/** Why the partition `name` cannot get a new replica on one of these brokers; or null. It may keep those it has. */
export function decommissionedTargetProblem(
  state: DecommissionMarks,
  name: string,
  { replicas }: Partition,
  target: readonly number[],
): Failure | null {
  const gained = target.filter((broker) => !replicas.includes(broker));
  const problem = decommissionProblem(state, gained);
  return problem === null ? null : failure('INVALID_REPLICA_ASSIGNMENT', `partition ${name}: ${problem}`);
}

/**
 * The old replicas that stay until the move is complete. Those that an earlier move was adding are dropped at once,
 * unless they are in the ISR or ELR, or led last. Without its last leader, a partition might never get another.
 */
export function replicasToRemove(partition: Partition, target: readonly number[]): number[] {
  const { replicas, addingReplicas, isr, elr, lastKnownElr } = partition;
  const isDropped = (broker: number): boolean =>
    addingReplicas.includes(broker) && ![...isr, ...elr, ...lastKnownElr].includes(broker);
  return replicas.filter((broker) => !target.includes(broker) && !isDropped(broker)).sort((a, b) => a - b);
}

/**
 * The replicas that must be in sync before a move ends: the added ones, or all new ones if the replication factor
 * falls. So the partition keeps as many replicas in sync as it had without the added ones, or has all in sync.
 */
export function awaitedReplicas(from: readonly number[], to: readonly number[]): readonly number[] {
  return to.length < from.length ? to : to.filter((broker) => !from.includes(broker));
}

/**
 * Whether only replicas that are being added are in sync, or were so last. Cancelling the move then needs an unclean
 * election.
 */
export function cancelLosesRecords({ addingReplicas, isr, elr, lastKnownElr }: Partition): boolean {
  const newest = isr.length + elr.length > 0 ? [...isr, ...elr] : lastKnownElr;
  return newest.length > 0 && newest.every((broker) => addingReplicas.includes(broker));
}

/** Why the move of the partition `name` cannot be cancelled; null: it can. */
export function cancelProblem(
  name: string,
  partition: Partition,
  brokers: BrokerLookup,
  electsUncleanly: boolean,
): Failure | null {
  if (isRestored(partition)) return restored(name);
  const { replicas, directories, addingReplicas, removingReplicas, isr, elr } = partition;
  if (addingReplicas.length + removingReplicas.length === 0)
    return failure(
      'NO_REASSIGNMENT_IN_PROGRESS',
      `partition ${name} is not being reassigned, so nothing can be cancelled`,
    );
  const losesRecords = cancelLosesRecords(partition);
  const isOld = (id: number): boolean => !addingReplicas.includes(id);
  if (!losesRecords && (isr.length === 0 || isr.some(isOld))) return null;
  const reject = (why: string): Failure =>
    failure('INVALID_REPLICA_ASSIGNMENT', `partition ${name}: only replicas that are being added are in sync, ${why}`);
  if (losesRecords && !electsUncleanly)
    return reject(
      'so cancelling could lose records; let it complete, or set unclean.leader.election.enable for the topic',
    );
  const canLead = (id: number): boolean => whyOffline(brokers.get(id), directories[replicas.indexOf(id)]) === null;
  const successors = (losesRecords ? replicas : elr).filter(isOld);
  return successors.some(canLead)
    ? null
    : reject(`and none of ${successors.join(', ')} is available; start one of them first`);
}

/** The consequence of having fewer replicas than min.insync.replicas, as part of a sentence. */
export function belowMinIsrText(kind: 'kafka' | 'native' | null, replicas: number, minIsr: number): string {
  const effect =
    kind === 'kafka'
      ? 'writes with acks=all are then acknowledged with fewer copies'
      : 'brokers may then refuse writes with acks=all';
  return `${replicas} replica(s), fewer than min.insync.replicas (${minIsr}): ${effect}`;
}

/** The consequence of a cancellation for which {@link cancelLosesRecords} is true. */
export const CANCEL_LOSES_RECORDS = 'only the new replicas are in sync, so records that the old ones lack are lost';

function restored(name: string): Failure {
  const message = `partition ${name} has had no leader since a restore; elect one first (quorate partitions explain ${name})`;
  return failure('INVALID_REPLICA_ASSIGNMENT', message);
}

export function fencedTargetText(brokerId: number): string {
  return `broker ${brokerId} is fenced: moves to it do not finish until it is active again`;
}
