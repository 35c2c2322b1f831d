/** The policies in cluster.yaml reach the running controller. */
import { rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { startController } from '../../../src/server/runtime/start-controller.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { formattedNode, SILENT } from './formatted-node.ts';

test('a running controller rejects changes to a config in policies.fixedSettings', async () => {
  const node = formattedNode(await freePorts(1));
  const policies = { ...node.config.policies, fixedSettings: ['min.insync.replicas'] };
  const running = await startController({ config: { ...node.config, policies }, logger: SILENT });
  try {
    await until(() => running.service.status().role === 'leader', 'the only controller to lead');
    const configs = [{ name: 'min.insync.replicas', operation: 'SET', value: '2' }] as const;
    const resources = [{ resourceType: 'BROKER', resourceName: '', configs }] as const;
    const result = await new Promise<CommandResult>((done) =>
      running.service.submit({ kind: 'IncrementalAlterConfigs', resources, validateOnly: false }, done),
    );
    expect(result).toMatchObject({ reply: { resources: [{ failure: { code: 'POLICY_VIOLATION' } }] } });
  } finally {
    await running.stop('a test');
    rmSync(node.dir, { recursive: true, force: true, maxRetries: 5 });
  }
});
