/** The newest process of each node of a test's cluster. All processes of a node write to one file. */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { must } from '../../../src/base/assert.ts';
import { signalNode } from '../../e2e/crash.ts';

export class ProcessTable<Node extends number | string> {
  readonly #children = new Map<Node, ChildProcess>();
  readonly #logFileOf: (node: Node) => string;

  constructor(logFileOf: (node: Node) => string) {
    this.#logFileOf = logFileOf;
  }

  get nodes(): readonly Node[] {
    return [...this.#children.keys()];
  }

  start(node: Node, command: string, args: readonly string[], options: SpawnOptions): ChildProcess {
    const log = openSync(this.#logFileOf(node), 'a');
    const child = spawn(command, args, { stdio: ['ignore', log, log], ...options });
    closeSync(log);
    this.#children.set(node, child);
    return child;
  }

  pid(node: Node): number {
    return must(this.#children.get(node)?.pid, `node ${node} was not started`);
  }

  isRunning(node: Node): boolean {
    const child = this.#children.get(node);
    return child !== undefined && child.exitCode === null && child.signalCode === null;
  }

  signal(node: Node, signal: NodeJS.Signals): void {
    this.#children.get(node)?.kill(signal);
  }

  /** Returns the exit code; null: the signal has ended it. SIGKILL also ends the children of the process. */
  async stop(node: Node, signal: NodeJS.Signals): Promise<number | null> {
    const child = this.#children.get(node);
    if (child !== undefined && this.isRunning(node) && signalNode(child, signal)) await once(child, 'exit');
    return child?.exitCode ?? null;
  }

  /** Leaves the children of the process alone. */
  async stopParent(node: Node, signal: NodeJS.Signals): Promise<void> {
    const child = this.#children.get(node);
    if (child?.kill(signal)) await once(child, 'exit');
  }
}
