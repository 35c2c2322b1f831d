/** Plays the faults of a plan, lets the cluster settle, cuts the power of all nodes once more, and checks the end. */
import { FILE_CHECK_INTERVAL_MS } from '../../../src/engine/driver/forgetting/file-watch.ts';
import { META_PROPERTIES } from '../../../src/engine/storage/layout.ts';
import type { SimNode } from '../world/node.ts';
import { pick, uniform } from '../world/random-streams.ts';
import { ForgettingWorld } from './forgetting-world.ts';
import { violation } from './invariants.ts';
import { FAULTS_END_MS, type Fault, type Plan, VANISHING } from './plan.ts';
import { KafkaWitness, NativeWitness, type Witness } from './witness.ts';

const SAMPLE_MS = 150;
/** Within this time, a quorum elects a leader, and every broker finds it. */
const QUIET_MS = 4_000;

export function runForgetting(plan: Plan, trace?: (line: string) => void): ForgettingWorld {
  const world = new ForgettingWorld(plan, trace);
  const brokers = plan.brokers.map((kind, at): Witness => {
    const random = world.streams.stream(`broker ${at}`);
    return new (kind === 'kafka' ? KafkaWitness : NativeWitness)(world, 101 + at, random);
  });
  for (const node of world.nodes) node.start();
  for (const broker of brokers) broker.reconnect();
  for (const fault of plan.faults) schedule(world, brokers, fault);
  play(world, FAULTS_END_MS + 1_000, true);
  world.links.healAll();
  play(world, FILE_CHECK_INTERVAL_MS + QUIET_MS, false);
  world.check(() => checkFiles(world));
  world.check(() => checkEnd(world, brokers));
  for (const node of world.nodes) node.kill('lost', false);
  for (const node of world.nodes) node.start();
  play(world, 1_000, true);
  play(world, QUIET_MS, false);
  world.check(() => world.counters.add(`end.${checkEnd(world, brokers)}`));
  return world;
}

function play(world: ForgettingWorld, forMs: number, makesChanges: boolean): void {
  const { timeline } = world;
  for (let ms = 0; ms < forMs; ms += SAMPLE_MS) {
    const sample = timeline.after(SAMPLE_MS, 'sample', 0, () => {
      for (const { id } of world.nodes) world.check(() => world.ledger(id).sample());
      // An idle cluster writes a record now and then too.
      if (makesChanges || (ms % (10 * SAMPLE_MS) === 0 && ms < forMs - 2_000)) world.change();
    });
    while (world.violation === null && timeline.step() !== sample);
  }
}

function schedule(world: ForgettingWorld, brokers: readonly Witness[], fault: Fault): void {
  const { timeline } = world;
  const setBacks = new Map<SimNode, () => void>();
  const nodes = fault.nodes.map((id) => world.node(id));
  if (fault.kind === 'setBack')
    for (const node of nodes) timeline.at(fault.toMs, 'copy', node.id, () => setBacks.set(node, copyDisk(world, node)));
  timeline.at(fault.atMs, 'fault', 0, () => {
    world.note(JSON.stringify(fault));
    world.counters.add(`fault.${fault.kind}`);
    if (fault.kind === 'brokersAway') for (const broker of brokers) broker.stayAway(fault.forMs);
    else for (const node of nodes) strike(world, node, fault, setBacks.get(node));
  });
}

/** Takes a snapshot of the machine, and returns the function that sets it back. */
function copyDisk(world: ForgettingWorld, node: SimNode): () => void {
  const ledger = world.ledger(node.id);
  const [copy, { hasLostFiles }] = [node.disk.names.copyOfDurable(), ledger];
  return () => {
    node.disk.names.replaceWith(copy);
    ledger.noteSetBack(hasLostFiles);
  };
}

function strike(world: ForgettingWorld, node: SimNode, fault: Fault, setBack?: () => void): void {
  const { timeline, links } = world;
  const random = world.streams.stream('faults');
  if (fault.kind === 'pause') node.process?.pauseFor(fault.forMs);
  else if (fault.kind === 'vanish') {
    for (const [path] of node.disk.names.files()) if (VANISHING[fault.files].test(path)) node.disk.names.lose(path);
    world.ledger(node.id).noteVanished();
  } else if (fault.kind === 'cutOff') {
    for (const { id } of world.nodes.filter((other) => !fault.nodes.includes(other.id))) {
      links.cut(id, node.id);
      links.cut(node.id, id);
    }
    timeline.after(fault.forMs, 'heal', node.id, () => links.healAll());
  } else {
    node.kill(fault.kind === 'powerLoss' ? pick(random, ['lost', 'prefix', 'scattered'] as const) : null, false);
    setBack?.();
    timeline.after(fault.forMs + uniform(random, 0, 300), 'start', node.id, () => node.start());
  }
}

/** A controller that reports no missing files must survive the loss of power that follows. */
function checkFiles(world: ForgettingWorld): void {
  for (const { id, driver } of world.nodes) {
    if (driver === null) continue;
    const { missingFiles, lostRecords } = driver.status();
    if (world.ledger(id).hasLostDirectory) {
      if (!missingFiles?.includes(META_PROPERTIES)) throw violation('G4', `controller ${id} reports ${missingFiles}`);
    } else if (missingFiles === undefined) world.ledger(id).hasLostFiles = false;
    else if (lostRecords === undefined && activeIn(world) !== undefined)
      throw violation('G4', `controller ${id} still lacks ${missingFiles}`);
  }
}

function activeIn({ nodes }: ForgettingWorld): SimNode | undefined {
  return nodes.find(({ driver }) => driver?.status().active);
}

/** Returns how the run has ended. */
function checkEnd(world: ForgettingWorld, brokers: readonly Witness[]): string {
  const leader = activeIn(world);
  const statuses = world.nodes.flatMap(({ driver }) => driver?.status() ?? []);
  if (statuses.some(({ lostRecords }) => lostRecords !== undefined)) return 'heldBack';
  if (leader === undefined && statuses.length < world.nodes.length) return 'votersDown';
  if (leader === undefined) throw violation('G5', 'there is no leader');
  const history = world.changesOf(leader);
  const refused = world.nodes.flatMap(({ driver }) => driver?.losses.otherHistories() ?? []);
  const reported = brokers.filter(({ id }) => refused.some(({ brokerId }) => brokerId === id));
  if (reported.length > 0 && !world.hasForgotten) throw violation('G2', `broker ${reported[0]?.id} is reported`);
  const copies = [
    ...world.nodes.filter(({ isUp }) => isUp).map((node) => ({ id: node.id, changes: world.changesOf(node) })),
    ...brokers.filter((broker) => !broker.isRetired && !reported.includes(broker)),
  ];
  const other = copies.find(({ changes }) => changes.join() !== history.join());
  if (other !== undefined) throw violation('G5', `node ${other.id} has ${other.changes}, but the leader ${history}`);
  if (!world.isOneHistory(history)) throw violation('G5', `the leader has joined two histories: ${history}`);
  const lost = world.acknowledged.filter((id) => !history.includes(id));
  if (lost.length > 0 && !world.hasForgotten) throw violation('G8', `controller ${leader.id} lacks ${lost}`);
  if (reported.length > 0) return `brokerRefused.${reported[0] instanceof KafkaWitness ? 'kafka' : 'native'}`;
  return lost.length === 0 ? 'whole' : 'lostWithoutWitness';
}
