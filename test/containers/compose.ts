/** Creates the containers of a Compose file as Compose would. A key that it does not know fails the test. */
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { z } from 'zod';
import { NODE_IDS, type NodeId } from '../machines/addresses.ts';
import { type Container, environmentFlags } from './container.ts';
import type { Hosts } from './hosts.ts';

const list = z.array(z.string()).default([]);
const SERVICE = z.strictObject({
  image: z.string(),
  environment: z.record(z.string(), z.coerce.string()),
  stop_grace_period: z.string().regex(/^\d+s$/),
  read_only: z.boolean().default(false),
  tmpfs: list,
  volumes: list,
  cap_drop: list,
  security_opt: list,
  // The tests build the images, restart the containers, and connect from inside the network.
  build: z.unknown().optional(),
  pull_policy: z.unknown().optional(),
  restart: z.unknown().optional(),
  ports: z.unknown().optional(),
});

export type Variables = Readonly<Record<string, string>>;

/** The services `PREFIX-1` to `PREFIX-3`, each on its own machine. */
export class ComposeServices {
  readonly #hosts: Hosts;
  readonly #file: string;
  readonly #prefix: string;

  constructor(hosts: Hosts, file: string, prefix: string) {
    this.#hosts = hosts;
    this.#file = `deploy/compose/${file}`;
    this.#prefix = prefix;
    for (const id of NODE_IDS) hosts.addName(`${prefix}-${id}`, id);
  }

  /** `variables`: those of the shell that runs Compose. `flags` are added to those that follow from the file. */
  start(id: NodeId, variables: Variables, flags: readonly string[] = []): Container {
    const hostname = `${this.#prefix}-${id}`;
    const { services } = parse(readFileSync(this.#file, 'utf8'), { merge: true });
    // Only Compose itself can evaluate the check in `stdin_open`.
    const text = JSON.stringify({ ...services[hostname], stdin_open: undefined });
    const service = SERVICE.parse(JSON.parse(interpolate(text, variables)));
    const own = [
      ...environmentFlags(service.environment),
      `--stop-timeout=${Number.parseInt(service.stop_grace_period, 10)}`,
      `--read-only=${service.read_only}`,
      // Unlike podman, Docker forbids programs in a tmpfs by default.
      ...service.tmpfs.map((mount) => `--tmpfs=${mount.includes(':') ? mount : `${mount}:noexec`}`),
      ...service.volumes.map((mount) => `--volume=${mount.replace(/^[^:]+/, (name) => this.#hosts.volume(name))}`),
      ...service.cap_drop.map((capability) => `--cap-drop=${capability}`),
      ...service.security_opt.map((option) => `--security-opt=${option.replace(/:true$/, '')}`),
    ];
    return this.#hosts.start(id, { hostname, image: service.image, flags: [...own, ...flags], args: [] });
  }
}

/** Replaces `${NAME}`, `${NAME:-default}` and `${NAME:?error}`. */
export function interpolate(text: string, variables: Variables): string {
  return text.replace(/\$\{(\w+)(?::-([^}]*)|:\?[^}]*)?\}/g, (_, name: string, otherwise: string | undefined) => {
    const value = variables[name] ?? otherwise;
    if (value === undefined) throw new Error(`the Compose file needs the variable ${name}`);
    return value;
  });
}
