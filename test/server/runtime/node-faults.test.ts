import { rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import type { NodeConfig } from '../../../src/config/config.ts';
import { checkNodeVersion } from '../../../src/node/checks/doctor-process.ts';
import { reachableNodeFault } from '../../../src/server/runtime/node-faults.ts';
import { startController } from '../../../src/server/runtime/start-controller.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { formattedNode, SILENT } from './formatted-node.ts';

function configAt(port: number): NodeConfig {
  const { dir, config } = formattedNode([port]);
  onTestFinished(() => rmSync(dir, { recursive: true, force: true, maxRetries: 5 }));
  return config;
}

test('lets doctor say who can end a controller on Node 20', () => {
  const open = configAt(9093);
  const ports = open.ports.map((port) => ({ ...port, security: { ...port.security, protocol: 'mtls' as const } }));
  expect(checkNodeVersion('20.20.2', open)).toMatchObject({
    status: 'warning',
    message: expect.stringContaining('at port 9093, every client that reaches it can end this controller'),
  });
  expect(checkNodeVersion('20.20.2', { ports }).message).toContain('every client that can authenticate');
  expect(checkNodeVersion('22.22.3', open).status).toBe('ok');
});

test('logs a fault of the running Node at the start, and only if there is one', async () => {
  const [port = 0] = await freePorts(1);
  const config = configAt(port);
  const messages: unknown[] = [];
  const log: typeof SILENT.log = (_level, event, detail) => {
    if (event === 'node-fault-reachable') messages.push(detail?.message);
  };
  await (await startController({ config, logger: { ...SILENT, log } })).stop('a test');
  const fault = reachableNodeFault(config, process.versions.node);
  expect(messages).toEqual(fault === null ? [] : [fault]);
});
