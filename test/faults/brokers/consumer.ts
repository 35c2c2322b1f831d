/** Reads one partition from the beginning, and continues at its position after every failure. */
import { type LogClient, LogError } from '#log-broker/log-client.js';
import { pause } from '../../e2e/until.ts';
import { partitionName } from './history.ts';
import type { GrowingReading, Recorder } from './recorder.ts';

const MAX_BYTES = 1 << 20;
const LIVE_WAIT_MS = 500;
/** Without producers, the only thing to wait for is a new high watermark. */
const FINAL_WAIT_MS = 100;
const AFTER_ERROR_MS = 50;

export interface ConsumerOptions {
  readonly name: string;
  readonly client: LogClient;
  readonly topic: string;
  readonly partition: number;
}

export async function keepReading(options: ConsumerOptions, recorder: Recorder, stop: AbortSignal): Promise<void> {
  const reading = recorder.reading(options.name, 'live', partitionName(options.topic, options.partition));
  while (!stop.aborted) {
    try {
      await readOn(options, reading, LIVE_WAIT_MS);
    } catch (thrown) {
      if (!(thrown instanceof LogError)) throw thrown;
      reading.lastError = `${thrown.code}: ${thrown.message}`;
      await pause(AFTER_ERROR_MS);
    }
  }
}

/** Reads a whole partition after all producers have stopped. Throws if there is no response in time. */
export async function readToEnd(options: ConsumerOptions, recorder: Recorder, timeoutMs: number): Promise<void> {
  const name = partitionName(options.topic, options.partition);
  const reading = recorder.reading(options.name, 'final', name);
  const deadline = recorder.nowMs() + timeoutMs;
  for (;;) {
    try {
      const { count, highWatermark } = await readOn(options, reading, FINAL_WAIT_MS);
      if (count === 0 && reading.position >= highWatermark) return;
    } catch (thrown) {
      if (!(thrown instanceof LogError)) throw thrown;
      if (recorder.nowMs() > deadline) throw new Error(`${name} at ${reading.position}: ${thrown.code}`);
      await pause(AFTER_ERROR_MS);
    }
    if (recorder.nowMs() > deadline) throw new Error(`${name} is not read to its end, only to ${reading.position}`);
  }
}

async function readOn(
  { client, topic, partition }: ConsumerOptions,
  reading: GrowingReading,
  maxWaitMs: number,
): Promise<{ readonly count: number; readonly highWatermark: number }> {
  const response = await client.consume(topic, partition, reading.position, {
    maxBytes: MAX_BYTES,
    maxWaitMs,
  });
  for (const message of response.messages) reading.add(message);
  return { count: response.messages.length, highWatermark: response.highWatermark };
}
