/** Runs one plan: load, the deletion, operators and faults, and then a quiet time in which all must end (U7, U8). */
import { inject } from './faults.ts';
import { KeptWorld } from './kept-world.ts';
import { COORDINATORS, NODE_IDS, newTopic, type Plan, START_MS, TOPIC } from './plan.ts';
import { produce } from './producers.ts';

const TURN_MS = 100;
/** An abandoned restore is given up after 20 s, and its name is free 20 s later. The next one takes some seconds. */
const QUIET_MS = 70_000;

export function runKept(plan: Plan, write: ((line: string) => void) | null = null): KeptWorld {
  const world = new KeptWorld(plan, write);
  const { timeline } = world;
  let waiting = plan.faults;
  let healedMs = 0;
  world.onStep = (step) => {
    for (const fault of world.isFaulty ? waiting.filter((each) => each.step === step) : []) {
      healedMs = Math.max(healedMs, timeline.nowMs + fault.delayMs + fault.durationMs);
      timeline.after(fault.delayMs, fault.kind, 0, () => inject(world, fault));
    }
    waiting = waiting.filter((each) => each.step !== step);
  };
  for (const each of [...world.controllers, ...world.nodes]) each.start();
  world.reach('start', `${plan.jobs.length} jobs`);
  startTurns(world);
  while (world.violation === null) {
    const untilMs = timeline.nowMs + 5 * TURN_MS;
    while (world.violation === null && timeline.nowMs < untilMs) timeline.step();
    const problem = unfinished(world);
    if (problem === null && timeline.nowMs > healedMs) break;
    if (problem !== null && !world.isFaulty && timeline.nowMs > Math.max(healedMs, plan.deletionMs) + QUIET_MS)
      world.fail(...problem);
  }
  return world;
}

function startTurns(world: KeptWorld): void {
  const { metadata, plan, timeline } = world;
  let load: Iterator<void> | null = null;
  const turn = (count: number): void => {
    timeline.after(TURN_MS, 'turn', 0, () => turn(count + 1));
    const [topic, coordinators] = [metadata.first(TOPIC), metadata.first(COORDINATORS)];
    const coordinator = coordinators?.partitions[0];
    // Brokers learn of a change one after the other.
    for (const [at, node] of world.nodes.entries()) if ((count + at) % 2 === 0) node.tick();
    if (topic === undefined || coordinator === undefined) {
      if (timeline.nowMs > START_MS / 2 && count % 3 === 0) createFirstTopics(world);
      return;
    }
    load ??= produce(world, topic, coordinator);
    load.next();
    for (const partition of [coordinator, ...topic.partitions]) partition.replicate();
    if (count % 3 !== 0) return;
    if (topic.deletedMs === null && timeline.nowMs >= plan.deletionMs)
      world.call({ kind: 'DeleteTopics', topics: [{ topicId: topic.topicId }] });
    for (const operator of world.operators) operator.tick(topic);
  };
  turn(0);
}

function createFirstTopics(world: KeptWorld): void {
  const { assignments, coordinatorReplicas } = world.plan;
  const topics = [newTopic(TOPIC, assignments), newTopic(COORDINATORS, [coordinatorReplicas])];
  if (world.metadata.state.brokers.active().length === NODE_IDS.length)
    world.call({ kind: 'CreateTopics', topics, validateOnly: false });
}

/** What has yet to happen; null: nothing. */
function unfinished({ metadata, operators, nodes }: KeptWorld): readonly ['U7' | 'U8', string] | null {
  const running = operators.find(({ outcome }) => outcome === 'running');
  if (running !== undefined) return ['U7', `${JSON.stringify(running.job)} has last got ${running.lastText}`];
  const [reserved] = metadata.reservedNames();
  if (reserved !== undefined) return ['U7', `a name is still reserved: ${reserved}`];
  const isPurged = operators.some(({ job, outcome }) => job.newName === null && outcome === 'done');
  for (const { broker, copies } of nodes) {
    const stray = broker.folders.find(({ topicId }) => metadata.topics.get(topicId)?.deletedMs !== null);
    if (stray !== undefined) return ['U7', `broker ${broker.id} still has a folder of ${stray.topicId}`];
    for (const { staged, state } of copies.values()) {
      if (staged?.isPending) return ['U7', `node ${broker.id} does not know what has become of ${staged.topicId}`];
      if (isPurged && (state === 'KEPT' || state === 'KEEPING')) return ['U8', `node ${broker.id} still has files`];
    }
  }
  return null;
}
