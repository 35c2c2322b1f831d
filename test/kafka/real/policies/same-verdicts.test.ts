import { execFile } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { scratchForAllTests } from '../../../fixtures/scratch.ts';
import { CombinedNodes } from '../combined-nodes.ts';
import { compileRules } from './compile-rules.ts';

const dir = scratchForAllTests();
const requests = join(dir, 'requests');
const LINES = [
  'create.topic.policy.class.name=Rules',
  'alter.config.policy.class.name=Rules',
  `rules.file=${requests}`,
  'num.partitions=2',
];

test.skipIf(kafkaProblem() !== null)(
  'policies get the same requests as on Kafka, and clients the same verdicts',
  async () => {
    const classPath = `${dir}:${await compileRules(dir)}`;
    vi.stubEnv('CLASSPATH', dir);
    const nodes = await CombinedNodes.create(() => LINES, 1);
    onTestFinished(() => nodes.destroy());
    const sendRequests = async (): Promise<object> => {
      rmSync(requests, { force: true });
      const { stdout } = await promisify(execFile)('java', [
        '-XX:TieredStopAtLevel=1',
        // Until the broker has started, the client logs each attempt to connect.
        '-Dorg.slf4j.simpleLogger.defaultLogLevel=error',
        '-cp',
        classPath,
        'Requests',
        ...nodes.brokers,
      ]);
      const asked = readFileSync(requests, 'utf8').split('\n');
      return { verdicts: stdout.split('\n'), asked: asked.sort() };
    };
    await nodes.formatByKafka('MkU3OEVBNTcwNTJENDM2Qg');
    nodes.startByKafka(1);
    const onKafka = await sendRequests();
    expect(onKafka).toMatchObject({
      verdicts: expect.arrayContaining([
        'plain: done',
        'forbidden: PolicyViolationException no: forbidden 2 1 null {}',
      ]),
    });
    await nodes.stop(1, 'SIGTERM');

    vi.stubEnv('CLASSPATH', '');
    await expect(nodes.adopt(1)).rejects.toThrow(/the policy Rules does not start: .*Put its jar into CLASSPATH/);
    vi.stubEnv('CLASSPATH', dir);
    await nodes.adopt(1);
    nodes.startByQuorate(1);
    expect(await sendRequests()).toEqual(onKafka);
  },
  300_000,
);
