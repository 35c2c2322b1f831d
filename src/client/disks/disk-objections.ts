/**
 * The one list of what speaks against starting a node with its present log directories. Pure. The start, `doctor`, the
 * dry run of a rolling restart, and the question whether a directory may be removed all use it.
 *
 * Invariants:
 * 1. What is not known refuses nothing.
 * 2. A node with the same directories as at its last start is refused only if its broker would delete messages.
 * 3. An accepted loss names the id of a directory. So it does not accept the loss of the next disk at that path.
 */
import { ACCEPTED_LOSSES } from '../../base/settings/accepted-risks.ts';
import { parseList } from '../../base/settings/config-values.ts';
import { counted, firstNames } from '../../base/text/sentences.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import type { Uuid } from '../../base/uuid.ts';
import { CORDONED_LOG_DIRS } from '../../metadata/configs.ts';
import type { PartitionDescription } from '../../schema/commands/commands.ts';

const MAX_NAMED = 5;
const IS_MOUNTED = 'Is its disk mounted, and its path right?';

/** A replica of the broker, and who else has its messages. */
export interface HeldReplica extends Pick<PartitionDescription, 'replicas' | 'isr' | 'elr' | 'lastKnownElr'> {
  /** Such as `orders-0`. */
  readonly name: string;
}

/** A directory that the node had, and would start without. */
export interface GoneDirectory {
  /** null: only its id is known. */
  readonly path: string | null;
  readonly id: Uuid;
  /** Those that have no log in the other directories. */
  readonly replicas: readonly HeldReplica[];
  /** It has the log of the node's controller, and no other directory has. */
  readonly hasVoterLog: boolean;
}

export interface DiskFacts {
  readonly brokerId: number;
  /** As the broker would get them. Kafka compares a cordon with these names, and follows no link. */
  readonly logDirs: readonly string[];
  readonly gone: readonly GoneDirectory[];
  /** The node's directories differ from those of its last start. */
  readonly hasChanged: boolean;
  /** The stored value of `cordoned.log.dirs`, or null if it is not set. */
  readonly cordon: string | null;
  /** The names of the broker's stored configs that decide what it deletes. */
  readonly retentionConfigs: readonly string[];
  /** The items of `quorate.accepted.losses`. */
  readonly accepted: readonly string[];
}

export interface DiskObjection {
  readonly kind: 'voter-log' | 'only-replica' | 'cordon' | 'replicas';
  /** false: it is only a warning, because nothing is lost, or the loss is accepted. */
  readonly refuses: boolean;
  /** What would happen, as a clause. */
  readonly what: string;
  /** That, how to mend it, and how to accept it. */
  readonly message: string;
}

/** An objection, before the accepted losses are looked at. */
interface Harm extends Pick<DiskObjection, 'kind' | 'what'> {
  readonly isLoss: boolean;
  readonly todo: string;
  /** The items that accept it. */
  readonly items: readonly string[];
}

export function diskObjections(facts: DiskFacts): readonly DiskObjection[] {
  const harms = [...facts.gone.flatMap((directory) => [...harmsWithout(facts, directory)]), ...cordonHarms(facts)];
  const isOpen = ({ isLoss, items }: Harm): boolean => isLoss && items.some((item) => !facts.accepted.includes(item));
  return harms.map((harm): DiskObjection => {
    const { kind, what, isLoss, todo, items } = harm;
    if (!isLoss) return { kind, what, refuses: false, message: `${what}. ${todo}` };
    if (!isOpen(harm)) return { kind, what, refuses: false, message: `${what}. ${ACCEPTED_LOSSES} accepts that` };
    const value = [...new Set([...facts.accepted, ...items])].join();
    const accept = `To accept the loss, set ${ACCEPTED_LOSSES}=${value}`;
    return { kind, what, refuses: true, message: `${what}. ${todo}. ${accept}` };
  });
}

/** Whether no other broker is known to have every committed message. */
function isOnlyComplete({ replicas, isr, elr, lastKnownElr }: HeldReplica, brokerId: number): boolean {
  const complete = [[...isr, ...elr], lastKnownElr].find((brokers) => brokers.length > 0) ?? replicas;
  return complete.every((id) => id === brokerId);
}

/** The entries of the cordon that Kafka rejects. */
export function strayCordons({ cordon, logDirs }: Pick<DiskFacts, 'cordon' | 'logDirs'>): readonly string[] {
  const paths = parseList(cordon ?? '');
  return paths.join() === '*' ? [] : paths.filter((path) => !logDirs.includes(path));
}

function* harmsWithout({ brokerId }: DiskFacts, { path, id, replicas, hasVoterLog }: GoneDirectory): Iterable<Harm> {
  const lacks = `node ${brokerId} would start without ${path ?? `its directory ${id}`}`;
  const items = [id];
  if (hasVoterLog) {
    const todo = `${IS_MOUNTED} To remove that disk, first move its folders __cluster_metadata-* (docs/directories.md, "Move the metadata to another disk"). If it has failed, see docs/change-the-quorum.md, "A lost disk"`;
    yield { kind: 'voter-log', isLoss: true, what: `${lacks}, which has the log of its controller`, todo, items };
  }
  const only = replicas.filter((replica) => isOnlyComplete(replica, brokerId));
  if (only.length > 0) {
    const what = `${lacks}, which has the only complete replica of ${namesOf(only)}`;
    const empty = `quorate brokers empty-disk ${brokerId} ${path === null ? 'DIRECTORY' : shellWord(path)}`;
    const todo = `${IS_MOUNTED} To remove that disk, start the node with it, and run \`${empty}\`${electionAdvice(only)}`;
    yield { kind: 'only-replica', isLoss: true, what, todo, items };
  } else if (replicas.length > 0) {
    const what = `${lacks}, which has ${counted(replicas.length, 'replica')} (${namesOf(replicas)})`;
    yield { kind: 'replicas', isLoss: false, what, todo: 'The broker copies them again from other brokers', items };
  }
}

/** An empty replica that leads would make the others delete their messages. */
function electionAdvice(only: readonly HeldReplica[]): string {
  const other = only.find(({ replicas }) => replicas.length > 1);
  if (other === undefined) return '';
  const at = other.name.lastIndexOf('-');
  const elect = `quorate partitions elect --type unclean --topic ${other.name.slice(0, at)} --partition ${other.name.slice(at + 1)}`;
  return `. If it has failed, elect other replicas where there are some, as with \`${elect}\``;
}

/** Kafka rejects all stored configs of a broker if one is invalid, and then goes by the retention in its file. */
function cordonHarms(facts: DiskFacts): readonly Harm[] {
  const { brokerId, cordon, hasChanged, retentionConfigs } = facts;
  const stray = strayCordons(facts);
  if (stray.length === 0) return [];
  const rest = parseList(cordon ?? '').filter((path) => !stray.includes(path));
  const change =
    rest.length === 0
      ? `--delete-config ${CORDONED_LOG_DIRS}`
      : `--add-config ${shellWord(`${CORDONED_LOG_DIRS}=[${rest.join()}]`)}`;
  const deletes =
    retentionConfigs.length === 0 ? '' : `, and could delete messages that ${retentionConfigs.join(' and ')} keeps`;
  return [
    {
      kind: 'cordon',
      isLoss: hasChanged || retentionConfigs.length > 0, // invariant 2
      what: `the stored ${CORDONED_LOG_DIRS} names ${stray.join(' and ')}, which is not in log.dirs, so broker ${brokerId} would ignore its stored configs${deletes}`,
      todo: `To lift that cordon, run \`quorate configs alter --broker ${brokerId} ${change}\``,
      items: stray.map((path) => `cordon:${brokerId}:${path}`),
    },
  ];
}

function namesOf(replicas: readonly HeldReplica[]): string {
  return firstNames(replicas.map(({ name }) => name).sort(), MAX_NAMED);
}
