import type { CoverageMinimum } from './minimums.ts';

/**
 * Counts what really happened to the nodes, not what was planned. Rare faults cost the cluster its progress for most of
 * a run. `net.queueFull` occurs in few seeds, but there often.
 */
const MINIMUMS: readonly (readonly [min: number, names: string])[] = [
  [10_000, 'net.held kafka.compared'],
  [2_000, 'net.clogged'],
  [
    1_000,
    `fault.crash fault.restartStorm fault.shutdown fault.pause fault.slowCpu fault.cut fault.cutLeader fault.clog
     fault.slowLink fault.narrowLink fault.reset fault.corruptFrame fault.cutFrame fault.diskSlow fault.diskHang
     fault.readError fault.clockJump fault.clockStrobe crash.at.diskOps net.lateDelivery kafka.reconnected
     op.stranger op.twin op.strayFollow op.lateHeartbeat op.listEverywhere.reply op.listTopics.local
     op.unregisterBroker`,
  ],
  [500, 'process.former fault.mistypeAddress fault.wrongEpoch disk.lostChange kafka.restarted kafka.beganAgain'],
  [400, 'trial.cutFollower trial.cutLeader'],
  [300, 'crash.at.sends crash.at.electionSteps op.askEverywhere kafka.gaveUpEarly net.mangled.cut.codec'],
  [
    200,
    `fault.allDown fault.nameHang net.nameHangs fault.diskFull fault.flushError fault.writeError fault.wipe
     fault.loseDirectory fault.copyDirectory fault.move fault.migrate net.nobodyThere damage.foundAtStart
     damage.foundForeign op.largeTopics`,
  ],
  [150, 'process.afterFailedFlush disk.readError'],
  [
    100,
    `fault.rot fault.swapDisks broker.lostReplicas net.unknownToFormer net.wrongEpoch.request net.wrongEpoch.response
     disk.tornWrite disk.flushError net.mangled.flip.codec net.mangled.flip.transport`,
  ],
  [80, 'disk.flushWithoutSpace'],
  [50, 'disk.shortWrite.IO disk.shortWrite.NO_SPACE op.wrongIsr.whileRecovering trial.loseLeader'],
  [30, 'kafka.snapshots'],
  [20, 'copy.served crash.at.cuts crash.at.groups disk.noSpace damage.foundByReading'],
  [
    10,
    `copy.elected crash.at.removals rot.log.flip rot.log.zero rot.log.misdirect rot.ballot rot.properties
     net.queueFull`,
  ],
  [5, 'crash.at.installSteps copy.gaveUp rot.ballot.lost'],
  [1, 'rot.snapshot'],
];

export const FAULT_COVERAGE: readonly CoverageMinimum[] = MINIMUMS.flatMap(([min, names]) =>
  names.split(/\s+/).map((name) => ({ name, min })),
);
