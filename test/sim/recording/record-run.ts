/** Repeats a run, and records the roles, faults and commits of each node. Recording changes no event. */
import type { ElectionChange } from '../../../src/server/console/api.ts';
import type { RunOutcome } from '../run.ts';
import { brokerIds, type Fault } from '../scenario.ts';
import type { LogLine } from '../world/operator.ts';
import type { World } from '../world/world.ts';
import { describeFault, nodeName } from './describe-fault.ts';
import { DOWN, type Moment, PAUSED, type RecordedFault, type RecordedNode, type Recording } from './recording.ts';

interface GrowingNode extends RecordedNode {
  readonly changes: ElectionChange[];
  readonly commits: (readonly [ms: number, offset: number])[];
}

export function recordRun({ again, world }: RunOutcome): Recording {
  let recorder: Recorder | undefined;
  const outcome = again({
    untilEvent: world.timeline.trace.count,
    onWorld: (present) => {
      recorder = new Recorder(present);
    },
    onFault: (fault) => recorder?.noteFault(fault),
    onHealing: () => recorder?.noteHealing(),
    onLog: (line) => recorder?.noteLog(line),
    onEvent: () => recorder?.lookAtNodes(),
  });
  if (recorder === undefined) throw new Error('the run did not show its world');
  return recorder.finish(outcome.violation ?? world.oracles.violation);
}

class Recorder {
  readonly #world: World;
  readonly #nodes: readonly GrowingNode[];
  readonly #faults: RecordedFault[] = [];
  readonly #moments: Moment[] = [];
  #healedMs: number | null = null;

  constructor(world: World) {
    this.#world = world;
    this.#nodes = [
      ...world.controllers.map((id): GrowingNode => ({ id, kind: 'controller', changes: [], commits: [] })),
      ...brokerIds(world.scenario.config).map((id): GrowingNode => ({ id, kind: 'broker', changes: [], commits: [] })),
    ];
  }

  noteFault(fault: Fault): void {
    const described = describeFault(fault, this.#world.controllers);
    this.#faults.push(described);
    this.#note('fault', described.text);
  }

  noteHealing(): void {
    this.#healedMs = this.#world.timeline.nowMs;
    this.#note('healing', 'the faults stop, and a majority is healed; now the cluster must recover');
  }

  noteLog({ node: id, event, detail }: LogLine): void {
    const node = this.#nodes.find((each) => each.id === id);
    if (event !== 'role-changed' || node === undefined) return;
    const [to, epoch, cause, reason] = [`${detail.to}`, Number(detail.epoch), `${detail.cause}`, `${detail.reason}`];
    this.#change(node, to, epoch, { cause, reason });
    if (to === 'leader') this.#note('election', `${nodeName(id)} leads epoch ${epoch}, ${reason}`);
    if (to === 'resigned') this.#note('election', `${nodeName(id)} resigns: ${reason}`);
  }

  /** A process that is killed logs nothing, and a fault may hit many nodes in one event. */
  lookAtNodes(): void {
    for (const node of this.#nodes) {
      const { role, epoch, offset } = node.kind === 'controller' ? this.#controller(node.id) : this.#broker(node.id);
      const last = node.changes.at(-1);
      if (role !== (last?.to ?? DOWN)) {
        if (last !== undefined && (role === DOWN || last.to === DOWN))
          this.#note('process', `${nodeName(node.id)} ${role === DOWN ? 'is down' : 'runs again'}`);
        if (role === PAUSED && this.#healedMs !== null)
          this.#note('healing', `${nodeName(node.id)} is paused from now on: the others must do without it`);
        this.#change(node, role, epoch ?? last?.epoch ?? 0, { cause: 'observed', reason: '' });
      }
      if (offset > (node.commits.at(-1)?.[1] ?? 0)) node.commits.push([this.#world.timeline.nowMs, offset]);
    }
  }

  finish(violation: RunOutcome['violation']): Recording {
    const { scenario, timeline, oracles } = this.#world;
    const nodeId = timeline.trace.last?.event.node ?? -1;
    const broken = violation && {
      id: violation.oracle,
      invariant: violation.invariant,
      message: violation.message,
      nodeId,
    };
    const where = nodeId > 0 ? ` at ${nodeName(nodeId)}` : '';
    if (broken !== null) this.#note('broken', `this step${where} breaks ${broken.id}: ${broken.invariant}`);
    return {
      title: `${scenario.profile} seed ${scenario.seed}`,
      endMs: timeline.nowMs,
      events: timeline.trace.count,
      nodes: this.#nodes,
      faults: this.#faults,
      moments: this.#moments,
      healedMs: this.#healedMs,
      committed: oracles.history.committedEnd,
      broken,
    };
  }

  #controller(id: number): { role: string; epoch: number | null; offset: number } {
    const node = this.#world.nodes.get(id);
    const raft = node?.view()?.raft;
    const role = node?.process?.paused === true ? PAUSED : (raft?.role ?? DOWN);
    return { role, epoch: raft?.epoch ?? null, offset: raft?.highWatermark ?? 0 };
  }

  #broker(id: number): { role: string; epoch: null; offset: number } {
    const broker = this.#world.brokers.get(id);
    const isUnfenced = this.#world.oracles.replay.state.brokers.get(id)?.fenced === false;
    const role = broker === undefined ? DOWN : broker.process.paused ? PAUSED : isUnfenced ? 'unfenced' : 'fenced';
    return { role, epoch: null, offset: broker?.core.metadata?.appliedEndOffset ?? 0 };
  }

  #change(node: GrowingNode, to: string, epoch: number, why: Pick<ElectionChange, 'cause' | 'reason'>): void {
    const from = node.changes.at(-1)?.to ?? null;
    node.changes.push({ wallMs: this.#world.timeline.nowMs, epoch, from, to, leaderId: null, ...why });
  }

  #note(kind: Moment['kind'], text: string): void {
    const { timeline, oracles } = this.#world;
    const committed = oracles.history.committedEnd;
    this.#moments.push({ atMs: timeline.nowMs, event: timeline.trace.count, kind, text, committed });
  }
}
