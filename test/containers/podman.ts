/** Runs podman with a store and settings of its own, so that the tests never touch the user's images or containers. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { type Command, type CommandResult, runCommand, tryCommand } from '../machines/command.ts';

/** The images, and what they are made of. Later runs reuse it. */
export const CACHE: string = resolve(process.env.QUORATE_CONTAINER_CACHE || join(tmpdir(), 'quorate-containers'));

const [SETTINGS, STORAGE] = [join(CACHE, 'containers.conf'), join(CACHE, 'storage.conf')];

/** Put this before a command that runs podman. The tests run the health checks, so podman needs no timers for them. */
export const WITH_PODMAN: Command = [
  'env',
  `CONTAINERS_CONF=${SETTINGS}`,
  `CONTAINERS_STORAGE_CONF=${STORAGE}`,
  'DISABLE_HC_SYSTEMD=true',
];

/** These settings need no systemd on the host, and no high limits. */
export function configurePodman(): void {
  const path = (name: string): string => JSON.stringify(join(CACHE, name));
  const settings = [
    '[containers]',
    'default_ulimits = ["nofile=16384:16384", "nproc=4096:4096"]',
    'log_driver = "k8s-file"',
    '[engine]',
    'runtime = "runc"',
    'cgroup_manager = "cgroupfs"',
    'events_logger = "file"',
    `tmp_dir = ${path('tmp')}`,
    '[network]',
    // Compose needs its name service.
    'network_backend = "netavark"',
    `network_config_dir = ${path('networks')}`,
  ];
  const storage = ['[storage]', 'driver = "overlay"', `graphroot = ${path('store')}`, `runroot = ${path('run')}`];
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(SETTINGS, `${settings.join('\n')}\n`);
  writeFileSync(STORAGE, `${storage.join('\n')}\n`);
}

/** Returns the output. Throws if podman fails. */
export function podman(...args: readonly string[]): string {
  return runCommand([...WITH_PODMAN, 'podman', ...args]).trim();
}

export function tryPodman(...args: readonly string[]): CommandResult {
  return tryCommand([...WITH_PODMAN, 'podman', ...args]);
}
