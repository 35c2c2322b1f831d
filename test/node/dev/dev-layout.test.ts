/** What `quorate dev` plans for a directory. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { type DevOptions, planDevLayout, writeDevLayout } from '../../../src/node/dev/dev-layout.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';

const parent = scratchForEachTest();

const plan = (options: Partial<DevOptions> = {}) =>
  planDevLayout(
    { dir: join(parent, 'data'), controllers: undefined, brokers: 3, basePort: undefined, ...options },
    new SeededRandom(5),
  );

test("by default, dev runs the controllers of the repository's cluster.yaml", () => {
  const addresses = (file: ReturnType<typeof plan>['config']) =>
    file.controllers.map(({ id, endpoints }) => ({ id, endpoints }));
  expect(addresses(plan().config)).toEqual(addresses(loadConfig('cluster.yaml').config));
});

test('planning a dev cluster writes no files', () => {
  expect(plan().newText).not.toBeNull();
  expect(existsSync(join(parent, 'data'))).toBe(false);
});

test('dev reuses the cluster in an existing directory', () => {
  const first = plan({ controllers: 1, basePort: 20_000, brokers: 2 });
  writeDevLayout(first);
  const second = plan({ brokers: 4 });
  expect(second.newText).toBeNull();
  expect(second.config).toEqual(first.config);
  expect(second.config.defaults).toMatchObject({ replicationFactor: 2, minInsyncReplicas: 1 });
  expect(second.brokers.map(({ id, port }) => [id, port])).toEqual([
    [101, 20_100],
    [102, 20_101],
    [103, 20_102],
    [104, 20_103],
  ]);
  writeDevLayout(second);
  expect(readFileSync(second.configFile, 'utf8')).toBe(first.newText);
});

test('dev rejects flags that conflict with the existing directory, and says what to do', () => {
  writeDevLayout(plan());
  expect(() => plan({ controllers: 5 })).toThrow('has 3: remove the option, or use another --dir');
  expect(() => plan({ basePort: 5000 })).toThrow('begins at 19091: remove the option, or use another --dir');
  expect(plan({ controllers: 3, basePort: 19_091 }).newText).toBeNull();
});
