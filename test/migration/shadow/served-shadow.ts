/** The real ports of a shadow or a stand-in, in front of a fake of Kafka's quorum. They close when the test ends. */
import { onTestFinished } from 'vitest';
import type { LogDetail } from '../../../src/base/log.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import type { NodeConfig } from '../../../src/config/config.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { serveShadow } from '../../../src/migration/shadow/shadow-ports.ts';
import { ShadowServers } from '../../../src/migration/shadow/shadow-servers.ts';
import { KafkaListener } from '../../../src/server/kafka/listener.ts';
import { ControllerPorts } from '../../../src/server/runtime/controller-ports.ts';
import { ownNode } from '../../../src/server/runtime/own-node.ts';
import { type Outcome, run } from '../../cli/run-in-process.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { SILENT } from '../../server/runtime/formatted-node.ts';
import type { FakeKafka } from './fake-kafka.ts';

export interface Served {
  readonly address: string;
  readonly url: string;
  readonly warnings: readonly LogDetail[];
}

export async function servedShadow(
  kafka: FakeKafka,
  yaml = '',
  host = '127.0.0.1',
  token: string | null = null,
): Promise<Served> {
  const { config, ...addresses } = await configOf(yaml, host);
  const warnings: LogDetail[] = [];
  const log: typeof SILENT.log = (level, _event, detail = {}) => {
    if (level === 'warn') warnings.push(detail);
  };
  const served = await serveShadow(kafka, kafka, { ...config, nodeId: -1 }, { ...SILENT, log }, token);
  onTestFinished(() => served.close());
  return { ...addresses, warnings };
}

/** It stands in for voter 2. */
export async function servedStandIn(fake: FakeKafka): Promise<Served> {
  const { config, ...addresses } = await configOf('', '127.0.0.1');
  const { log } = SILENT;
  const ports = new ControllerPorts(config, log);
  const servers = new ShadowServers({ quorum: fake, link: fake, config, ports, log, program: 'standIn' });
  const { service, grpc, http } = servers;
  const node = ownNode(config, SILENT);
  const kafka = new KafkaListener({ service, node, listenerName: 'CONTROLLER', maxRequestBytes: 1024, log });
  await ports.open({ grpc, http, kafka }, servers.metadata);
  onTestFinished(() => {
    ports.close();
    return servers.close();
  });
  return { ...addresses, warnings: [] };
}

/** Runs a command of `quorate` with a real client. */
export function quorate(address: string, line: string): Promise<Outcome> {
  return run([...line.split(' '), '--bootstrap-server', address], {
    openAdmin: ({ bootstrap, timeoutMs }) => Promise.resolve(AdminClient.connect({ bootstrap, timeoutMs })),
  });
}

async function configOf(yaml: string, host: string): Promise<{ config: NodeConfig; address: string; url: string }> {
  const [port, httpPort] = await freePorts(2);
  const address = `127.0.0.1:${port}`;
  const listeners = `listeners: { QUORATE: "${host}:${port}" }, advertised: { QUORATE: "${address}" }`;
  const text = `controllers: [{ id: 2, dir: unused, http: "${host}:${httpPort}", ${listeners} }]\n${yaml}`;
  const config = nodeConfig(parseConfig('cluster.yaml', text, { hostname: 'test', environment: {} }).config, null);
  return { config, address, url: `http://127.0.0.1:${httpPort}` };
}
