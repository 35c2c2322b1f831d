/**
 * A program for the clients' machine. It connects to each controller 60 times a second, and gives each connection up
 * after a second. Meanwhile it asks each broker for the active controller, which only that controller can say, and
 * prints the broker and the controller whenever that changes.
 */
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { LOG_TOPIC } from '../../src/net/kafka/log/metadata-partition.ts';
import { OutgoingConnection } from '../../src/net/kafka/outgoing-connection.ts';
import { addressOf, CONTROLLER_IDS, NODE_IDS } from '../../test/machines/addresses.ts';
import { LISTENER_PORTS } from '../../test/machines/node-properties.ts';
import { PING } from '../../test/ports/costly/visit.ts';

const PER_SECOND = 60;
const TIMEOUT_MS = 1000;
const POLL_GAP_MS = 20;

function reconnect(host: string): void {
  const socket = connect({ host, port: LISTENER_PORTS.CONTROLLER, signal: AbortSignal.timeout(TIMEOUT_MS) });
  for (const event of ['data', 'error']) socket.on(event, () => socket.destroy());
  socket.write(PING);
}

const startMs = performance.now();
let made = 0;
setInterval(() => {
  for (; made < (PER_SECOND * (performance.now() - startMs)) / 1000; made++)
    for (const id of CONTROLLER_IDS) reconnect(addressOf(id));
}, 10);

await Promise.all(
  NODE_IDS.map(async (broker) => {
    const connection = OutgoingConnection.withoutLogin(connect(LISTENER_PORTS.CLIENTS, addressOf(broker)), 'bench');
    await connection.refreshVersions();
    for (let known = -1; ; await sleep(POLL_GAP_MS)) {
      const topics = [{ topicName: LOG_TOPIC, partitions: [{ partitionIndex: 0 }] }];
      const quorum = (await connection.request('DescribeQuorum', { topics })).topics[0]?.partitions[0];
      if (quorum?.errorCode !== 0 || quorum.leaderId === known) continue;
      known = quorum.leaderId;
      console.log(`${broker} ${known}`);
    }
  }),
);
