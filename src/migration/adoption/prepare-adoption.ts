/**
 * Decides what `quorate adopt` does on a node, and checks that it can. Nothing is changed before `carryOut` is called,
 * so the operator can be asked in between.
 */
import { join } from 'node:path';
import { stateError } from '../../base/common-errors.ts';
import { exists } from '../../directories/file-tree.ts';
import { checkIdentity, inDirectory, whileLocked } from '../../directories/format-node.ts';
import { KafkaFiles } from '../follower/kafka-files.ts';
import { readBesideKafka } from '../follower/kafka-log.ts';
import { type AdoptedNode, isFetchedFromQuorate } from '../kafka-files/kafka-adoption.ts';
import type { KafkaMetadata } from '../kafka-files/kafka-metadata.ts';
import { adoptNode, bootstrapFor, hasQuorateController, isUnusedHandBack, readAdoptable } from './adopt-node.ts';
import {
  type AdoptionHost,
  type AdoptOptions,
  askOtherVoters,
  checkStopped,
  findSource,
  kafkaPidOrStopped,
  serverCommand,
  type Target,
  VOTERS_TIMEOUT_MS,
} from './adopted-target.ts';
import { adoptCommand, guardState, refuseInterruptedStep } from './kafka-guard.ts';
import { earlyAdoptionProblem, signOfKafkaQuorum } from './kafka-quorum.ts';
import { KAFKA_FOLDER, type NodeLayout } from './node-layout.ts';
import { type PreparedStandIn, prepareStandIn } from './prepare-stand-in.ts';
import { hasStandInGuard, isStandIn, keptKafkaDisk } from './stand-in-files.ts';

export type PreparedAdoption = PreparedStandIn | PreparedConversion | AlreadyAdopted;

/** `carryOut` does the steps that an interruption has left. */
interface AlreadyAdopted {
  readonly kind: 'alreadyAdopted';
  carryOut(): Promise<void>;
}

/** The node gets Quorate's controller at once, as in a migration with a stop. */
export interface PreparedConversion extends Inspection {
  readonly kind: 'conversion';
  /** Only in a dry run: the process of Kafka on this node; null: none runs. */
  readonly kafkaPid: number | null;
  /** Only in a dry run: what shows that Kafka's quorum goes on, as a clause; null: nothing does. */
  readonly signOfQuorum: string | null;
  carryOut(): Promise<void>;
}

interface Inspection {
  readonly found: KafkaMetadata;
  /**
   * `unusedHandBack`: no leader of Kafka has written to the node since it was handed back. `empty`: none ever has.
   * `quorate`: Kafka has fetched the log from Quorate's controllers.
   */
  readonly origin: 'kafka' | 'unusedHandBack' | 'empty' | 'quorate';
}

/** Throws a QuorateError that names the way out, if the node cannot be adopted now. */
export async function prepareAdoption(
  io: AdoptionHost,
  target: Target,
  options: AdoptOptions & { readonly isRolling: boolean },
): Promise<PreparedAdoption> {
  const { layout, file } = target;
  if (!options.isRolling || !hasStandInGuard(layout)) refuseInterruptedStep(layout, file, 'adopting');
  if (!isAdopted(layout))
    return options.isRolling ? prepareStandIn(io, target, options) : prepareConversion(io, target, options);
  if (options.dryRun) await refuseEarlyAdoption(io, target);
  const carryOut = async (): Promise<void> => {
    convert(io, target);
    await refuseEarlyAdoption(io, target);
  };
  return { kind: 'alreadyAdopted', carryOut };
}

/** A node that was formatted for Quorate has a controller too, but no files of Kafka. */
function isAdopted(layout: NodeLayout): boolean {
  if (!hasQuorateController(layout)) return false;
  return guardState(layout) === 'adopting' || exists(layout.files, join(layout.dir, KAFKA_FOLDER));
}

async function prepareConversion(io: AdoptionHost, target: Target, options: AdoptOptions): Promise<PreparedConversion> {
  const { node, layout } = target;
  const { dryRun } = options;
  const source = findSource(layout);
  const kafkaPid = kafkaPidOrStopped(target, dryRun);
  // After a power loss, a stand-in's log may end with a write that must be cut off first.
  if (!dryRun && isStandIn(layout)) whileLocked(layout.dir, () => KafkaFiles.repair(keptKafkaDisk(layout)));
  const read = (): Inspection => inspect(layout, source, node);
  const { found, origin } = dryRun ? readBesideKafka(read) : read();
  checkIdentity(found, { ...node, dir: source });
  await options.checkStartable(found.clusterId);
  // Only this command can finish an adoption that was interrupted.
  const isResumed = guardState(layout) === 'adopting';
  const signOfQuorum = isResumed ? null : await checkOtherVoters(io, target, found, dryRun);
  const carryOut = async (): Promise<void> => {
    // A service manager may start a stand-in at any moment, which would go on writing the log.
    if (isStandIn(layout)) whileLocked(layout.dir, () => convert(io, target));
    else convert(io, target);
    if (isResumed) await refuseEarlyAdoption(io, target);
  };
  return { kind: 'conversion', found, origin, kafkaPid, signOfQuorum, carryOut };
}

function convert(io: AdoptionHost, target: Target): void {
  const { node, layout } = target;
  adoptNode(layout, { node, random: io.random, wallMs: io.wallMs(), checkStopped: () => checkStopped(target) });
}

/** Reads all that the adoption will read, and throws if Quorate cannot continue with it. */
function inspect(layout: NodeLayout, source: string, node: AdoptedNode): Inspection {
  return inDirectory(source, (disk) => {
    const found = readAdoptable(disk, node, layout.home === layout.dir);
    bootstrapFor(layout, found);
    if (isUnusedHandBack(layout, disk, found)) return { found, origin: 'unusedHandBack' };
    if (found.end.offset === 0) return { found, origin: 'empty' };
    return { found, origin: isFetchedFromQuorate(disk, found) ? 'quorate' : 'kafka' };
  });
}

/**
 * Throws STORAGE_STATE while Kafka's quorum goes on, or a rolling migration is under way. A dry run is meant for the
 * time before Kafka is stopped, so it only gets the sign of Kafka's quorum.
 */
async function checkOtherVoters(
  io: AdoptionHost,
  target: Target,
  found: KafkaMetadata,
  dryRun: boolean,
): Promise<string | null> {
  const responses = await askOtherVoters(io, target.node, found, VOTERS_TIMEOUT_MS);
  for (const response of responses)
    if (response.kind === 'rejected')
      io.err(`warning: it is not known whether a voter runs Kafka: ${response.message}\n`);
  const hasStandIn = responses.some((each) => each.kind === 'accepted' && each.isStandIn === true);
  const sign = hasStandIn ? 'another node is a stand-in' : signOfKafkaQuorum(responses, target.node.nodeId);
  if (sign === null || (dryRun && !hasStandIn)) return sign;
  const what = `${sign}. If this node were adopted now, it would have no vote, and its broker could not serve`;
  const withStop = 'To adopt all nodes at once, stop all of them first';
  throw stateError(`${what}. Nothing was changed. ${rollingAdvice(target)} ${withStop}`);
}

/** What to do with this node while Kafka's quorum goes on, as sentences. */
export function rollingAdvice({ layout, file }: Target): string {
  return isStandIn(layout)
    ? `This node is a stand-in, and takes over by itself when the last Kafka controller stops. Start it: \`${serverCommand(file)}\`.`
    : `To adopt one node at a time while the cluster runs, use \`${adoptCommand(file, '--rolling')}\`.`;
}

/** Throws STORAGE_STATE if this adopted node would find no leader, because Kafka's quorum goes on. */
async function refuseEarlyAdoption(io: AdoptionHost, { node, layout }: Target): Promise<void> {
  const problem = await earlyAdoptionProblem(io, node, layout);
  if (problem !== null) throw stateError(problem);
}
