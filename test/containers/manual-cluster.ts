/** Machines with systemd and SSH, on which the commands of the manual run as they are written. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { must } from '../../src/base/assert.ts';
import { KAFKA_VERSION } from '../../src/jvm/kafka-release.ts';
import type { Outcome } from '../e2e/program.ts';
import { type MachineId, NODE_IDS, type NodeId } from '../machines/addresses.ts';
import type { Container } from './container.ts';
import { Hosts } from './hosts.ts';
import { ARCHIVE, MACHINE_IMAGE, VERSION } from './images.ts';
import { WITH_PODMAN } from './podman.ts';

const COMMAND_TIMEOUT_MS = 600_000;

export interface Step {
  /** The sentence above the commands. */
  readonly where: string;
  readonly commands: readonly string[];
}

/** What the reader puts in for the placeholders of docs/production.md. */
export interface Node {
  readonly id: NodeId;
  readonly role: 'controller' | 'broker' | 'both';
  /** null: the reader leaves the option out. */
  readonly zone: string | null;
}

export function stepsOf(heading: string): readonly Step[] {
  const sections = readFileSync('docs/production.md', 'utf8').split('\n## ');
  const section = sections.find((each) => each.startsWith(heading)) ?? '';
  return [...section.matchAll(/^(.+)\n\n((?: {4}.*\n)+)/gm)].map(([, where = '', block = '']) => ({
    where,
    commands: block.trim().split(/\n +/),
  }));
}

export class ManualCluster {
  readonly hosts: Hosts;
  readonly #machines = new Map<MachineId, Container>();
  #clusterId = '';

  /** Boots a machine for each id. Prometheus and the applications have one more, which is called `clients`. */
  static async boot(ids: readonly NodeId[] = NODE_IDS): Promise<ManualCluster> {
    const cluster = new ManualCluster(ids);
    for (const machine of cluster.#machines.values())
      await machine.until(() => machine.tryExec('systemctl', 'is-active', 'multi-user.target').isOk, 'systemd');
    // The image has Kafka unpacked. A fresh machine has only its download.
    const pack = `tar -c -C /opt kafka | gzip -1 >kafka_2.13-${KAFKA_VERSION}.tgz; rm -r /opt/kafka`;
    await Promise.all(ids.map((id) => cluster.shell(id, pack)));
    return cluster;
  }

  private constructor(ids: readonly NodeId[]) {
    this.hosts = new Hosts(ids);
    for (const id of ids) this.hosts.addName(`kafka-${id}`, id);
    const flags = ['--systemd=always', '--cap-add=SYS_ADMIN', `--volume=${ARCHIVE}:/root/${basename(ARCHIVE)}:ro`];
    for (const id of [...ids, 'clients'] as const)
      this.#machines.set(id, this.hosts.start(id, { hostname: `kafka-${id}`, image: MACHINE_IMAGE, flags, args: [] }));
  }

  /** Types each command where its sentence says. "Each node" means each of `nodes`. */
  async follow(steps: readonly Step[], nodes: readonly Node[]): Promise<void> {
    for (const { where, commands } of steps) {
      for (const command of commands) {
        if (where.startsWith('On each node')) await Promise.all(nodes.map((node) => this.#typeOn(node, command)));
        else if (where.startsWith('On `kafka-1`')) await this.#typeOnFirst(command);
        else await this.#typeForPrometheus(command);
      }
    }
  }

  tryShell(id: MachineId, script: string): Promise<Outcome> {
    const { name } = must(this.#machines.get(id), `machine ${id} was booted`);
    const [program = '', ...args] = [...WITH_PODMAN, 'podman', 'exec', '--workdir=/root', name];
    const options = { timeout: COMMAND_TIMEOUT_MS, maxBuffer: Infinity };
    return new Promise((resolve) => {
      const child = execFile(program, [...args, 'bash', '-ec', script], options, (_error, stdout, stderr) =>
        resolve({ code: child.killed ? null : child.exitCode, stdout, stderr }),
      );
    });
  }

  /** Returns the output. Throws if the script fails. */
  async shell(id: MachineId, script: string): Promise<string> {
    const { code, stdout, stderr } = await this.tryShell(id, script);
    if (code === 0) return stdout;
    const journal = await this.tryShell(id, 'journalctl -u quorate -o cat -n 15');
    throw new Error(`"${script}" ended with ${code} on machine ${id}: ${stdout}${stderr}\n${journal.stdout}`);
  }

  /** The answer is empty while Prometheus starts. */
  async queryPrometheus(query: string): Promise<string> {
    return (await this.tryShell('clients', `promtool query instant http://127.0.0.1:9090 '${query}'`)).stdout;
  }

  async #typeOn({ id, role, zone }: Node, written: string): Promise<void> {
    const command = written
      .replace('--role ROLE', `--role ${role}`)
      .replace('--rack ZONE ', zone === null ? '' : `--rack ${zone} `)
      .replaceAll('ROLE', role === 'both' ? 'controller' : role)
      .replace(/\bID\b/g, String(id))
      .replaceAll('VERSION-linux-x64', `${VERSION}-linux-${process.arch}`)
      .replace('CLUSTER_ID', this.#clusterId);
    await this.shell(id, command);
  }

  async #typeOnFirst(command: string): Promise<void> {
    const output = await this.shell(1, command);
    if (command.endsWith('random-uuid')) this.#clusterId = output.trim();
  }

  /** Prometheus keeps its terminal, so it runs in the background. */
  async #typeForPrometheus(command: string): Promise<void> {
    await this.shell('clients', command.startsWith('prometheus ') ? `${command} >prometheus.log 2>&1 &` : command);
  }
}
