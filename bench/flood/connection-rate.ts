/**
 * How long real brokers need to find the new active controller, while a client uses up
 * `max.connection.creation.rate` at all controllers. Each node has its own address, so this needs root.
 */
import { spawn } from 'node:child_process';
import { extname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { must } from '../../src/base/assert.ts';
import { until } from '../../test/e2e/until.ts';
import { CONTROLLER_IDS, NODE_IDS } from '../../test/machines/addresses.ts';
import type { Failure } from '../../test/machines/failure.ts';
import { KafkaNodes } from '../../test/machines/kafka-nodes.ts';
import { spread } from '../table.ts';

type Note = (what: string, value: string, goal?: string) => void;

const RATE = 'listener.name.controller.max.connection.creation.rate=40';
const KILLS = 3;
/** By then, a restarted controller has caught up, and the client has used up the burst that a rate allows. */
const SETTLE_MS = 35_000;
const TIMEOUT_MS = 180_000;

export async function connectionRate(note: Note): Promise<void> {
  for (const controllers of ['quorate', 'kafka'] as const) {
    const nodes = await KafkaNodes.start({ controllers, layout: 'separate', settings: [RATE] });
    try {
      const what = `at the rate limit, ${controllers}: kill -9 of the active controller → all brokers reach the new one`;
      note(what, spread(await timeFailOvers(nodes)));
    } finally {
      nodes.destroy();
    }
  }
}

async function timeFailOvers({ machines }: KafkaNodes): Promise<readonly number[]> {
  const program = join(import.meta.dirname, `reconnecting-client${extname(import.meta.filename)}`);
  const [command = '', ...args] = [...machines.wrapper('clients'), process.execPath, program];
  const client = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const reports = new Map<number, { readonly leader: number; readonly atMs: number }>();
  createInterface(client.stdout).on('line', (line) => {
    const [broker = 0, leader = 0] = line.split(' ').map(Number);
    reports.set(broker, { leader, atMs: performance.now() });
  });
  const durations: number[] = [];
  while (durations.length < KILLS) {
    await sleep(SETTLE_MS);
    const node = must(
      CONTROLLER_IDS.find((id) => NODE_IDS.every((broker) => reports.get(broker)?.leader === id)),
      'the brokers must know the active controller',
    );
    const failure: Failure = { kind: 'killed-node', node };
    machines.inject(failure);
    const killedMs = performance.now();
    await until(() => reports.values().every(({ leader }) => leader !== node), 'the new controller', TIMEOUT_MS);
    durations.push(Math.max(...reports.values().map(({ atMs }) => atMs)) - killedMs);
    await machines.mend(failure);
  }
  client.kill();
  return durations;
}
