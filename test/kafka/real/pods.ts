/**
 * Runs programs as if in the pods of a StatefulSet, without a container runtime. Each pod has an address, a host name,
 * a volume and a root directory, in which the host's programs are mounted read-only.
 */
import { chmodSync, chownSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { addressOf, type MachineId, NODE_IDS } from '../../machines/addresses.ts';
import type { Command } from '../../machines/command.ts';
import type { Machines } from '../../machines/machines.ts';

/** The number of a pod in its StatefulSet. The pod `client` is not in it, and has no volume. */
export type PodId = number | 'client';

export interface PodNames {
  readonly statefulSet: string;
  /** What follows the name of a pod in its full name. */
  readonly domain: string;
}

export interface Container {
  readonly command: Command;
  readonly user: number;
  readonly env?: Readonly<Record<string, string>>;
  /** Files and directories of the host, by their paths in the container. */
  readonly mounts?: Readonly<Record<string, string>>;
}

export const ORDINALS: readonly number[] = NODE_IDS.map((node) => node - 1);
/** The command of Quorate's images. */
export const ENTRYPOINT: Command = ['/opt/node', '--v8-pool-size=0', '/app/dist/program/main.js'];

export class Pods {
  readonly #machines: Machines;
  readonly #names: PodNames;
  /** What the image has. */
  readonly #image: Readonly<Record<string, string>>;

  /** `image`: more directories of the host that all containers can read, by their paths there. */
  constructor(machines: Machines, names: PodNames, image: Readonly<Record<string, string>>) {
    this.#machines = machines;
    this.#names = names;
    const hosts = join(machines.dir, 'hosts');
    const pods = [...ORDINALS, 'client' as const];
    const lines = pods.map((pod) => `${addressOf(machineOf(pod))} ${this.hostOf(pod)} ${this.nameOf(pod)}`);
    writeFileSync(hosts, `${['127.0.0.1 localhost', ...lines].join('\n')}\n`);
    const system = { '/usr': '/usr', '/etc': '/etc', '/etc/hosts': hosts };
    this.#image = { ...system, '/app': process.cwd(), '/opt/node': process.execPath, ...image };
    for (const pod of pods) {
      const root = this.#rootOf(pod);
      for (const folder of ['tmp', 'opt', 'proc', 'dev']) mkdirSync(join(root, folder), { recursive: true });
      chmodSync(join(root, 'tmp'), 0o1777);
      for (const folder of ['bin', 'sbin', 'lib', 'lib64']) symlinkSync(`usr/${folder}`, join(root, folder));
      writeFileSync(join(root, 'opt', 'node'), '');
    }
  }

  nameOf(pod: PodId): string {
    return pod === 'client' ? pod : `${this.#names.statefulSet}-${pod}`;
  }

  hostOf(pod: PodId): string {
    return `${this.nameOf(pod)}.${this.#names.domain}`;
  }

  /** The root of the pod's volume on the host. */
  volumeOf(ordinal: number): string {
    return this.#machines.diskOf(NODE_IDS[ordinal] ?? 1);
  }

  /** Does to a new volume what Kubernetes does for `fsGroup`. */
  giveVolumeTo(ordinal: number, group: number): void {
    chownSync(this.volumeOf(ordinal), 0, group);
    chmodSync(this.volumeOf(ordinal), 0o2775);
  }

  /** The command that runs a container. Its mounts end with its process, which keeps the id of the command. */
  commandOf(pod: PodId, { command, user, env = {}, mounts = {} }: Container): Command {
    const root = this.#rootOf(pod);
    const bind = (flags: string, paths: Readonly<Record<string, string>>): readonly string[] =>
      Object.entries(paths).map(([inside, outside]) => {
        if (!existsSync(join(root, inside)) && dirname(inside) !== '/etc')
          mkdirSync(join(root, inside), { recursive: true });
        return `mount ${flags} '${outside}' '${join(root, inside)}'`;
      });
    const script = [
      ...bind('--bind -o ro', this.#image),
      ...bind('--rbind', { '/proc': '/proc', '/dev': '/dev' }),
      ...bind('--bind', mounts),
      `hostname ${this.nameOf(pod)}`,
      `exec chroot --userspec=${user}:${user} --groups=${user} '${root}' "$@"`,
    ];
    const variables = Object.entries({ PATH: '/usr/bin', ...env }).map(([name, value]) => `${name}=${value}`);
    const namespaces = [...this.#machines.wrapper(machineOf(pod)), 'unshare', '--mount', '--uts'];
    return [...namespaces, 'sh', '-ec', script.join('\n'), 'sh', 'env', '-i', ...variables, ...command];
  }

  #rootOf(pod: PodId): string {
    return join(this.#machines.dir, `root-${pod}`);
  }
}

function machineOf(pod: PodId): MachineId {
  return pod === 'client' ? 'clients' : (NODE_IDS[pod] ?? 1);
}
