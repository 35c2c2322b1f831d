/** Draws the past of a topic, as steps for Twins.java. */
import type { Dice } from '../../random-log/write/dice.ts';

export const GROUPS: readonly string[] = ['billing', 'shipping'];
export const BROKER_IDS: readonly number[] = [1, 2, 3];
/** Kafka 4 no longer has them. */
const CONFIGS_OF_KAFKA_3 = [
  'message.format.version=3.0-IV1',
  'message.timestamp.difference.max.ms=9223372036854775806',
  'message.downconversion.enable=false',
];
/** So that the few messages of a test fill several segments, and are compacted. */
const EAGER = ['segment.ms=200', 'min.cleanable.dirty.ratio=0.01'];
const TIERED = ['remote.storage.enable=true', 'local.retention.bytes=1'];

export interface Past {
  readonly name: string;
  readonly restoredAs: string;
  readonly isCompacted: boolean;
  /** Its oldest messages are only in tiered storage. */
  readonly isTiered: boolean;
  readonly hasShareGroup: boolean;
  /** On Kafka 3.9, with its own controllers; null: the topic is younger. */
  readonly oldSteps: readonly string[] | null;
  /** Something happens to a node after each round. */
  readonly rounds: readonly (readonly string[])[];
  /** They include the deletion. */
  readonly lastSteps: readonly string[];
}

/** The run that a past is drawn for. */
export interface Circumstances {
  readonly version: string;
  readonly rounds: number;
  /** The cluster begins on Kafka 3.9. */
  readonly isOld: boolean;
}

export function drawPast(dice: Dice, name: string, { version, rounds, isOld: mayBeOld }: Circumstances): Past {
  const policy = dice.pick(['delete', 'delete', 'delete', 'compact', 'compact,delete']);
  const isOld = mayBeOld && dice.chance(25);
  const isTiered = policy === 'delete' && !isOld && dice.chance(25);
  const hasShareGroup = !version.startsWith('3.') && dice.chance(25);
  const configs = [
    `cleanup.policy=${policy}`,
    ...(policy !== 'delete' || isTiered || dice.chance(40) ? EAGER : []),
    ...(isTiered ? TIERED : []),
    ...(isOld ? dice.some(CONFIGS_OF_KAFKA_3, dice.between(1, 2)) : []),
  ];
  const expires = policy === 'delete' && !isTiered && dice.chance(30);
  const birth = [
    ['create', dice.between(1, 2), dice.pick([1, 2, 3, 3]), ...configs].join('/'),
    ...(expires ? [`write-expired/${dice.between(1, 5)}`] : []),
    `write/${dice.between(2, 6)}`,
  ];
  const steps = (): readonly string[] =>
    Array.from({ length: dice.between(1, 3) }, () => drawSteps(dice, policy)).flat();
  const first = [
    ...(isOld ? [] : birth),
    ...(expires ? ['await-retention'] : []),
    ...(isTiered ? ['await-tiering'] : []),
    ...(hasShareGroup ? [`share-group/${dice.between(0, 100)}`] : []),
  ];
  return {
    name,
    restoredAs: dice.chance(70) ? name : `${name}-again`,
    isCompacted: policy !== 'delete',
    isTiered,
    hasShareGroup,
    oldSteps: isOld ? [...birth, 'close'] : null,
    rounds: Array.from({ length: rounds }, (_, round) => [...(round === 0 ? first : []), ...steps(), 'close']),
    lastSteps: [...(rounds === 0 ? [...first, ...steps()] : []), ...steps(), ...drawDeletion(dice), 'close'],
  };
}

function drawSteps(dice: Dice, policy: string): readonly string[] {
  const write = `write/${dice.between(1, 8)}`;
  const group = `${dice.between(0, 100)}/${dice.pick(GROUPS)}`;
  return dice.pick([
    [write],
    [write, `group/${group}`],
    [`begin/${dice.between(1, 3)}`, dice.pick(['commit', 'abort'])],
    [`begin/${dice.between(1, 3)}`, `group-in-transaction/${group}`, dice.pick(['commit', 'abort'])],
    policy === 'compact' ? [write] : [`delete-records/${dice.pick([dice.between(0, 100), 100])}`],
    ['add-partitions/1', write],
    [drawReassignment(dice), 'await-reassignment', write],
    // After the move of an empty log, Kafka's leader has no epochs, and a follower never catches up again.
    [write, `move-directory/${dice.pick(BROKER_IDS)}`],
  ]);
}

function drawReassignment(dice: Dice): string {
  return ['reassign', dice.between(0, 5), ...dice.some(BROKER_IDS, dice.between(1, 3))].join('/');
}

function drawDeletion(dice: Dice): readonly string[] {
  return dice.pick([
    ['delete'],
    ['delete'],
    ['begin/2', 'delete', dice.pick(['commit', 'abort'])],
    [`shift/${dice.between(0, 5)}`, 'delete', 'await-reassignment'],
  ]);
}
