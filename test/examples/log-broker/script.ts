/**
 * Golden scripts of the log broker's replication: each command is followed by its results.
 * Commands (words in brackets may be left out; all times are milliseconds of virtual time):
 *   cluster <1,2,3/2,3,1> [min=n] [lag=ms]       brokers start, and a topic with these replicas is made
 *   produce <text>… [acks=all|1|0] [partition=n] [to=broker] [timeout=ms]    to the leader, together
 *   consume [from=n] [partition=n] [at=broker]   at the leader
 *   pull <broker>…                               one pull round, from the request to the bytes on the disk
 *   pulling <broker>… | idle <broker>…           starts or stops pulling ten times a second
 *   slow <broker> <ms>                           the one-way delay of its pulls
 *   disk <broker> slow|quick | flush <broker>    a slow disk flushes only on `flush`
 *   kill | start | pause | resume <broker>       kill: kill -9
 *   cut <broker> | join <broker>                 its connection to the controller
 *   deafen <broker> | hear <broker>              stops or resumes messages from the controller to it
 *   lose <broker>                                loses its next ISR response, and the connection
 *   elect <partition>                            an operator has a leader elected uncleanly
 *   time <ms> [produce=ms]                       advances time, producing numbered messages. Routine
 *                                                pulls and acknowledgements are not shown
 *   show [partition]
 */

import type { Acks } from '../../../examples/log-broker/src/core/leader.ts';
import { Words } from '../../fixtures/script-words.ts';
import { Cluster, MACHINE_EVENTS, type MachineEvent } from './cluster.ts';
import { showPartition, textsOf } from './show-partition.ts';

const ACKS: Readonly<Record<string, Acks>> = { all: -1, '1': 1, '0': 0 };
const TIMEOUT_MS = 5000;
/** The acknowledgement of a message of `time … produce=…`. */
const NUMBERED = /^m\d+: acknowledged/;

export class Script {
  #cluster: Cluster | null = null;
  #reported: string[] = [];
  /** When the current command began. */
  #startedMs = 0;
  #numbered = 0;

  run(line: string): string[] {
    const [name = '', ...rest] = line.split(' ').filter((word) => word !== '');
    const words = new Words(rest);
    this.#reported = [];
    if (name === 'cluster') {
      this.#begin(words);
      return this.#reported;
    }
    const shown = this.#execute(name, words);
    return [...this.#reported, ...shown];
  }

  get #world(): Cluster {
    if (this.#cluster === null) throw new Error('a script must begin with `cluster`');
    return this.#cluster;
  }

  #begin(words: Words): void {
    const assignments = (words.plain[0] ?? '').split('/').map((list) => list.split(',').map(Number));
    const replica = { replicaLagMs: words.number('lag', 10_000) };
    const options = { assignments, replica, minInsyncReplicas: words.number('min', 1) };
    this.#cluster = new Cluster(options, (who, text, isRoutine = false) => {
      if (this.#cluster === null) return;
      const at = this.#cluster.nowMs;
      const isNow = at === this.#startedMs;
      // Omit routine events while time passes.
      if (!isNow && (isRoutine || NUMBERED.test(text))) return;
      this.#reported.push(`${isNow ? '' : `${at} ms: `}${who}${Number.isNaN(Number(who)) ? ': ' : ' '}${text}`);
    });
  }

  #execute(name: string, words: Words): string[] {
    const world = this.#world;
    this.#startedMs = world.nowMs;
    const [first = '', second = ''] = words.plain;
    const brokerId = Number(first);
    switch (name) {
      case 'produce':
        this.#produce(words);
        return [];
      case 'consume':
        return [this.#consume(words)];
      case 'pull':
        for (const id of words.plain.map(Number)) world.pull(id);
        return [];
      case 'pulling':
      case 'idle':
        for (const id of words.plain.map(Number)) world.machine(id).isPulling = name === 'pulling';
        return [];
      case 'slow':
        world.network.delayMs.set(brokerId, Number(second));
        return [];
      case 'disk':
        world.machine(brokerId).isDiskSlow = second === 'slow';
        world.settle();
        return [];
      case 'elect':
        world.controlPlane.electUncleanly(Number(first));
        world.settle();
        return [];
      case 'time':
        this.#time(Number(first), words.number('produce', 0));
        return [];
      case 'show':
        return showPartition(world, Number(first));
      default:
        if (!(name in MACHINE_EVENTS)) throw new Error(`no such command: ${name}`);
        if (name !== 'start' && world.machine(brokerId).process === null) throw new Error('the broker does not run');
        MACHINE_EVENTS[name as MachineEvent](world.machine(brokerId), world);
        world.settle();
        return [];
    }
  }

  #produce(words: Words, texts: readonly string[] = words.plain): void {
    const partition = words.number('partition', 0);
    const { leader } = this.#world.controlPlane.partition(partition);
    const to = words.number('to', leader);
    if (to < 0 || this.#world.machine(to).process === null) {
      this.#reported.push(`producer: ${texts.join(' ')}: nobody can be reached`);
      return;
    }
    const acks = ACKS[words.text('acks') ?? 'all'] ?? -1;
    this.#world.produce({ partition, texts, acks }, to, words.number('timeout', TIMEOUT_MS));
  }

  #consume(words: Words): string {
    const partition = words.number('partition', 0);
    const at = words.number('at', this.#world.controlPlane.partition(partition).leader);
    const seen = at < 0 ? 'UNREACHABLE' : this.#world.consume(at, partition, words.number('from', 0));
    return `consumer: ${typeof seen === 'string' ? seen : textsOf(seen)}`;
  }

  #time(ms: number, everyMs: number): void {
    if (everyMs === 0) this.#world.passTime(ms);
    for (let passed = 0; everyMs > 0 && passed < ms; passed += everyMs) {
      this.#produce(new Words([]), [`m${++this.#numbered}`]);
      this.#world.passTime(everyMs);
    }
  }
}
