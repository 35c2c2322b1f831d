/**
 * Decides what `quorate adopt --back` does on a node, and checks that it can. Nothing is changed before `carryOut` is
 * called, so the operator can be asked in between.
 */
import { stateError, usageError } from '../../base/common-errors.ts';
import { brokerHolder } from '../../directories/broker-directories.ts';
import { checkNotHeld, checkWritable, inDirectory, whileLocked } from '../../directories/format-node.ts';
import { loadKafkaIdentity } from '../../directories/kafka-identity.ts';
import { holderOf, lockDirectory } from '../../engine/storage/directory-lock.ts';
import { subReader } from '../../engine/storage/sub-disk.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { Voter } from '../../raft/membership/voters.ts';
import { readBesideKafka } from '../follower/kafka-log.ts';
import type { EndedQuorum } from '../hand-back/end-quorum.ts';
import {
  fencedLeaderWarnings,
  refuseFencedLeaders,
  refuseRestoredPartitions,
  unfinishedMoveWarnings,
} from '../kafka-files/unfinished-work.ts';
import { knownVoters } from '../stand-in/configured-voters.ts';
import { hasQuorateController } from './adopt-node.ts';
import {
  type AdoptionHost,
  askOtherVoters,
  checkStopped,
  hasStaticVoters,
  type Target,
  VOTERS_TIMEOUT_MS,
} from './adopted-target.ts';
import {
  type HandBackPlan,
  handBackNode,
  isHandedBack,
  isUnusedAdoption,
  planHandBack,
  quorateFilesIn,
  undoAdoption,
} from './hand-back-node.ts';
import { adoptCommand, guardState, refuseInterruptedStep } from './kafka-guard.ts';
import { signOfKafkaQuorum } from './kafka-quorum.ts';
import { flushLayout } from './node-layout.ts';
import { handBackStandIn, hasStandInGuard, wasStandIn } from './stand-in-files.ts';
import { storedVoters } from './stored-voters.ts';

/**
 * What runs on the other voters. `kafka`: a quorum of Kafka. `standIns`: stand-ins without a leader. `quorate`: a
 * quorum of Quorate. `someQuorate`: a controller of Quorate that has no majority. `neither`: none of these.
 */
export type OtherVoters = 'kafka' | 'standIns' | 'quorate' | 'someQuorate' | 'neither';

/** The part of a rolling hand-back that concerns the other voters. Its errors name the way out. */
export interface RollingHandBack {
  /** It changes nothing. */
  check(quorum: EndedQuorum): Promise<void>;
  /** When it resolves, Kafka may start on this node. */
  end(quorum: EndedQuorum): Promise<void>;
}

export interface HandBackOptions {
  /** Nothing will be carried out, so the node may be running. */
  readonly dryRun: boolean;
  /** null: `--rolling` was not given. */
  readonly rolling: RollingHandBack | null;
}

export type HandBack =
  /** Kafka's files were never converted, so the other nodes need not stop. */
  | { readonly kind: 'standIn' | 'formerStandIn' }
  /** `unusedAdoption`: a node without a broker gets Kafka's own log back. */
  | { readonly kind: 'unusedAdoption' | 'alreadyHandedBack'; readonly others: OtherVoters }
  | ({ readonly kind: 'controller'; readonly others: OtherVoters; readonly endsQuorum: boolean } & HandBackPlan);

export type PreparedHandBack = HandBack & {
  /** Returns what Kafka's format cannot hold. */
  carryOut(): readonly string[] | Promise<readonly string[]>;
};

/** Throws a QuorateError that names the way out, if the node cannot be handed back now. */
export async function prepareHandBack(
  io: AdoptionHost,
  target: Target,
  options: HandBackOptions,
): Promise<PreparedHandBack> {
  const { dryRun } = options;
  const { layout, broker } = target;
  if (wasStandIn(layout)) return { kind: 'formerStandIn', carryOut: () => flushHandedBack(target) };
  if (hasStandInGuard(layout)) return fromStandIn(target, dryRun);
  return broker === null ? fromOnlyController(io, target, options) : fromController(io, target, options);
}

/** The command that has handed the node back may have been killed before its last step was durable. */
function flushHandedBack({ layout }: Target): readonly string[] {
  flushLayout(layout);
  return [];
}

function fromStandIn(target: Target, dryRun: boolean): PreparedHandBack {
  const { node, layout } = target;
  if (!dryRun) checkStopped(target);
  checkWritable(layout.home, 'write to');
  const carryOut = (): readonly string[] => {
    whileLocked(layout.dir, () => {
      checkStopped(target);
      if (!hasStandInGuard(layout))
        throw stateError(`node ${node.nodeId} has taken over meanwhile. Nothing was changed`);
      handBackStandIn(layout);
    });
    return [];
  };
  return { kind: 'standIn', carryOut };
}

async function fromOnlyController(
  io: AdoptionHost,
  target: Target,
  options: HandBackOptions,
): Promise<PreparedHandBack> {
  const { node, layout, file } = target;
  refuseInterruptedStep(layout, file, 'handingBackToStandIn');
  if (!options.dryRun) checkStopped(target);
  if (guardState(layout) === 'handingBackToStandIn') {
    const finish = (): readonly string[] => handBackNode(layout, { ...node, hasVoters: hasStaticVoters(target) });
    return { kind: 'standIn', carryOut: () => whileLocked(layout.dir, finish) };
  }
  if (readBesideKafka(() => isUnusedAdoption(layout))) return fromUnusedAdoption(io, target);
  if (node.kafkaConfigs === undefined)
    throw usageError(
      `Kafka cannot read ${file}: name its .properties file, or use \`quorate snapshot export\` (docs/migrate.md)`,
    );
  if (!hasQuorateController(layout)) throw nothingToHandBack(layout.dir);
  return fromController(io, target, options);
}

async function fromUnusedAdoption(io: AdoptionHost, target: Target): Promise<PreparedHandBack> {
  const { node, layout } = target;
  checkWritable(layout.dir, 'write to');
  const carryOut = (): readonly string[] => {
    whileLocked(layout.dir, () => {
      checkStopped(target);
      if (!isUnusedAdoption(layout)) throw stateError(`node ${node.nodeId} has run meanwhile. Run this command again`);
      undoAdoption(layout);
    });
    return [];
  };
  return { kind: 'unusedAdoption', others: await askWhatRuns(io, target), carryOut };
}

function nothingToHandBack(dir: string): Error {
  return stateError(`${dir} has no Quorate controller: there is nothing to hand back`);
}

async function fromController(
  io: AdoptionHost,
  target: Target,
  { dryRun, rolling }: HandBackOptions,
): Promise<PreparedHandBack> {
  const { node, broker, layout, file } = target;
  const { home, dir } = layout;
  refuseInterruptedStep(layout, file, 'handingBack');
  if (isHandedBack(layout))
    return {
      kind: 'alreadyHandedBack',
      others: await askWhatRuns(io, target, storedVoters(layout)),
      carryOut: () => flushHandedBack(target),
    };
  const source = quorateFilesIn(layout);
  if (source === null) throw nothingToHandBack(dir);
  const checkUnused = (controller: number | null): void =>
    checkNotHeld(home, controller ?? (broker && brokerHolder(broker))?.pid ?? null, 'stop this node first');
  if (!dryRun) checkUnused(holderOf(dir));
  const read = (): HandBackPlan => inDirectory(source, () => planHandBack(layout, source));
  const plan = dryRun ? readBesideKafka(read) : read();
  refuseRestoredPartitions(plan.found.state);
  for (const warning of unfinishedMoveWarnings(plan.found.state)) io.err(warning);
  checkWritable(home, 'write to');
  const others = await askWhatRuns(io, target, plan.found.voters);
  // An interrupted conversion has nothing left to do with the other voters.
  const mayEndQuorum = source === dir && guardState(layout) !== 'handingBack' && others !== 'kafka';
  const quorum = mayEndQuorum && rolling !== null ? quorumOf(target, plan) : null;
  if (quorum !== null) await rolling?.check(quorum);
  else if (mayEndQuorum && !dryRun && !plan.restoresKafkaLog) refuseBesideQuorum(others, file);
  // A rolling hand-back asks the running quorum instead, because the files of a stopped node are old.
  if (mayEndQuorum && quorum === null && !plan.restoresKafkaLog) refuseFencedLeaders(plan.found.state);
  const carryOut = async (): Promise<readonly string[]> => {
    if (quorum !== null) {
      await rolling?.end(quorum);
      // A broker may have failed while the quorum ended.
      for (const warning of fencedLeaderWarnings(read().found.state)) io.err(warning);
    }
    // A service manager may start the node at any moment.
    const lock = lockDirectory(source);
    try {
      checkUnused(null);
      return handBackNode(layout, { ...node, hasVoters: hasStaticVoters(target) });
    } finally {
      lock.release();
    }
  };
  return { kind: 'controller', ...plan, others, endsQuorum: quorum !== null, carryOut };
}

/** null: this node is the only voter. */
function quorumOf({ node }: Target, { found }: HandBackPlan): EndedQuorum | null {
  const others = knownVoters(node, found.voters).filter(({ id }) => id !== node.nodeId);
  return others.length === 0 ? null : { clusterId: found.metaProperties.clusterId, nodeId: node.nodeId, others };
}

/** Kafka's controller would have no vote there, or would be counted together with the brokers of other voters. */
function refuseBesideQuorum(others: OtherVoters, file: string): void {
  if (others !== 'quorate' && others !== 'standIns') return;
  const rolling = `To keep them running, use \`${adoptCommand(file, '--back --rolling')}\``;
  throw stateError(`the other nodes still run \`quorate server\`. ${rolling}. Or stop them first. Nothing was changed`);
}

async function askWhatRuns(
  io: AdoptionHost,
  { node, layout }: Target,
  voters: readonly Voter[] | null = null,
): Promise<OtherVoters> {
  const identity = loadKafkaIdentity(subReader(layout.files, layout.home));
  if (identity === null) return 'neither';
  const responses = await askOtherVoters(io, node, { clusterId: identity.clusterId, voters }, VOTERS_TIMEOUT_MS);
  if (signOfKafkaQuorum(responses, node.nodeId) !== null) return 'kafka';
  const controllers = responses.filter(({ kind }) => kind === 'quorate').length;
  if (controllers >= majorityOf(responses.length + 1)) return 'quorate';
  if (responses.some((each) => each.kind === 'accepted' && each.isStandIn === true)) return 'standIns';
  return controllers > 0 ? 'someQuorate' : 'neither';
}
