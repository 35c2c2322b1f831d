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
/** The reader's own machine, which has the CA's key. */
export const OWN_MACHINE: NodeId = 12;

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

export function stepsOf(heading: string, page = 'docs/production.md'): readonly Step[] {
  const sections = readFileSync(page, 'utf8').split(/\n##+ /);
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

  /** Also boots {@link OWN_MACHINE}. It may log in to all others by SSH, and none of them to any machine. */
  static async bootWithOwnMachine(ids: readonly NodeId[] = NODE_IDS): Promise<ManualCluster> {
    const cluster = await ManualCluster.boot([...ids, OWN_MACHINE]);
    await Promise.all([...ids, 'clients' as const].map((id) => cluster.shell(id, 'rm .ssh/id_*')));
    return cluster;
  }

  private constructor(ids: readonly NodeId[]) {
    this.hosts = new Hosts(ids);
    for (const id of ids) this.hosts.addName(`kafka-${id}`, id);
    this.hosts.addName('prometheus', 'clients');
    const flags = ['--systemd=always', '--cap-add=SYS_ADMIN', `--volume=${ARCHIVE}:/root/${basename(ARCHIVE)}:ro`];
    for (const id of [...ids, 'clients'] as const)
      this.#machines.set(id, this.hosts.start(id, { hostname: `kafka-${id}`, image: MACHINE_IMAGE, flags, args: [] }));
  }

  /** Types each command where its sentence says. "Each node" means each of `nodes`. */
  async follow(steps: readonly Step[], nodes: readonly Node[]): Promise<void> {
    for (const { where, commands } of steps) {
      const targets = nodes.filter(({ role }) => {
        if (where.startsWith('On each controller')) return role !== 'broker';
        return role === 'broker' || !where.startsWith('On each broker');
      });
      for (const command of commands) {
        if (where.startsWith('On each '))
          await Promise.all(targets.map((node) => this.#type(node.id, filledIn(command, node))));
        else if (/^On your own machine.* for each node\./.test(where))
          for (const node of nodes) await this.#type(OWN_MACHINE, filledIn(command, node));
        else if (where.startsWith('On your own machine')) await this.#type(OWN_MACHINE, command);
        else if (where.startsWith('On `kafka-1`')) await this.#type(1, command);
        else if (where.startsWith('On the machine of Prometheus')) await this.#typeForPrometheus(command);
        else throw new Error(`the manual does not say where to run "${command}"`);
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

  async #type(id: NodeId, written: string): Promise<void> {
    const command = written
      .replaceAll('VERSION-linux-x64', `${VERSION}-linux-${process.arch}`)
      .replace('CLUSTER_ID', this.#clusterId);
    const output = await this.shell(id, command);
    if (command.endsWith('random-uuid')) this.#clusterId = output.trim();
  }

  /** Prometheus keeps its terminal, so it runs in the background. */
  async #typeForPrometheus(command: string): Promise<void> {
    await this.shell('clients', command.startsWith('prometheus ') ? `${command} >prometheus.log 2>&1 &` : command);
  }
}

function filledIn(command: string, { id, role, zone }: Node): string {
  return command
    .replace('--role ROLE', `--role ${role}`)
    .replace('--rack ZONE ', zone === null ? '' : `--rack ${zone} `)
    .replaceAll('ROLE', role === 'both' ? 'controller' : role)
    .replace(/\bID\b/g, String(id));
}

/** The same steps with other commands. null leaves one out. */
export function edited(steps: readonly Step[], edit: (command: string) => string | null): readonly Step[] {
  return steps.map(({ where, commands }) => ({ where, commands: commands.flatMap((command) => edit(command) ?? []) }));
}
