/**
 * One seed: partitions collect a past of deleted records, uncommitted tails, moves and unclean elections. Again and
 * again all brokers stop, and only some return: with a shorter log, or a new, stale or cloned disk. Each election is
 * compared with that of Kafka's controller. Even seeds have eligible leader replicas.
 */
import { must } from '../../../src/base/assert.ts';
import type { PartitionRecord } from '../../../src/metadata/records.ts';
import { Violation } from '../oracles/oracle.ts';
import { between, chance, pick } from '../world/random-streams.ts';
import type { Broker, Disk } from './broker.ts';
import { partitionsOf } from './controllers.ts';
import { History, STEP_MS } from './history.ts';
import { SESSION_MS, SingleController } from './single-controller.ts';

const INVARIANT = "no election loses a message or brings a deleted one back, unless Kafka's choice would too";
const OUTAGES = 5;
/** The operator elects uncleanly after one of these times: in the wait for the longest log, or after it. */
const OPERATOR_WAITS_MS = [4_000, 4_000, 17_000];

export interface PastsResult {
  readonly violation: Violation | null;
  /** Elections whose leader had acknowledged messages that Kafka's choice lacked. */
  rescues: number;
  /** Elections in which Kafka's choice stood against a longer log. */
  longerLogsPassedOver: number;
  /** Elections in which a replica had deleted all its messages. */
  emptiedLogs: number;
  uncleanElections: number;
}

export function runPasts(seed: number): PastsResult {
  const history = new History(seed, new SingleController());
  const { cluster, random } = history;
  const result: PastsResult = {
    violation: null,
    rescues: 0,
    longerLogsPassedOver: 0,
    emptiedLogs: 0,
    uncleanElections: 0,
  };
  history.deletions = ['records', 'retention'];
  if (seed % 2 === 0) history.enableElr();
  const oldDisks: Disk[] = [];
  try {
    for (let outage = 0; outage < OUTAGES; outage++) {
      history.steps(between(random, 0, 30));
      oldDisks.push(...cluster.brokers.map((broker) => broker.copyDisk()));
      if (chance(random, 0.5)) history.leaveTail();
      history.steps(between(random, 0, 15));
      if (history.violation !== null) throw new Violation('P7', INVARIANT, history.violation.details);
      stopAll(history, oldDisks);
      startSome(history, result);
    }
    return result;
  } catch (thrown) {
    if (!(thrown instanceof Violation)) throw thrown;
    return { ...result, violation: thrown };
  }
}

function stopAll(history: History, oldDisks: readonly Disk[]): void {
  const { cluster, random } = history;
  for (const broker of cluster.brokers) broker.stop();
  history.wait(SESSION_MS / STEP_MS + 1);
  for (const broker of cluster.brokers) {
    if (chance(random, 0.1)) broker.replaceDisk(pick(random, [new Map(), pick(random, oldDisks)]));
    for (const partition of broker.hostedPartitions()) {
      if (chance(random, 0.1)) broker.moveStart(partition, between(random, 0, broker.startOf(partition)));
      if (chance(random, 0.3)) broker.loseTail(partition, between(random, 0, broker.log(partition).length));
    }
  }
}

function startSome({ cluster, random }: History, result: PastsResult): void {
  const { controllers } = cluster;
  const returned = cluster.brokers.filter(() => chance(random, 0.75));
  const reporting = returned.filter(() => chance(random, 0.9));
  const stopped = partitionsOf(controllers);
  // A replica that an election removes drops its log.
  const disks = new Map(cluster.brokers.map((broker) => [broker.id, broker.copyDisk()]));
  for (const broker of returned) {
    cluster.connect(broker);
    broker.beginEpochs(stopped);
  }
  const offline = partitionsOf(controllers);
  for (let leftMs = pick(random, OPERATOR_WAITS_MS); leftMs > 0; leftMs -= STEP_MS)
    cluster.advance(STEP_MS, (broker) => reporting.includes(broker));
  if (partitionsOf(controllers).some(({ leader }) => leader < 0)) result.uncleanElections++;
  controllers.run({ kind: 'ElectLeaders', electionType: 'UNCLEAN', partitions: null });
  if (controllers.violation !== null) throw controllers.violation;

  for (const { partition, leader } of partitionsOf(controllers)) {
    const before = must(offline[partition], 'the partition exists');
    const acknowledged = must(cluster.acknowledged[partition], 'the partition exists');
    const logOf = (id: number): ShownLog => shownLog(disks.get(id), partition);
    const choice = kafkaChoice(before, returned);
    const [own, onKafka] = [logOf(leader), logOf(choice)];
    const reported = reporting.flatMap(({ id }) => (before.replicas.includes(id) ? logOf(id) : []));
    const lost = onKafka.messages.filter((one) => !own.messages.includes(one) && !cluster.deleted.has(one));
    const added = own.messages.filter((one) => !onKafka.messages.includes(one));
    const back = added.filter((one) => reported.some(({ deleted }) => deleted.includes(one)));
    const what = `broker ${leader} leads partition ${partition} in place of ${choice}: [${lost}] lost, [${back}] back`;
    if (lost.length + back.length > 0) throw new Violation('P7', INVARIANT, what);

    if (added.some((one) => acknowledged.has(one))) result.rescues++;
    if (leader === choice && reported.some(({ end }) => end > own.end)) result.longerLogsPassedOver++;
    if (reported.some(({ end, messages }) => end > 0 && messages.length === 0)) result.emptiedLogs++;
    for (const message of acknowledged) if (!own.messages.includes(message)) acknowledged.delete(message);
  }
}

interface ShownLog {
  readonly messages: readonly number[];
  readonly deleted: readonly number[];
  readonly end: number;
}

function shownLog(disk: Disk | undefined, partition: number): ShownLog {
  const { entries = [], start = 0 } = disk?.get(partition) ?? {};
  const all = entries.map(({ message }) => message);
  return { messages: all.slice(start), deleted: all.slice(0, start), end: all.length };
}

/** The last leader if no other replica is known to be complete, or else the first replica that runs; −1: none. */
function kafkaChoice({ replicas, isr, elr, lastKnownElr }: PartitionRecord, returned: readonly Broker[]): number {
  const last = [...isr, ...elr, ...lastKnownElr].slice(0, 1);
  return [...last, ...replicas].find((brokerId) => returned.some(({ id }) => id === brokerId)) ?? -1;
}
