/**
 * The faults of a scenario, as data. The fields decide the effect of a fault: no random numbers are used when it
 * happens. A field that is added later has a default with the previous behaviour.
 */
import { z } from 'zod';
import { ms, node, place, timed, whole } from './schema-parts.ts';
import { CRASH_MODES } from './world/sim-file.ts';

const crashMode = z.enum(CRASH_MODES);

/** What triggers a crash after its time has come. */
const crashTriggerSchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('now') }),
  /** Right after the next `count` disk operations have begun. */
  z.strictObject({ kind: z.literal('diskOps'), count: whole }),
  /** Right after the next `count` removals of log segments have begun. */
  z.strictObject({ kind: z.literal('removals'), count: whole }),
  /** When the next `count` truncations of a segment have begun. */
  z.strictObject({ kind: z.literal('cuts'), count: whole }),
  /** When the next `count` writes of several batches have begun. */
  z.strictObject({ kind: z.literal('groups'), count: whole }),
  /** At the disk operation number `count`, counted from the next write of the vote file. */
  z.strictObject({ kind: z.literal('electionSteps'), count: whole }),
  /** At the disk operation number `count`, counted from the renaming of the next snapshot that the leader sends. */
  z.strictObject({ kind: z.literal('installSteps'), count: whole }),
  /** Between two effects of a step: after `count` more messages, the rest of the step is lost. */
  z.strictObject({ kind: z.literal('sends'), count: whole }),
]);

export const faultSchema = z.discriminatedUnion('kind', [
  timed('crash', {
    /** 0: the present leader. */
    node,
    trigger: crashTriggerSchema,
    /** What a power loss does to the disk; null: only the process dies. */
    power: crashMode.nullable(),
    /** Peers are not notified, because the whole machine is gone. */
    silent: z.boolean(),
    downMs: ms,
  }),
  timed('allDown', { power: crashMode.nullable(), downMs: ms }),
  timed('shutdown', { node, downMs: ms }),
  timed('pause', { node, durationMs: ms }),
  timed('cut', {
    durationMs: ms,
    /** For people: 'isolate 2', 'split', … */
    shape: z.string(),
    /** Directed links. */
    links: z.array(z.tuple([node, node])),
  }),
  /**
   * Disconnects the present leader, or the next controller that is elected or becomes the active controller, from the
   * other controllers. `brokersToo` also disconnects it from the brokers. The client can still reach it.
   */
  timed('cutLeader', {
    durationMs: ms,
    /** `fromVoters`: observers can still reach it. */
    shape: z.enum(['isolate', 'deafen', 'mute', 'fromVoters']),
    brokersToo: z.boolean(),
    moment: z.enum(['now', 'elected', 'active']).default('now'),
  }),
  timed('slowLink', { durationMs: ms, from: node, to: node, factor: z.number().positive() }),
  /**
   * Delays the next message on a link, and those behind it on the connection. null: the message and its connection are
   * lost. Not generated: coarser faults are shrunk to this one.
   */
  timed('message', { from: node, to: node, delayMs: ms.nullable() }),
  timed('reset', { a: node, b: node }),
  /** The listener of this broker closes the controllers' connections and refuses new ones, while the broker runs. */
  timed('blockListener', { durationMs: ms, node }),
  timed('diskSlow', { durationMs: ms, node, factor: z.number().positive() }),
  timed('diskHang', { durationMs: ms, node }),
  timed('diskFull', { durationMs: ms, node, freeBytes: whole }),
  /**
   * `reboots`: the whole machine restarts, not only the process. `code` NO_SPACE: thin volumes and network file systems
   * report this only at a flush.
   */
  timed('flushError', {
    node,
    file: z.enum(['any', 'ballot']).default('any'),
    reboots: z.boolean().default(true),
    code: z.enum(['IO', 'NO_SPACE']).default('IO'),
  }),
  timed('clockJump', { node, byMs: z.number() }),
  /** The wall clock jumps back and forth. */
  timed('clockStrobe', { node, byMs: z.number(), everyMs: z.number().positive(), times: whole }),
  /**
   * DNS does not answer for this controller: there are no new connections to it, but existing ones continue. This may
   * last longer than all other faults. Progress is still required, because this controller is not needed.
   */
  timed('nameHang', { durationMs: ms, node }),
  /** Everything that these hosts send or receive during this time arrives after it. No connection breaks. */
  timed('clog', {
    /** For people: 'clog', 'swizzle'. */
    shape: z.string(),
    windows: z.array(z.strictObject({ node, afterMs: ms, durationMs: ms })),
  }),
  /** A bit of the next message between two controllers is flipped. Then the connection is reset. */
  timed('corruptFrame', { from: node, to: node, place }),
  /** The next message between two controllers arrives with this epoch. */
  timed('wrongEpoch', { from: node, to: node, epoch: whole }),
  /** The next message between two controllers arrives only up to `place`. Then the connection is reset. */
  timed('cutFrame', { from: node, to: node, place }),
  /** The link has a limited bandwidth per millisecond. It breaks connections with more than `queueBytes` waiting. */
  timed('narrowLink', { durationMs: ms, from: node, to: node, bytesPerMs: z.number().positive(), queueBytes: whole }),
  /** The link has this bandwidth per millisecond for the rest of the run, also after all faults are healed. */
  timed('permanentlyNarrowLink', { from: node, to: node, bytesPerMs: z.number().positive() }),
  /** The node's next write is carried out only up to `place`, and fails. */
  timed('writeError', { node, code: z.enum(['IO', 'NO_SPACE']), place }),
  timed('readError', { node }),
  /** Turns of the node's driver take up to `turnMs`. */
  timed('slowCpu', { durationMs: ms, node, turnMs: ms }),
  /**
   * Durable data changes unnoticed, in a way that the node must detect: a bit flips, a sector is zeroed, or a
   * misdirected write lands there. In the log, only data that is provably durable is damaged (see fault-tolerance.ts).
   * The quorum state and the properties are zeroed completely. In a snapshot, a bit flips while the node is down. If
   * the quorum state is written elsewhere (`misdirect`), it is missing.
   */
  timed('rot', {
    node,
    file: z.enum(['log', 'ballot', 'properties', 'snapshot']),
    how: z.enum(['flip', 'zero', 'misdirect']),
    place,
    /** Kill and restart the node at once. Otherwise it continues until it reads the damaged place. */
    restarts: z.boolean(),
    downMs: ms,
  }),
  /** Replaces the disk by an empty one. */
  timed('wipe', { node, downMs: ms }),
  /** Starts two nodes on each other's disks, and later on their own. */
  timed('swapDisks', { a: node, b: node, downMs: ms }),
  /** Kills the node, and each time again after a number of disk operations, mostly during recovery. */
  timed('restartStorm', { node, lives: z.array(whole.min(1)), power: crashMode.nullable(), downMs: ms }),
  /**
   * Copies the durable data of a controller, and starts a second process with the same ids on the copy after
   * `startsAfterMs`. Others cannot reach that process, because it reports the first one's address. fault-tolerance.ts
   * says how long it runs.
   */
  timed('copyDirectory', {
    /** 0: the present leader. */
    node,
    startsAfterMs: ms,
    /** Kill the first process when its directory is copied, and restart it after this time; null: it continues. */
    downMs: ms.nullable(),
  }),
  /**
   * Stops controllers, which have other addresses when they return. null: all controllers, with correct configurations
   * everywhere. Otherwise one controller, and only its own configuration is correct. `vanishes`: the old addresses do
   * not answer at all.
   */
  timed('move', { mover: node.nullable(), vanishes: z.boolean(), downMs: ms }),
  /** Restarts a controller with a wrong advertised port, which is never corrected. `vanishes`: as for a move. */
  timed('mistypeAddress', { node, vanishes: z.boolean(), downMs: ms }),
  /** Moves the cluster to Kafka's own controllers and back (migration.ts). Each controller restarts after `downMs`. */
  timed('migrate', { downMs: ms }),
  /**
   * A broker's first or second log directory is offline until the broker restarts. If there is no second one, the
   * first.
   */
  timed('loseDirectory', { node, directory: whole.max(1) }),
]);
