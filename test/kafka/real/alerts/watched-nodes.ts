/** The cluster of docs/production.md with its Prometheus. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { pause, until } from '../../../e2e/until.ts';
import { RealPrometheus } from '../../../server/metrics/real-prometheus.ts';
import { isInstalled } from '../../../server/metrics/tools.ts';
import { manualCommand } from '../production/manual-files.ts';
import type { ProductionNodes } from '../production/production-nodes.ts';

export const CAN_WATCH: boolean = kafkaProblem() === null && isInstalled('prometheus');

export async function startPrometheus(nodes: ProductionNodes): Promise<RealPrometheus> {
  const admission = ['--name prometheus', 'User:CN=prometheus'].map(manualCommand).join(' && ');
  expect(await nodes.shell(1, admission)).toMatchObject({ code: 0 });
  const config = nodes.localized(1, readFileSync('deploy/systemd/prometheus.yml', 'utf8'));
  return RealPrometheus.start(nodes.path(1, '/root/certs'), config);
}

/** Returns when the new brokers have opened their ports. */
export async function restartByHand(
  nodes: ProductionNodes,
  ids: readonly number[],
  signal: NodeJS.Signals = 'SIGTERM',
): Promise<void> {
  const starts = (): number => ids.flatMap((id) => nodes.log(id).split('Kafka Server started')).length;
  await Promise.all(ids.map((id) => nodes.stop(id, signal)));
  const before = starts();
  for (const id of ids) nodes.startByQuorate(id);
  await until(() => pause(200).then(() => starts() === before + ids.length), 'the brokers to start');
}
