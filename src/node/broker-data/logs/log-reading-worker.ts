/** The thread of `log-reading.ts`. */
import { parentPort, workerData } from 'node:worker_threads';
import type { ReadingOrder } from './log-reading.ts';
import { findRecentProducers } from './recent-producers.ts';

const { dirs, busyTopics }: ReadingOrder = workerData;
const errors: unknown[] = [];
for (const topics of findRecentProducers(dirs, busyTopics, Date.now(), (thrown) => errors.push(thrown)))
  parentPort?.postMessage(topics);
// The node logs it, and keeps the topics.
if (errors.length > 0) throw errors[0];
