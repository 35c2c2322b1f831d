/** Runs containers on the [machines](../machines/README.md), and removes them with their volumes after the test. */
import { basename } from 'node:path';
import { onTestFinished } from 'vitest';
import { addressOf, type MachineId, NODE_IDS, type NodeId } from '../machines/addresses.ts';
import { isAbandoned, Site } from '../machines/site.ts';
import { Container, type ContainerSpec } from './container.ts';
import { podman } from './podman.ts';

/** Its value is the name of the site. */
const LABEL = 'quorate-test';

export class Hosts {
  readonly site: Site;
  readonly #name: string;
  readonly #addresses = new Map<string, string>();
  readonly #volumes = new Set<string>();
  readonly #containers: Container[] = [];

  /** Call it in a test. If that fails, the logs of its containers are printed. */
  constructor(nodes: readonly NodeId[] = NODE_IDS) {
    this.site = Site.create(nodes);
    this.#name = basename(this.site.dir);
    removeAll(isAbandoned);
    onTestFinished(({ task }) => {
      if (task.result?.state === 'fail') for (const each of this.#containers) console.error(each.name, each.log());
      removeAll((site) => site === this.#name);
      this.site.remove();
    });
  }

  /** Containers that are created later find the machine by this name. */
  addName(name: string, machine: MachineId): void {
    this.#addresses.set(name, addressOf(machine));
  }

  /** The name of a volume in podman. As in Docker, a new one gets its owner and mode from the image. */
  volume(name: string): string {
    const volume = `${this.#name}-${name}`;
    if (!this.#volumes.has(name)) podman('volume', 'create', `--label=${LABEL}=${this.#name}`, volume);
    this.#volumes.add(name);
    return volume;
  }

  start(machine: MachineId, { hostname, image, flags, args }: ContainerSpec): Container {
    const container = new Container(`${this.#name}-${hostname}-${this.#containers.length}`);
    podman(
      'run',
      '--detach',
      '--pull=never',
      `--name=${container.name}`,
      `--label=${LABEL}=${this.#name}`,
      `--hostname=${hostname}`,
      `--network=ns:${this.site.network.path(machine)}`,
      '--dns=none',
      ...[...this.#addresses].map(([name, address]) => `--add-host=${name}:${address}`),
      // Docker and Kubernetes add no writable /tmp to a read-only root, and no name for the user.
      '--read-only-tmpfs=false',
      '--passwd=false',
      ...flags,
      image,
      ...args,
    );
    this.#containers.push(container);
    return container;
  }
}

function removeAll(isRemoved: (site: string) => boolean): void {
  const names = (list: readonly string[], nameField: string): readonly string[] =>
    podman(...list, `--filter=label=${LABEL}`, `--format={{index .Labels "${LABEL}"}} {{.${nameField}}}`)
      .split('\n')
      .map((line) => line.split(' '))
      .flatMap(([site = '', name = '']) => (isRemoved(site) ? [name] : []));
  for (const name of names(['ps', '--all'], 'Names')) podman('rm', '--force', '--time=0', '--volumes', name);
  for (const name of names(['volume', 'ls'], 'Name')) podman('volume', 'rm', name);
}
