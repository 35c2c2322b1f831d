/** Measures a very large number of topics: requests about all of them, and the restart after a crash. */

import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { isFailure, QuorateError } from '../src/base/error.ts';
import { ZERO_UUID } from '../src/base/uuid.ts';
import type { AdminClient } from '../src/client/admin-client.ts';
import { encodeRequest } from '../src/net/kafka/wire/frames.ts';
import type { Cluster } from '../test/e2e/cluster.ts';
import { diagnose } from '../test/e2e/diagnostics.ts';
import { firstResponse, inFlight, registerPaperBrokers, residentBytes, topic } from './fixture.ts';
import { ms, perSecond } from './table.ts';

const TOPICS = 100_000;
const PARTITIONS = 10;
/** Number of topics in one command or request. */
const PIECE = 100;
const MIB = 1024 * 1024;

export async function topics(
  cluster: Cluster,
  admin: AdminClient,
  note: (what: string, value: string, goal?: string) => void,
): Promise<void> {
  await registerPaperBrokers(cluster, admin, 9);
  const names = Array.from({ length: TOPICS }, (_, n) => `topic-${n}`);
  const started = performance.now();
  await inFlight(TOPICS / PIECE, 16, (piece) => create(admin, names.slice(piece * PIECE, (piece + 1) * PIECE)));
  note(
    `create ${TOPICS} topics of ${PARTITIONS} partitions, ${PIECE} in a command`,
    perSecond(TOPICS, performance.now() - started),
  );
  // The snapshot and the hash that follow so many records are not part of the questions.
  await sleep(5_000);
  const leaderPort = cluster.ports[(await cluster.activeController(admin)) - 1] ?? 0;
  await diagnose(cluster);

  const measured = async (what: string, ask: () => Promise<string>): Promise<void> => {
    const begun = performance.now();
    const outcome = await ask();
    const tookMs = performance.now() - begun;
    const stalls = (await diagnose(cluster)).map(({ maxStallMs }) => maxStallMs.toFixed(1));
    note(`${what}: time, answer`, `${ms(tookMs)}, ${outcome}`);
    note(`${what}: longest event-loop stall, each controller`, stalls.join(' / '), '≤ 20 ms');
    const resident = cluster.ids.map((id) => (residentBytes(cluster.pid(id) ?? 0) / MIB).toFixed(0));
    note(`${what}: resident memory afterwards`, `${resident.join(' / ')} MiB`);
  };
  await measured('list all topics', async () => `${(await admin.listTopics()).topics.length} topics`);
  await measured('describe all topics by name in one question', () => describe(admin, names));
  await measured(`describe all topics by name, ${PIECE * 100} in a question`, async () => {
    let described = 0;
    for (let at = 0; at < TOPICS; at += PIECE * 100) {
      described += (await admin.describeTopics(names.slice(at, at + PIECE * 100).map((name) => ({ name })))).topics
        .length;
    }
    return `${described} topics`;
  });
  await measured(`the same with Kafka's Metadata, ${PIECE * 100} in a request`, async () => {
    let bytes = 0;
    for (let at = 0; at < TOPICS; at += PIECE * 100)
      bytes += await metadataBytes(leaderPort, names.slice(at, at + PIECE * 100));
    return `${(bytes / MIB).toFixed(0)} MiB`;
  });

  await Promise.all(cluster.ids.map((id) => cluster.kill(id)));
  const restarted = performance.now();
  cluster.startAll();
  await firstResponse(admin);
  note(`start with ${TOPICS} topics after kill -9 → first answer`, ms(performance.now() - restarted));
}

/** Creates topics. Tries again after an election, because it is then not known whether they were created. */
async function create(admin: AdminClient, names: readonly string[]): Promise<void> {
  const wanted = names.map((name) => topic(name, PARTITIONS));
  for (;;) {
    try {
      const { topics: created } = await admin.execute({ kind: 'CreateTopics', topics: wanted, validateOnly: false });
      const refused = created.find(({ result }) => isFailure(result) && result.code !== 'TOPIC_ALREADY_EXISTS');
      if (refused !== undefined) throw new Error(`${refused.name} was refused`);
      return;
    } catch (error) {
      if (!(error instanceof QuorateError) || error.code !== 'OUTCOME_UNKNOWN') throw error;
    }
  }
}

/** Describes the outcome of a request. All topics at once are too much for one reply. */
async function describe(admin: AdminClient, names: readonly string[]): Promise<string> {
  try {
    return `${(await admin.describeTopics(names.map((name) => ({ name })))).topics.length} topics`;
  } catch (error) {
    if (error instanceof QuorateError) return error.code;
    throw error;
  }
}

/** Sends Kafka's Metadata request, reads the whole response, and returns its size. */
async function metadataBytes(port: number, names: readonly string[]): Promise<number> {
  const request = encodeRequest('Metadata', 12, 1, 'bench', {
    topics: names.map((name) => ({ name, topicId: ZERO_UUID })),
  });
  const head = Buffer.alloc(4);
  head.writeInt32BE(request.length);
  const socket = connect(port, '127.0.0.1');
  socket.write(Buffer.concat([head, request]));
  let size: number | null = null;
  let received = -head.length;
  for await (const chunk of socket as AsyncIterable<Buffer>) {
    size ??= chunk.readInt32BE();
    received += chunk.length;
    if (received >= size) return size;
  }
  throw new Error('the controller closed the connection');
}
