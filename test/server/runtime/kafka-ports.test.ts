/** A controller with two listeners for Kafka's clients: each client stays on the listener that it has reached. */
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { connect } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import type { ApiName, RequestFields, ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { type RunningController, startController } from '../../../src/server/runtime/start-controller.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { formattedNode, SILENT } from './formatted-node.ts';

let running: RunningController | null = null;
let dir = '';
afterEach(async () => {
  await running?.stop('a test');
  rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
});

async function ask<A extends ApiName>(
  port: number,
  api: A,
  version: number,
  body: RequestFields<A>,
): Promise<ResponseBody<A>> {
  const socket = connect(port, '127.0.0.1');
  await once(socket, 'connect');
  const frame = encodeRequest(api, version, 1, 'test', body);
  const size = Buffer.alloc(4);
  size.writeInt32BE(frame.length);
  socket.write(Buffer.concat([size, frame]));
  const [response] = (await once(socket, 'data')) as [Buffer];
  socket.destroy();
  return decodeResponse(api, version, response.subarray(4)).body;
}

/** The ports of the controllers, as DescribeCluster names them to a client of this port. */
async function controllersSeenAt(port: number): Promise<readonly number[]> {
  const { brokers } = await ask(port, 'DescribeCluster', 1, { endpointType: 2 });
  return brokers.map((controller) => controller.port);
}

test("DescribeCluster names the listener that was asked; DescribeQuorum names all of Kafka's", async () => {
  const [main = 0, first = 0, second = 0] = await freePorts(3);
  const node = formattedNode([main], {
    yaml: `      CONTROLLER: "127.0.0.1:${first}"\n      ADMIN: "127.0.0.1:${second}"\n`,
  });
  dir = node.dir;
  running = await startController({ config: node.config, logger: SILENT });
  // Without a leader only DescribeCluster is answered.
  await until(async () => (await ask(first, 'DescribeQuorum', 2, { topics: [] })).errorCode === 0, 'a leader');
  expect(await controllersSeenAt(first)).toEqual([first]);
  expect(await controllersSeenAt(second)).toEqual([second]);
  expect(await controllersSeenAt(main)).toEqual([main]);
  const { nodes } = await ask(first, 'DescribeQuorum', 2, { topics: [] });
  expect(nodes.map(({ listeners }) => listeners.map(({ name }) => name))).toEqual([['CONTROLLER', 'ADMIN']]);
});
