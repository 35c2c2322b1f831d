/** The thread of `log-reading.ts`. */
import { parentPort, workerData } from 'node:worker_threads';
import { findIdempotentTopics } from './idempotent-topics.ts';

parentPort?.postMessage(findIdempotentTopics(workerData, Date.now()));
