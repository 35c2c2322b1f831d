/** Runs one plan: clients and faults together, and then a quiet time in which every client must be served (A8). */
import { assertNever } from '../../../src/base/assert.ts';
import type { SimNode } from '../world/node.ts';
import { AccessWorld } from './access-world.ts';
import { watchAuthors } from './authors.ts';
import { isRetry } from './calls.ts';
import { Clients } from './clients.ts';
import { broken } from './invariants.ts';
import { TO_FOLLOW } from './needs.ts';
import { END_MS, type Fault, FETCH_TIMEOUT_MS, type Plan } from './plan.ts';
import { has } from './rights.ts';
import { MEMBERS, ORDINARY_USERS, userText } from './users.ts';
import { Workload } from './workload.ts';

/** Within this time, the last fault ends, a leader is elected, and all controllers catch up. */
const QUIET_MS = 3_000;
/** Within this time, a slow client gets the whole log. */
const SERVED_MS = 2_000;

export function runAccess(plan: Plan, write: ((line: string) => void) | null = null): AccessWorld {
  const world = new AccessWorld(plan, write);
  const clients = new Clients(world);
  watchAuthors(world.writes, () => {
    for (const node of world.nodes) node.start();
    new Workload(world, clients).start();
    for (const fault of plan.faults) world.timeline.at(fault.atMs, fault.kind, 0, () => inject(world, fault));
    play(world, END_MS + QUIET_MS / 2);
    // A controller that was told to stop may have ended only after its fault.
    for (const node of world.nodes) node.start();
    play(world, END_MS + QUIET_MS);
    expectService(world, clients);
  });
  return world;
}

function play(world: AccessWorld, untilMs: number): void {
  while (world.violation === null && world.timeline.nowMs < untilMs) {
    const node = world.nodes[(world.timeline.step()?.node ?? 0) - 1];
    if (node !== undefined) world.check(node);
  }
}

/** A fault waits until its controller runs, as long as there is time. */
function inject(world: AccessWorld, fault: Fault): void {
  const { kind, node: target, durationMs } = fault;
  const { nodes, links, timeline } = world;
  const node = target === 'leader' ? world.leader : nodes[target - 1];
  if (node?.isUp !== true) {
    if (timeline.nowMs + durationMs < END_MS + QUIET_MS / 4) timeline.after(50, kind, 0, () => inject(world, fault));
    return;
  }
  world.counters.add(`fault.${kind}`);
  world.trace?.(`${kind} of controller ${node.id}, for ${durationMs} ms`);
  const others = nodes.filter((other) => other !== node);
  const later = (end: () => void): unknown => timeline.after(durationMs, 'heal', node.id, end);
  const cutOff = (minority: readonly SimNode[]): void => {
    const rest = nodes.filter((each) => !minority.includes(each));
    const wires = minority.flatMap(({ id }) =>
      rest.flatMap(
        (other) =>
          [
            [id, other.id],
            [other.id, id],
          ] as const,
      ),
    );
    for (const [from, to] of wires) links.cut(from, to);
    for (const [from, to] of wires) later(() => links.heal(from, to));
  };
  const startLater = (stopped: readonly SimNode[]): void => {
    for (const each of stopped) later(() => each.start());
  };
  switch (kind) {
    case 'crash':
    case 'longCrash':
    case 'powerLoss':
      node.kill(kind === 'powerLoss' ? 'lost' : null, kind === 'powerLoss');
      startLater([node]);
      break;
    case 'stop':
      node.shutdown();
      startLater([node]);
      break;
    case 'allCrash':
      for (const each of nodes) each.kill(null, false);
      node.start();
      startLater(others);
      break;
    case 'pause':
      node.process?.pauseFor(durationMs);
      break;
    case 'isolation':
      cutOff([node]);
      break;
    case 'deposedLeader': {
      const follower = others[0] as SimNode;
      cutOff([node, follower]);
      follower.kill(null, false);
      timeline.after(1.25 * FETCH_TIMEOUT_MS, 'start', follower.id, () => follower.start());
      break;
    }
    case 'slowDisk':
      // It restarts, and then needs long to catch up.
      node.kill(null, false);
      startLater([node]);
      node.disk.slow(100);
      timeline.after(durationMs + 300, 'heal', node.id, () => node.disk.slow(1));
      break;
    default:
      assertNever(kind);
  }
}

function expectService(world: AccessWorld, clients: Clients): void {
  const waiting = new Map<string, () => boolean>();
  const { endOffset, latest } = world.history;
  for (const node of world.nodes) {
    for (const user of [...ORDINARY_USERS, ...MEMBERS]) {
      const who = `${userText(user)} at controller ${node.id}`;
      let hasVerdict = false;
      clients.send(user, node, { kind: 'ListTopics', consistency: 'local' }, (result) => {
        hasVerdict = !isRetry(result);
      });
      waiting.set(`${who} has got no verdict`, () => hasVerdict);
      if (!has(latest, user, TO_FOLLOW)) continue;
      const stream = clients.follow(user, node, null, SERVED_MS);
      waiting.set(`${who} has not got the log up to offset ${endOffset}`, () => (stream?.endOffset ?? 0) >= endOffset);
    }
  }
  const untilMs = world.timeline.nowMs + SERVED_MS;
  const unserved = (): string | undefined => [...waiting].find(([, isServed]) => !isServed())?.[0];
  while (world.violation === null && world.timeline.nowMs < untilMs && unserved() !== undefined)
    play(world, world.timeline.nowMs + 20);
  const problem = unserved();
  if (problem !== undefined) world.violation ??= broken('A8', problem);
}
