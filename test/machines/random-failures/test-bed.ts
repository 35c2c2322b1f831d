/** What the runs of all modes have: nodes that are started again when they end, a folder, and output with times. */
import { copyFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { messageOf } from '../../../src/base/error.ts';
import { tryCommand } from '../command.ts';
import { KafkaNodes, type NodeOptions } from '../kafka-nodes.ts';
import { clockText, timedLine } from './schedule.ts';

const RESTART_INTERVAL_MS = 1_000;

export interface TestBedOptions {
  readonly nodes: NodeOptions;
  /** Gets the files of the clients, and after a problem those of the nodes. */
  readonly dir: string;
  /** It gets those of the nodes in any case. */
  readonly keeps: boolean;
  readonly print: (line: string) => void;
}

export class TestBed {
  readonly nodes: KafkaNodes;
  readonly controllers: NodeOptions['controllers'];
  readonly dir: string;
  readonly print: (line: string) => void;
  #startMs = Date.now();

  /** Starts the nodes, and removes them after `check`. Returns the problems that it has found or thrown. */
  static async run(
    options: TestBedOptions,
    check: (bed: TestBed) => Promise<readonly string[]>,
  ): Promise<readonly string[]> {
    const bed = new TestBed(await KafkaNodes.start(options.nodes), options);
    // As a service manager would. A node ends by itself when its disk is full.
    const restarts = setInterval(() => bed.nodes.machines.startEnded(), RESTART_INTERVAL_MS);
    try {
      const problems = await check(bed).catch((thrown: unknown) => [messageOf(thrown)]);
      if (problems.length > 0 || options.keeps) bed.#keepFiles();
      return problems;
    } finally {
      clearInterval(restarts);
      bed.nodes.destroy();
    }
  }

  private constructor(nodes: KafkaNodes, options: TestBedOptions) {
    this.nodes = nodes;
    this.controllers = options.nodes.controllers;
    this.dir = options.dir;
    this.print = options.print;
  }

  /** The wall time at which the schedule began. */
  get startMs(): number {
    return this.#startMs;
  }

  begin(): void {
    this.#startMs = Date.now();
    this.report('all clients work');
  }

  /** Prints a line with the time. */
  readonly report = (line: string): void => {
    const nowMs = Date.now();
    this.print(`${clockText(nowMs)}${timedLine(nowMs - this.#startMs, line)}`);
  };

  #keepFiles(): void {
    const { machines, ids } = this.nodes;
    for (const node of ids) {
      copyFileSync(machines.logFile(node), join(this.dir, basename(machines.logFile(node))));
      // The node still runs, so a file may vanish during the copy.
      const tar = ['tar', '--create', '--sparse', '--ignore-failed-read', '--file', join(this.dir, `data-${node}.tar`)];
      const { error } = tryCommand([...tar, '--directory', machines.diskOf(node), 'data']);
      if (error !== '') console.error(error);
    }
  }
}
