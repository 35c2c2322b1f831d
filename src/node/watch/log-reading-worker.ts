/** The thread of `log-reading.ts`. */
import { parentPort, workerData } from 'node:worker_threads';
import { findIdempotentTopics } from './idempotent-topics.ts';
import type { ReadingOrder } from './log-reading.ts';

const { dirs, busyTopics }: ReadingOrder = workerData;
for (const topics of findIdempotentTopics(dirs, busyTopics, Date.now())) parentPort?.postMessage(topics);
