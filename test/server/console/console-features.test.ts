import { expect, onTestFinished, test } from 'vitest';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import { SmallConsole } from './small-console.ts';

test("turns on eligible leader replicas for Kafka's brokers only if that cannot lower their minimum", async () => {
  const shown = await SmallConsole.start();
  onTestFinished(() => shown.stop());
  await shown.addKafkaBroker(101);
  const setLevel = (feature: string, level: number, dryRun = false) =>
    shown.post<{ message: string }>('/api/changes', { kind: 'set-feature', feature, level, dryRun });
  const setMinimum = (resourceName: string, value: string | null) => {
    const configs = [{ name: 'min.insync.replicas', operation: value === null ? 'DELETE' : 'SET', value }] as const;
    const resources = [{ resourceType: 'BROKER', resourceName, configs }] as const;
    return shown.run({ kind: 'IncrementalAlterConfigs', resources, validateOnly: false, skipBrokerCheck: true });
  };
  const wayOut = `quorate features upgrade --feature ${ELR_FEATURE}=1`;
  await setLevel('metadata.version', 25);
  for (const dryRun of [true, false]) expect((await setLevel(ELR_FEATURE, 1, dryRun)).body.message).toContain(wayOut);
  await setMinimum('', '2');
  await setMinimum('101', '3');
  expect((await setLevel(ELR_FEATURE, 1)).body.message).toContain(wayOut);
  await setMinimum('101', null);
  expect((await setLevel(ELR_FEATURE, 1)).body.message).toContain('was upgraded to 1');
});
