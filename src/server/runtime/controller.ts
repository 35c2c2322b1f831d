/** A controller inside another program, without the command `quorate`. */
import type { BoundUse } from '../../base/limiter.ts';
import { loadConfig } from '../../config/load-config.ts';
import { nodeConfig } from '../../config/node-config.ts';
import type { NodeStatus } from '../../schema/descriptions.ts';
import { createLogger, type Logger } from './logger.ts';
import { type RunningController, startController } from './start-controller.ts';

/** What to start. */
export interface ControllerStart {
  /** Path of a cluster.yaml, or of a Kafka .properties file. */
  readonly config: string;
  /** The id of the controller to start. The configuration must contain it. */
  readonly nodeId: number;
  /** Where log lines go. Default: JSON lines on standard output. */
  readonly logger?: Logger;
}

/** One running controller. Its directory must have been formatted (`quorate storage format`). */
export class Controller {
  readonly #running: RunningController;

  private constructor(running: RunningController) {
    this.#running = running;
  }

  /**
   * Starts the controller. Rejects with QuorateError: INVALID_ARGUMENT (configuration, port in use), STORAGE_STATE
   * (directory not formatted, of another node or cluster, or in use), CORRUPT (damaged files).
   */
  static async start({ config: file, nodeId, logger }: ControllerStart): Promise<Controller> {
    const { config } = loadConfig(file);
    const node = nodeConfig(config, nodeId);
    const lines = logger ?? createLogger({ level: node.log.level, nodeId, destination: null, pretty: false });
    return new Controller(await startController({ config: node, logger: lines }));
  }

  /** host:port of the gRPC listener. */
  get address(): string {
    return this.#running.address;
  }

  /** The controller's own view of its role and progress. */
  status(): NodeStatus {
    return this.#running.service.status();
  }

  /** All limits: the present use, and rejections since the start. Cheap enough for metrics. */
  bounds(): readonly BoundUse[] {
    return this.#running.bounds();
  }

  /** Settles when the controller has stopped. Exit code 0: normal stop; 1: after a fatal error. */
  get stopped(): Promise<{ readonly exitCode: number }> {
    return this.#running.stopped;
  }

  /** Transfers leadership, closes the log and stops. */
  stop(): Promise<void> {
    return this.#running.stop('requested by the embedding program');
  }
}
