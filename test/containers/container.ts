/** One container of a test. */
import { pause } from '../e2e/until.ts';
import type { CommandResult } from '../machines/command.ts';
import { podman, tryPodman } from './podman.ts';

/** Each poll starts processes, which take processor time from the brokers. */
const POLL_MS = 500;
const TIMEOUT_MS = 120_000;

/** What an engine needs to create a container. */
export interface ContainerSpec {
  readonly hostname: string;
  readonly image: string;
  /** Flags of `podman run`. */
  readonly flags: readonly string[];
  /** Empty: the command of the image. */
  readonly args: readonly string[];
}

export function environmentFlags(variables: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(variables).map(([name, value]) => `--env=${name}=${value}`);
}

export class Container {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }

  start(): this {
    podman('start', this.name);
    return this;
  }

  /** Sends the image's signal to stop, and kills the container after its time limit. Returns the exit code. */
  stop(): number {
    podman('stop', this.name);
    return this.exitCode();
  }

  kill(): void {
    podman('kill', this.name);
    this.exitCode();
  }

  /** Waits until the container has ended. */
  exitCode(): number {
    return Number(podman('wait', this.name));
  }

  remove(): void {
    podman('rm', '--volumes', this.name);
  }

  isRunning(): boolean {
    return podman('inspect', '--format={{.State.Running}}', this.name) === 'true';
  }

  /** Runs the health check of the image. */
  isHealthy(): boolean {
    return tryPodman('healthcheck', 'run', this.name).isOk;
  }

  /** Returns the output. Throws if the command fails. */
  exec(...command: readonly string[]): string {
    const { isOk, stdout, error } = this.tryExec(...command);
    if (!isOk) throw new Error(`"${command.join(' ')}" failed in ${this.name}: ${stdout}${error}`);
    return stdout.trim();
  }

  tryExec(...command: readonly string[]): CommandResult {
    return tryPodman('exec', this.name, ...command);
  }

  /** The last lines of standard output, and then those of standard error. */
  log(lines = 100): string {
    const { stdout, error } = tryPodman('logs', `--tail=${lines}`, this.name);
    return `${stdout}${error}`.trim();
  }

  /** Waits until the condition is true. Throws as soon as the container has ended. */
  async until(condition: () => boolean, what: string): Promise<void> {
    const deadline = performance.now() + TIMEOUT_MS;
    while (!condition()) {
      if (!this.isRunning()) throw new Error(`${this.name} has ended while the test waited for ${what}`);
      if (performance.now() > deadline) throw new Error(`timed out waiting for ${what} in ${this.name}`);
      await pause(POLL_MS);
    }
  }

  untilHealthy(): Promise<void> {
    return this.until(() => this.isHealthy(), 'the health check');
  }
}
