/** Lets a history happen to one cluster. */
import assert from 'node:assert/strict';
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pause } from '../../e2e/until.ts';
import { startBroker, tryAcceptLosses } from './broker-start.ts';
import { Cluster, eventually, REST_TIMEOUT_MS } from './cluster.ts';
import { nodesForReplacement } from './draw.ts';
import { canServe, type Disk, type Engine, type Event, type History, nodesOf, type Step, stepText } from './history.ts';
import { CLUSTER_ID, copyFolder, FOREIGN_BROKER, Nodes, SESSION_MS } from './nodes.ts';
import type { Prepared } from './prepare.ts';
import { Traffic } from './traffic.ts';
import type { Outcome } from './verdict.ts';

const OTHER_CLUSTER_ID = 'BBBBBBBBQBCBBBBBBBBBBQ';
/** How long the faults last that have no end of their own. */
const DURATION_MS = { shortPause: 1_000, longPause: SESSION_MS + 1_500, signal: 1_500, volume: 6_000, visit: 6_000 };
/** How long clients try at the end, when the cluster has come to rest or has failed to. */
const LAST_TRY_MS = 20_000;

/** Leaves the logs and disks of the nodes in `dir`, and a file `steps.log` with the leaders after each step. */
export async function runHistory(history: History, engine: Engine, prepared: Prepared, dir: string): Promise<Outcome> {
  const nodes = await Nodes.create(dir, history.layout, engine, prepared.programs);
  return new Run(history, nodes, prepared.foreignDisk, join(dir, 'steps.log')).execute();
}

class Run {
  readonly #history: History;
  readonly #nodes: Nodes;
  readonly #foreignDisk: string;
  readonly #logFile: string;
  readonly #cluster: Cluster;
  readonly #traffic: Traffic;
  readonly #notes: string[] = [];
  readonly #raced = new Set<string>();
  readonly #lastDay: number;

  constructor(history: History, nodes: Nodes, foreignDisk: string, logFile: string) {
    this.#history = history;
    this.#nodes = nodes;
    this.#foreignDisk = foreignDisk;
    this.#logFile = logFile;
    this.#lastDay = (history.steps.at(-1)?.day ?? 0) + 1;
    this.#cluster = new Cluster(nodes, (text) => this.#note(text));
    this.#traffic = new Traffic(this.#cluster, history.topics, this.#lastDay);
  }

  async execute(): Promise<Outcome> {
    const beginMs = performance.now();
    try {
      await this.#begin();
      for (const step of this.#history.steps) {
        this.#traffic.day = step.day;
        this.#log(stepText(step));
        await this.#happen(step);
        await this.#cluster.settle();
        this.#logPartitions();
        await this.#traffic.write(step.writes);
        await this.#administer({ kind: 'delete-records', topics: step.purges, part: 'all' });
      }
      const end = await this.#end();
      const seconds = Math.round((performance.now() - beginMs) / 1000);
      return {
        ...end,
        raced: [...this.#raced],
        staleStarts: [...this.#cluster.staleStarts],
        notes: this.#notes,
        seconds,
      };
    } finally {
      this.#cluster.client.close();
      await this.#nodes.killAll();
    }
  }

  async #begin(): Promise<void> {
    const { names } = this.#traffic;
    this.#log('all nodes start');
    this.#start(nodesOf(this.#history.layout));
    await this.#cluster.settle();
    const port = this.#cluster.adminPort;
    assert(port !== null, `the new cluster does not start: see ${this.#logFile}`);
    assert.equal((await this.#traffic.create(port, names)).length, names.length, 'the new cluster creates all topics');
    const isWritten = async (): Promise<boolean> => (await this.#traffic.write(names)).length === names.length;
    assert(await eventually(isWritten, REST_TIMEOUT_MS), 'the new cluster takes writes');
    await this.#backUp();
  }

  async #end(): Promise<Pick<Outcome, 'topics' | 'takesNewTopic'>> {
    this.#traffic.day = this.#lastDay;
    this.#log('the end: all nodes start');
    this.#start(nodesOf(this.#history.layout));
    await this.#cluster.settle(undefined, REST_TIMEOUT_MS);
    this.#logPartitions();
    let attempt = 0;
    const takesNewTopic = await eventually(() => this.#tryNewTopic(`last-${++attempt}`), LAST_TRY_MS);
    const topics = await this.#traffic.outcomes(LAST_TRY_MS);
    return { takesNewTopic, topics: { ...topics, ...(await this.#lookIntoLeaderless(topics)) } };
  }

  /** Nobody can read a topic without a leader. The election that an operator must force shows what is back in it. */
  async #lookIntoLeaderless(topics: Outcome['topics']): Promise<Outcome['topics']> {
    const names = this.#traffic.names.filter((name) => this.#cluster.partitions.get(name)?.leader === -1);
    if (names.length === 0) return {};
    this.#note(`an operator must force a leader for ${names.join(' ')}`);
    await this.#administer({ kind: 'elect-unclean', topics: names });
    const forced = await this.#traffic.outcomes(LAST_TRY_MS, names);
    const withBack = Object.entries(topics).map(([name, own]) => [name, { ...own, back: (forced[name] ?? own).back }]);
    return Object.fromEntries(withBack);
  }

  async #tryNewTopic(name: string): Promise<boolean> {
    const { adminPort, client, serving } = this.#cluster;
    const topic = { name, replicas: serving, minIsr: 1, allowsUnclean: false, isCompacted: false };
    return adminPort !== null && (await client.createTopics(adminPort, [topic])).length === 1;
  }

  async #happen({ event, writes }: Step): Promise<void> {
    switch (event.kind) {
      case 'kill':
        return this.#kill(event.nodes, event.tails);
      case 'stop':
        return this.#cluster.stop(event.nodes);
      case 'start':
        return this.#start(event.nodes);
      case 'pause':
        return this.#pause(event.nodes, event.isLong, writes);
      case 'signal':
        return this.#signal(event.node, event.signal);
      case 'back-up':
        return this.#backUp();
      case 'replace-disk':
        return this.#replaceDisk(event.node, event.disk);
      case 'lose-volume':
        return this.#loseVolume(event.node);
      case 'foreign-broker':
        return this.#visitOfForeignBroker(event.hasOurId);
      case 'foreign-tool':
        return this.#visitOfForeignTool(event.replicaId, event.offset, event.epoch);
      default:
        return this.#administer(event);
    }
  }

  /** An operator sends these requests only to a cluster that can serve them. */
  async #administer(event: Extract<Event, { readonly topics: readonly string[] }>): Promise<void> {
    const { adminPort: port, client, partitions, serving } = this.#cluster;
    const { topics } = event;
    if (port === null || topics.length === 0) return;
    switch (event.kind) {
      case 'delete-records':
        return this.#traffic.deleteRecords(topics, event.part);
      case 'expire':
        return this.#traffic.expire(port, topics);
      case 'compact':
        return this.#traffic.compact(topics);
      case 'create-again':
        return this.#traffic.createAgain(port, topics);
      case 'elect-unclean': {
        const electable = topics.filter((topic) => partitions.get(topic)?.replicas.some((id) => serving.includes(id)));
        await client.elect(port, 'unclean', topics);
        return this.#cluster.settle((view) => electable.every((topic) => view.partitions.get(topic)?.leader !== -1));
      }
      case 'reassign': {
        const moving = await client.reassign(port, topics, event.replicas);
        return this.#cluster.settle((view) =>
          moving.every((topic) => event.replicas.every((id, at) => view.partitions.get(topic)?.replicas[at] === id)),
        );
      }
    }
  }

  #start(ids: readonly number[]): void {
    this.#cluster.start(ids);
    const { partitions, running, serving } = this.#cluster;
    for (const { name } of this.#history.topics.filter(({ allowsUnclean }) => allowsUnclean)) {
      const replicas = (partitions.get(name)?.replicas ?? []).filter((id) => running.includes(id));
      if (replicas.length > 1 && !replicas.some((id) => serving.includes(id))) this.#raced.add(name);
    }
  }

  async #kill(ids: readonly number[], tails: readonly string[]): Promise<void> {
    const { partitions, serving } = this.#cluster;
    const led = tails.filter((topic) => ids.some((id) => id === partitions.get(topic)?.leader));
    const hasTail = led.length > 0;
    await this.#nodes.whilePaused(hasTail ? serving.filter((id) => !ids.includes(id)) : [], async () => {
      if (hasTail) await this.#traffic.writeTails(led);
      await this.#cluster.kill(ids);
    });
  }

  #pause(ids: readonly number[], isLong: boolean, writes: readonly string[]): Promise<void> {
    const cluster = this.#cluster;
    const outlastSessions = async (): Promise<void> => {
      await Promise.all([pause(DURATION_MS.longPause), cluster.settle()]);
      await this.#traffic.write(writes, 'paused');
    };
    return this.#nodes.whilePaused(ids, () =>
      isLong ? cluster.without(ids, outlastSessions) : pause(DURATION_MS.shortPause),
    );
  }

  /** Some signals end a node and others do not, so the run can only watch it for a while. */
  async #signal(id: number, signal: NodeJS.Signals): Promise<void> {
    this.#nodes.signal(id, signal);
    await eventually(() => !this.#nodes.isRunning(id), DURATION_MS.signal);
  }

  async #replaceDisk(id: number, disk: Disk): Promise<void> {
    const { layout } = this.#history;
    this.#start(nodesForReplacement(layout, id).filter((other) => other !== id));
    await this.#cluster.settle();
    await this.#cluster.kill([id]);
    await this.#cluster.settle();
    const peers = layout.brokers.includes(id) ? layout.brokers : layout.controllers;
    if (disk === 'new') await this.#nodes.format(id, 'later');
    else if (disk === 'emptied') this.#nodes.empty(id);
    else if (disk === 'stale') await copyFolder(this.#backupOf(id), this.#nodes.disk(id));
    else await this.#nodes.clone(peers[(peers.indexOf(id) + 1) % peers.length] ?? id, id);
    await this.#startWithOtherDisk(id);
    if (this.#cluster.running.includes(id) || !(await this.#nodes.tryFormatController(id))) return;
    this.#note(`controller ${id} is formatted again`);
    await this.#startWithOtherDisk(id);
  }

  /** Quorate refuses to start a broker without its only replicas, until the operator accepts their loss. */
  async #startWithOtherDisk(id: number): Promise<void> {
    const { layout } = this.#history;
    if (
      this.#nodes.engine === 'quorate' &&
      layout.brokers.includes(id) &&
      canServe(layout, [...this.#cluster.running, id])
    ) {
      const start = await startBroker(this.#nodes, id);
      if (start.kind === 'refused' && tryAcceptLosses(this.#nodes, id, start.why))
        this.#note(`the loss of the disk of node ${id} is accepted`);
    }
    this.#start([id]);
    await this.#cluster.settle();
  }

  /** The metadata changes while the volume is away. The node is started again when it is back. */
  async #loseVolume(id: number): Promise<void> {
    if (!this.#cluster.running.includes(id)) return;
    await this.#nodes.withoutVolume(id, async () => {
      await eventually(() => !this.#nodes.isRunning(id), DURATION_MS.volume);
      await this.#cluster.without([id], async () => {
        await this.#tryNewTopic(`new-${this.#traffic.day}`);
      });
      await this.#cluster.kill([id]);
    });
    await this.#cluster.settle();
    this.#start([id]);
  }

  async #visitOfForeignBroker(hasOurId: boolean): Promise<void> {
    const nodes = this.#nodes;
    const starts = (): number =>
      readFileSync(nodes.logFile(FOREIGN_BROKER), 'utf8').split('raft-io-thread]: Starting').length;
    const hasEnded = (): boolean => !nodes.isRunning(FOREIGN_BROKER);
    await copyFolder(this.#foreignDisk, nodes.disk(FOREIGN_BROKER));
    nodes.label(FOREIGN_BROKER, hasOurId ? CLUSTER_ID : OTHER_CLUSTER_ID);
    nodes.start(FOREIGN_BROKER);
    const before = starts();
    const hasStarted = await eventually(() => hasEnded() || starts() > before, REST_TIMEOUT_MS);
    assert(hasStarted, `the other cluster's broker does not start: see ${nodes.logFile(FOREIGN_BROKER)}`);
    await eventually(hasEnded, DURATION_MS.visit);
    await nodes.kill(FOREIGN_BROKER);
  }

  /** A tool that follows the metadata log comes with the position that it had in the other cluster. */
  async #visitOfForeignTool(replicaId: number, offset: number, epoch: number): Promise<void> {
    const { client, running } = this.#cluster;
    const controllers = this.#history.layout.controllers.filter((id) => running.includes(id));
    for (let round = 0; round < 3; round++) {
      for (const id of controllers)
        await client.followMetadata(this.#nodes.controllerPort(id), replicaId, offset, epoch);
      await this.#cluster.settle();
    }
  }

  async #backUp(): Promise<void> {
    for (const id of nodesOf(this.#history.layout)) await this.#nodes.copyDisk(id, this.#backupOf(id));
  }

  #backupOf(id: number): string {
    return `${this.#nodes.disk(id)}-backup`;
  }

  #note(text: string): void {
    const note = `day ${this.#traffic.day}: ${text}`;
    if (!this.#notes.includes(note)) this.#notes.push(note);
    this.#log(`  ${text}`);
  }

  #logPartitions(): void {
    const states = [...this.#cluster.partitions].map(([name, { leader, isr }]) => `${name}:${leader}[${isr}]`);
    this.#log(`  ${states.join(' ')}`);
  }

  #log(text: string): void {
    appendFileSync(this.#logFile, `${new Date().toISOString()} ${text}\n`);
  }
}
