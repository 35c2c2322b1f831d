/** Starts one controller for a program that embeds it. */
import { stateError, usageError } from '../base/common-errors.ts';
import { systemRandom } from '../client/system-random.ts';
import type { NodeConfig } from '../config/config.ts';
import { checkIdentity, formatNode, readIdentity } from '../directories/format-node.ts';
import { planFormat } from '../directories/format-plan.ts';
import type { Logger } from '../server/runtime/logger.ts';
import { type RunningController, startController } from '../server/runtime/start-controller.ts';
import type { ReservedPorts } from './reserved-ports.ts';

interface EmbeddedStart {
  readonly config: NodeConfig;
  /** Whether to format the directory if it is not formatted yet. */
  readonly format: boolean;
  readonly logger: Logger;
  readonly ports: ReservedPorts;
}

export function startEmbedded({ config, format, logger, ports }: EmbeddedStart): Promise<RunningController> {
  const identity = readIdentity(config.dir);
  if (identity !== null) checkIdentity(identity, config);
  else if (format) formatNew(config);
  else {
    const cure = 'For a new cluster, start with `format: true`, or run `quorate storage format`';
    throw stateError(`${config.dir} is not formatted. ${cure}. Otherwise check that its disk is mounted`);
  }
  return startController({ config, logger, takeBoundPort: (address) => ports.take(address) });
}

function formatNew(config: NodeConfig): void {
  // Such a node may have a broker, whose directories must be checked and formatted too.
  if (config.hasKafkaKey !== undefined)
    throw usageError(`${config.file} is a .properties file: format its node with \`quorate storage format\``);
  if (config.clusterId === null) {
    const cure = 'create one with newUuid(), and give the same one to all controllers';
    throw usageError(`cannot format ${config.dir}, because ${config.file} has no clusterId: ${cure}`);
  }
  formatNode(planFormat({}, config, systemRandom), Date.now());
}
