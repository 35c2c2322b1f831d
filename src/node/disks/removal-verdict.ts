/**
 * Decides whether log directories may be taken from a node now. Pure.
 *
 * Invariants:
 * 1. It says no if the next start would be refused without them (`client/disks/disk-objections.ts`).
 * 2. A directory that works must be empty, even if other brokers have its messages. Only its own folders count,
 *    because the metadata may lag, or be hidden from the user.
 * 3. A directory that has died cannot be emptied, so only the start's objections count for it.
 * 4. The cordon is lifted only when nothing else objects and the broker is stopped. So no replica arrives after a yes.
 */
import { counted, firstNames, sentence } from '../../base/text/sentences.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import type { DiskObjection } from '../../client/disks/disk-objections.ts';
import { liftCommand } from '../../client/moves/cordon.ts';

const MAX_NAMED = 5;

export interface LeavingDirectory {
  readonly path: string;
  /** It cannot be read, is not mounted, or the broker has reported it as failed. */
  readonly hasDied: boolean;
  readonly hasMetadata: boolean;
  /** The partitions that have a log or a copy there. */
  readonly partitions: readonly string[];
  /** The names of the deleted topics that have files there. */
  readonly keptTopics: readonly string[];
  /** What the start's list says about a start without it. */
  readonly objections: readonly DiskObjection[];
}

export interface RemovalFacts {
  readonly brokerId: number;
  readonly directories: readonly LeavingDirectory[];
  /** The entries of the stored cordon for these directories, and those for others. */
  readonly cordon: { readonly leaving: readonly string[]; readonly others: readonly string[] };
  readonly isRunning: boolean;
  /** Why the controllers could not be asked; null: they have responded. */
  readonly whyUnasked: string | null;
  /** Neither the controllers nor the node's files say where the replicas are. */
  readonly isBlind: boolean;
}

export interface RemovalOptions {
  readonly liftCordon?: boolean;
  readonly ignoreKeptTopics?: boolean;
}

export interface RemovalProblem {
  readonly kind: 'metadata' | 'replicas' | 'kept-topics' | 'start' | 'cordon';
  readonly message: string;
  readonly remedy: string;
}

export interface RemovalVerdict {
  readonly problems: readonly RemovalProblem[];
  readonly remarks: readonly string[];
  /** The verdict holds once the caller has lifted the cordon. */
  readonly liftsCordon: boolean;
}

export function removalVerdict(facts: RemovalFacts, options: RemovalOptions): RemovalVerdict {
  const { directories, cordon, isRunning, whyUnasked } = facts;
  const problems = directories.flatMap((directory) => [...problemsOf(facts, directory, options)]);
  const isCordoned = cordon.leaving.length > 0;
  const mayLift = problems.length === 0 && !isRunning && whyUnasked === null; // invariant 4
  const liftsCordon = isCordoned && mayLift && options.liftCordon === true;
  if (isCordoned && !liftsCordon) problems.push(cordonProblem(facts, problems.length > 0));
  const dead = directories.filter(({ hasDied }) => hasDied);
  const remarks = dead.flatMap(({ objections }) =>
    objections.flatMap(({ refuses, message }) => (refuses ? [] : message)),
  );
  if (whyUnasked !== null)
    remarks.push(`the controllers could not be asked, so the node's own metadata was used (${whyUnasked})`);
  if (isRunning && problems.length === 0 && dead.length < directories.length)
    remarks.push('the broker is running, and can still put a new replica there. Ask again when it is stopped');
  return { problems, remarks: remarks.map(sentence), liftsCordon };
}

function* problemsOf(
  { brokerId, isRunning, isBlind }: RemovalFacts,
  { path, hasDied, hasMetadata, partitions, keptTopics, objections }: LeavingDirectory,
  { ignoreKeptTopics = false }: RemovalOptions,
): Iterable<RemovalProblem> {
  const run = isRunning ? 'Run' : 'Start the node, and run';
  const hasReplicas = !hasDied && partitions.length > 0;
  if (hasMetadata) yield metadataProblem(path, hasDied);
  if (hasReplicas) {
    const message = `${path} has ${counted(partitions.length, 'replica')}: ${firstNames(partitions, MAX_NAMED)}.`;
    yield { kind: 'replicas', message, remedy: `${run}: quorate brokers empty-disk ${brokerId} ${shellWord(path)}` };
  }
  if (!hasDied && keptTopics.length > 0 && !ignoreKeptTopics) {
    const message = `${path} has the files of ${counted(keptTopics.length, 'deleted topic')}: ${firstNames(keptTopics, MAX_NAMED)}.`;
    const remedy = `${run} quorate topics restore for each that you need. Then empty the disk again. To give up these files, add --ignore-kept-topics.`;
    yield { kind: 'kept-topics', message, remedy };
  }
  if (hasDied && isBlind && !hasMetadata) {
    const remedy = 'Run this again when a controller responds.';
    yield { kind: 'start', message: `It is not known which replicas ${path} had.`, remedy };
  }
  // The problems above say the same, with the way out that loses nothing.
  for (const { refuses, what, message } of hasReplicas || hasMetadata ? [] : objections)
    if (refuses) yield { kind: 'start', message: sentence(what), remedy: message.slice(`${what}. `.length) };
}

export function metadataProblem(path: string, hasDied: boolean): RemovalProblem {
  const remedy = hasDied
    ? 'Mount its disk. If that is lost, see docs/disks.md#if-the-disk-has-died'
    : 'Move it while the node is stopped: see docs/directories.md#move-the-metadata-to-another-disk';
  return { kind: 'metadata', message: `${path} has the node's metadata.`, remedy };
}

function cordonProblem(facts: RemovalFacts, hasOtherProblems: boolean): RemovalProblem {
  const message = `The stored cordon names ${facts.cordon.leaving.join(', ')}, and a broker that lacks a cordoned directory ignores its stored configs.`;
  return { kind: 'cordon', message, remedy: cordonRemedy(facts, hasOtherProblems) };
}

function cordonRemedy({ brokerId, cordon, isRunning, whyUnasked }: RemovalFacts, hasOtherProblems: boolean): string {
  const lift = 'this command with --lift-cordon.';
  if (whyUnasked !== null)
    return `When a controller responds, run this as an administrator: ${liftCommand(brokerId, cordon.others)}`;
  if (hasOtherProblems) return `When nothing else is left and the node is stopped, run ${lift}`;
  return isRunning ? `Stop the node, and run ${lift}` : `Run ${lift}`;
}
