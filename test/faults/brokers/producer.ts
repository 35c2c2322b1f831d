/** Clients that write: messages and topics. */
import { type LogClient, LogError } from '#log-broker/log-client.js';
import { QuorateError } from '../../../src/base/error.ts';
import type { SeededRandom } from '../../../src/base/random.ts';
import type { AdminClient } from '../../../src/client/admin-client.ts';
import type { NewTopic } from '../../../src/schema/commands/commands.ts';
import { pause } from '../../e2e/until.ts';
import { type ProduceOutcome, partitionName } from './history.ts';
import { checksumOf, contentOf } from './message-content.ts';
import type { Recorder } from './recorder.ts';

const MAX_BATCH = 20;
/** How long a leader may wait for its ISR. */
const ACK_TIMEOUT_MS = 1_500;
const PACE_MS = 40;
const AFTER_ERROR_MS = 100;

export interface ProducerOptions {
  readonly name: string;
  readonly client: LogClient;
  readonly topic: string;
  readonly partition: number;
  readonly acks: 'all' | 'leader';
  readonly random: SeededRandom;
}

/** Sends one batch after the other to one partition, without retries, and records the outcomes. */
export async function keepSending(options: ProducerOptions, recorder: Recorder, stop: AbortSignal): Promise<void> {
  const { random } = options;
  while (!stop.aborted) {
    // Most batches are small, some are large.
    const size = 1 + random.nextInt(1 + random.nextInt(MAX_BATCH));
    const outcome = await send(options, recorder, size);
    await pause(outcome.kind === 'acked' ? random.nextInt(PACE_MS) : AFTER_ERROR_MS);
  }
}

/** Sends this many new messages, in one attempt. */
async function send(options: ProducerOptions, recorder: Recorder, size: number): Promise<ProduceOutcome> {
  const { name, client, topic, partition, acks } = options;
  const firstId = recorder.takeIds(size);
  const messages = Array.from({ length: size }, (_, i) => contentOf(firstId + i));
  const contents = messages.map(checksumOf);
  const calledMs = recorder.nowMs();
  const level = { acks: acks === 'all' ? -1 : 1, timeoutMs: ACK_TIMEOUT_MS } as const;
  const outcome = await outcomeOf(client.produceOnce(topic, partition, messages, level));
  recorder.attempts.push({
    producer: name,
    partition: partitionName(topic, partition),
    acks,
    firstId,
    contents,
    calledMs,
    endedMs: recorder.nowMs(),
    outcome,
  });
  return outcome;
}

async function outcomeOf(
  response: Promise<{ readonly baseOffset: number | null; readonly leaderEpoch: number }>,
): Promise<ProduceOutcome> {
  try {
    const { baseOffset, leaderEpoch } = await response;
    if (baseOffset === null) throw new Error('an acknowledgement without an offset');
    return { kind: 'acked', baseOffset, leaderEpoch };
  } catch (thrown) {
    if (!(thrown instanceof LogError)) throw thrown;
    return { kind: thrown.maybeAppended ? 'unknown' : 'refused', code: thrown.code };
  }
}

const CREATE_TIMEOUT_MS = 10_000;
/** The mean time between two topics. */
const TOPIC_PACE_MS = 1_500;

/** Creates topics one after the other, without retries, and sends a message to each new one. */
export async function keepCreating(
  admin: AdminClient,
  visitor: Pick<ProducerOptions, 'client' | 'random'>,
  brokers: number,
  recorder: Recorder,
  stop: AbortSignal,
): Promise<void> {
  const { client, random } = visitor;
  for (let i = 0; !stop.aborted; i++) {
    const name = `made-${i}`;
    // Sometimes request more replicas than there are brokers. That must be rejected, and leave nothing behind.
    const replicationFactor = random.nextInt(8) === 0 ? brokers + 1 : 2 + random.nextInt(brokers - 1);
    const minIsr = `${1 + random.nextInt(2)}`;
    const created = await createTopic(admin, recorder, {
      name,
      partitions: 1 + random.nextInt(3),
      replicationFactor,
      assignments: null,
      configs: [{ name: 'min.insync.replicas', value: minIsr }],
    });
    if (created) {
      const options = { name: 'made-visitor', client, topic: name, partition: 0, acks: 'all', random } as const;
      await send(options, recorder, 1 + random.nextInt(5));
    }
    await pause(random.nextInt(2 * TOPIC_PACE_MS));
  }
}

/** Creates a topic in one attempt, and records it. Returns whether it was acknowledged. */
export async function createTopic(
  admin: AdminClient,
  recorder: Recorder,
  topic: NewTopic,
  timeoutMs: number = CREATE_TIMEOUT_MS,
): Promise<boolean> {
  const calledMs = recorder.nowMs();
  const code = await codeOf(admin, topic, timeoutMs);
  const { name, partitions, replicationFactor } = topic;
  // This is the only code with which the topic may or may not have been created (see AdminClient).
  const outcome = code === '' ? 'acked' : code === 'OUTCOME_UNKNOWN' ? 'unknown' : 'refused';
  const endedMs = recorder.nowMs();
  recorder.creations.push({ name, partitions, replicationFactor, calledMs, endedMs, outcome, code });
  return outcome === 'acked';
}

async function codeOf(admin: AdminClient, topic: NewTopic, timeoutMs: number): Promise<string> {
  try {
    const reply = await admin.createTopics([topic], { timeoutMs });
    const result = reply.topics[0]?.result;
    if (result === undefined) throw new Error(`no answer for ${topic.name}`);
    return 'code' in result ? result.code : '';
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    return thrown.code;
  }
}
