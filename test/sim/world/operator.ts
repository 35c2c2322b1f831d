import type { NodeId } from '../../../src/base/ids.ts';
import { Violation } from '../oracles/oracle.ts';
import { Actor } from './actor.ts';
import type { NodeHost, SimNode } from './node.ts';
import type { CrashMode } from './sim-file.ts';

/** Time until the restart of a node that stopped itself because of an injected fault. */
const RESTART_AFTER_FATAL_MS = 700;

const REPLAYABLE = 'what a controller decides can be applied to its state';
const SAME_HASHES = 'nodes with sound disks never say that their states differ';

/** A line of a node's log. */
export interface LogLine {
  readonly timeMs: number;
  readonly node: NodeId;
  readonly level: string;
  readonly event: string;
  readonly detail: Readonly<Record<string, unknown>>;
}

export class Operator extends Actor implements NodeHost {
  mayStart(node: SimNode): boolean {
    return this.world.tolerance.atStart(node.id) !== 'never';
  }

  /** A copy of a directory has a shorter log than the original, and damage may empty the start of a file. */
  mayForget(node: SimNode, event: string): boolean {
    if (event === 'controller-log-shrank') return this.world.counters.get('copy.started') > 0;
    return event === 'files-gone' && this.world.tolerance.isDamaged(node.id);
  }

  started(node: SimNode): void {
    const { tolerance, oracles } = this.world;
    if (tolerance.atStart(node.id) === 'must stop') oracles.report(unnoticed(node.id));
    const view = node.view();
    if (view !== null) oracles.started(view);
  }

  died(node: SimNode): void {
    this.world.counters.add('node.ended');
    this.world.oracles.died(node.id);
  }

  /** A node may stop itself right after an injected error. */
  fatal(node: SimNode, error: Error): void {
    const { tolerance, oracles } = this.world;
    this.world.log(node.id, 'error', 'fatal', { why: error.message.split('\n')[0] });
    if (tolerance.excuses(node.id, error)) this.#staysDown(node, 'damage.foundByReading');
    else if (node.disk.hasFailed) this.#restartLater(node, 'stoppedByFlushError');
    else oracles.crashed(`node ${node.id} stopped itself: ${error.stack ?? error.message}`);
  }

  failed(node: SimNode, error: unknown): void {
    const { tolerance, oracles } = this.world;
    if (tolerance.excuses(node.id, error)) this.#staysDown(node, 'damage.foundAtStart');
    else if (node.disk.hasFailed) this.#restartLater(node, 'flushErrorAtStart');
    else if (isNoSpace(error)) this.#restartLater(node, 'noSpaceAtStart');
    else oracles.crashed(`node ${node.id} failed: ${error instanceof Error ? error.stack : String(error)}`);
  }

  stopped(node: SimNode): void {
    this.world.counters.add('node.stoppedCleanly');
    this.world.timeline.after(0, 'exit', node.id, () => node.kill(null, false));
  }

  powerLost(node: SimNode, mode: CrashMode): void {
    this.world.oracles.powerLost(node.id);
    this.world.counters.add(`power.${mode}`);
  }

  log(node: SimNode, level: string, event: string, detail: Readonly<Record<string, unknown>>): void {
    this.world.counters.add(`log.${event}`);
    if (event === 'role-changed' && detail.to === 'leader') {
      this.world.counters.add('elections');
      this.world.leads('elected');
    }
    if (event === 'active-controller') this.world.leads('active');
    this.world.log(node.id, level, event, detail);
    // The node reports this, undoes the change and continues. Nothing else would reveal it.
    if (event === 'record-not-applicable')
      this.world.oracles.report(new Violation('M25', REPLAYABLE, `node ${node.id}: ${String(detail.reason)}`));
    if (event === 'states-differ')
      this.world.oracles.report(new Violation('M31', SAME_HASHES, `node ${node.id}: ${JSON.stringify(detail)}`));
  }

  #restartLater(node: SimNode, why: string): void {
    const { timeline, counters } = this.world;
    counters.add(`node.${why}`);
    timeline.after(0, 'exit', node.id, () => node.kill(null, false));
    timeline.after(RESTART_AFTER_FATAL_MS, 'start', node.id, () => node.start());
  }

  /** The node stays down until it has its own disk again. If that is damaged, it stays down for good. */
  #staysDown(node: SimNode, why: string): void {
    const { timeline, tolerance, counters } = this.world;
    const isMisdirected = tolerance.isMisdirected(node.id);
    counters.add(isMisdirected ? 'damage.foundForeign' : why);
    timeline.after(0, 'exit', node.id, () => {
      node.kill(null, false);
      if (!isMisdirected) node.freeze();
    });
  }
}

function unnoticed(node: NodeId): Violation {
  const invariant = 'what was durable and is so no more is noticed: the node stops, and names the file';
  return new Violation('R14', invariant, `node ${node} runs on a disk that is damaged, or another's`);
}

/** A node that cannot write need not start. A running one waits for space. */
function isNoSpace(error: unknown): boolean {
  return error instanceof Error && /no space left/.test(error.message);
}
