import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import type { NodeConfig } from '../../../src/config/config.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import type { NodeLogger } from '../../../src/server/runtime/logger.ts';
import { format } from '../../fixtures/stored.ts';

export const SILENT: NodeLogger = { log: () => {}, setEpochSource: () => {} };

export interface FormattedNode {
  /** To be removed after the test. */
  readonly dir: string;
  readonly config: NodeConfig;
}

export interface NodeOptions {
  readonly host?: string;
  /** Where the first one serves HTTP. */
  readonly httpPort?: number;
  /** Lines added to cluster.yaml. */
  readonly yaml?: string;
}

/** The first of these controllers, formatted. */
export function formattedNode(ports: readonly number[], options: NodeOptions = {}): FormattedNode {
  const { host = '127.0.0.1', httpPort, yaml = '' } = options;
  const dir = mkdtempSync(join(tmpdir(), 'quorate-node-'));
  const random = new SeededRandom(1);
  const file = join(dir, 'cluster.yaml');
  const controllers = ports.map((port, i) => {
    const http = i > 0 || httpPort === undefined ? '' : `    http: "${host}:${httpPort}"\n`;
    return `  - id: ${i + 1}\n    dir: node-${i + 1}\n${http}    listeners:\n      QUORATE: "${host}:${port}"\n`;
  });
  writeFileSync(file, `controllers:\n${controllers.join('')}${yaml}`);
  const config = nodeConfig(loadConfig(file).config, 1);
  format(
    new NodeDisk(config.dir),
    { clusterId: randomUuid(random), nodeId: 1, directoryId: randomUuid(random) },
    config.controllers.map(({ id, endpoints }) => ({
      id,
      directoryId: null,
      endpoints,
    })),
  );
  return { dir, config };
}
