/** Docker Compose itself, at podman's service. Both run on the clients' machine, which gets the published ports. */
import { execFile, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished } from 'vitest';
import { pause, until } from '../e2e/until.ts';
import { type Command, runCommand, tryCommand } from '../machines/command.ts';
import type { Variables } from './compose.ts';
import type { Hosts } from './hosts.ts';
import { WITH_PODMAN } from './podman.ts';

const CHECK_INTERVAL_MS = 3_000;

export class ComposeEngine {
  readonly #ip: Command;
  readonly #podman: Command;
  readonly #compose: Command;

  /** The project is removed after the test. */
  static async start(hosts: Hosts, file: string, variables: Variables): Promise<ComposeEngine> {
    const socket = join(hosts.site.dir, 'podman.sock');
    const engine = new ComposeEngine(hosts, file, { ...variables, DOCKER_HOST: `unix://${socket}` });
    const [program = '', ...args] = [...engine.#podman, 'system', 'service', '--time=0', `unix://${socket}`];
    const service = spawn(program, args, { stdio: ['ignore', 'ignore', 'inherit'] });
    onTestFinished(({ task }) => {
      if (task.result?.state === 'fail') console.error(engine.run('logs', '--tail=20'));
      engine.run('down', '--volumes', '--timeout=0');
      service.kill();
    });
    await until(() => existsSync(socket), "podman's service");
    // A killed test leaves its project.
    engine.run('down', '--volumes', '--timeout=0');
    return engine;
  }

  private constructor({ site }: Hosts, file: string, variables: Variables) {
    // `ip netns exec` would hide the cgroups.
    const onMachine = ['nsenter', `--net=${site.network.path('clients')}`];
    const settings = Object.entries(variables).map(([name, value]) => `${name}=${value}`);
    this.#ip = [...onMachine, 'ip'];
    this.#podman = [...onMachine, ...WITH_PODMAN, 'podman'];
    this.#compose = [...onMachine, 'env', ...settings, 'docker-compose', '-f', `deploy/compose/${file}`];
  }

  run(...args: Command): string {
    return runCommand([...this.#compose, ...args]);
  }

  /** Runs `up --wait`. Without systemd, podman makes a health check only when it is asked to. */
  async up(...services: readonly string[]): Promise<void> {
    const [program = '', ...args] = [
      ...this.#compose,
      'up',
      '--wait',
      '--wait-timeout=180',
      '--pull=never',
      ...services,
    ];
    const up = promisify(execFile)(program, args);
    while ((await Promise.race([up, pause(CHECK_INTERVAL_MS)])) === undefined) {
      const running = this.run('ps', '--quiet').split('\n').filter(Boolean);
      // Compose reads the results.
      for (const id of running) tryCommand([...this.#podman, 'healthcheck', 'run', id]);
    }
    this.#pinBridgeAddresses();
  }

  /**
   * The bridge of netavark 1.4 takes its MAC address from one container's link, and changes it when that container
   * ends. The others then cannot reach the name service until their ARP entries expire.
   */
  #pinBridgeAddresses(): void {
    const bridges: readonly { readonly ifname: string; readonly address: string }[] = JSON.parse(
      runCommand([...this.#ip, '-json', 'link', 'show', 'type', 'bridge']),
    );
    for (const { ifname, address } of bridges) runCommand([...this.#ip, 'link', 'set', ifname, 'address', address]);
  }
}
