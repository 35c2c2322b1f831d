/**
 * A model of Kafka's controllers that keeps their files. A majority elects the node with the newest log, and each node
 * takes snapshots at its own times. Quorate's controller makes the decisions in place of Kafka's.
 */
import { assert, must } from '../../../src/base/assert.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { Random } from '../../../src/base/random.ts';
import { replaceFileOps } from '../../../src/engine/storage/atomic-file.ts';
import type { Disk } from '../../../src/engine/storage/disk.ts';
import { LOG_DIRECTORY, QUORUM_STATE, segmentPath } from '../../../src/engine/storage/layout.ts';
import { allSingles } from '../../../src/metadata/expand-record.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { writeForKafka, writeKafkaQuorumState } from '../../../src/migration/kafka-files/kafka-controller.ts';
import { readKafkaMetadata } from '../../../src/migration/kafka-files/kafka-metadata.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { type Entry, kafkaVoter, segmentBytes } from '../../migration/kafka-files/kafka-log-files.ts';
import type { Violation } from '../oracles/oracle.ts';
import type { Broker } from '../restore/broker.ts';
import type { Controllers } from '../restore/controllers.ts';
import { SingleController } from '../restore/single-controller.ts';
import { chance } from '../world/random-streams.ts';
import { copyFiles, NODE_IDS, type Node, pickMajority } from './nodes.ts';

/** Probability that a node takes a snapshot after a commit. */
const SNAPSHOT = 0.08;

interface Term {
  readonly epoch: number;
  /** The nodes that have all committed records, with the leader first. */
  readonly members: readonly Disk[];
  readonly controller: SingleController;
  /** The end of the leader's log on its disk. */
  writtenEnd: number;
}

export class KafkaControllers implements Controllers {
  readonly #nodes: readonly Node[];
  readonly #random: Random;
  #term: Term;

  constructor(nodes: readonly Node[], random: Random) {
    this.#nodes = nodes;
    this.#random = random;
    this.#term = this.#elect(pickMajority(nodes, random));
  }

  get state(): MetadataState {
    return this.#term.controller.state;
  }

  get endOffset(): number {
    return this.#term.controller.endOffset;
  }

  get violation(): Violation | null {
    return this.#term.controller.violation;
  }

  run(command: Command): void {
    this.#term.controller.run(command);
  }

  passTime(ms: number): void {
    this.#term.controller.passTime(ms);
  }

  serve(brokers: readonly Broker[], mayReport: (broker: Broker) => boolean): void {
    this.#term.controller.serve(brokers, mayReport);
    this.#commit();
  }

  /** `nodes`: those that run from now on. */
  failOver(nodes: readonly Node[] = pickMajority(this.#nodes, this.#random)): void {
    this.#commit();
    this.#term = this.#elect(nodes);
  }

  /** Stops all controllers. What was decided since the last commit is only in the leader's log. */
  stop(): void {
    this.#write(this.#term.members.slice(0, 1));
  }

  #elect(nodes: readonly Node[]): Term {
    const voters = nodes
      .map(({ id, kafka }) => ({ id, kafka, found: readKafkaMetadata(kafka) }))
      .sort((a, b) => b.found.end.epoch - a.found.end.epoch || b.found.end.offset - a.found.end.offset);
    const { id: leaderId, kafka: leader, found } = must(voters[0], 'a majority is not empty');
    assert(!found.inTransaction, 'controllers are stopped between transactions');
    const members = voters.map(({ kafka }) => kafka);
    const newEpoch = epoch(1 + Math.max(...members.map(epochOf)));
    writeKafkaQuorumState(leader, newEpoch, NODE_IDS.map(kafkaVoter));
    const record = { kind: 'LeaderChange', leaderId, voters: [], grantingVoters: [] } as const;
    append(leader, found.end.offset, [{ epoch: newEpoch, record }]);
    for (const follower of members.slice(1)) copyFiles(leader, follower, LOG_DIRECTORY);
    const writtenEnd = found.end.offset + 1;
    return { epoch: newEpoch, members, controller: new SingleController(found.state, writtenEnd), writtenEnd };
  }

  #commit(): void {
    const term = this.#term;
    if (term.writtenEnd === this.endOffset) return;
    this.#write(term.members);
    const id = { offset: offset(this.endOffset), epoch: epoch(term.epoch) };
    for (const disk of term.members)
      if (chance(this.#random, SNAPSHOT))
        writeForKafka(disk, { id, state: this.state, lastContainedLogTimestampMs: 999 + id.offset, voters: null });
  }

  #write(disks: readonly Disk[]): void {
    const term = this.#term;
    const entries = [...allSingles(term.controller.takeRecords())].map((record) => ({ epoch: term.epoch, record }));
    for (const disk of disks) append(disk, term.writtenEnd, entries);
    term.writtenEnd += entries.length;
  }
}

function append(disk: Disk, start: number, entries: readonly Entry[]): void {
  if (entries.length > 0) disk.runSync(replaceFileOps(segmentPath(offset(start)), segmentBytes(entries, start)));
}

function epochOf(disk: Disk): number {
  const text = new TextDecoder().decode(disk.readSync(QUORUM_STATE, 0, disk.size(QUORUM_STATE) ?? 0));
  return (JSON.parse(text) as { readonly leaderEpoch: number }).leaderEpoch;
}
