/** Three machines with systemd, on which the commands of the manual run. They have no SSH, so podman copies. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename, posix } from 'node:path';
import { onTestFinished } from 'vitest';
import { KAFKA_VERSION } from '../../src/jvm/kafka-release.ts';
import { type Outcome, Program } from '../e2e/program.ts';
import { addressOf, NODE_IDS } from '../machines/addresses.ts';
import { runCommand } from '../machines/command.ts';
import type { Container } from './container.ts';
import { Hosts } from './hosts.ts';
import { ARCHIVE, MACHINE_IMAGE, VERSION } from './images.ts';
import { podman, WITH_PODMAN } from './podman.ts';

export type Id = (typeof NODE_IDS)[number];
const COMMAND_TIMEOUT_MS = 300_000;

export interface Step {
  /** The sentence above the commands. */
  readonly where: string;
  readonly commands: readonly string[];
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
  readonly hosts: Hosts = new Hosts();
  readonly #machines: Readonly<Record<Id, Container>>;
  #clusterId = '';

  static async boot(): Promise<ManualCluster> {
    const cluster = new ManualCluster();
    for (const machine of Object.values(cluster.#machines))
      await machine.until(() => machine.tryExec('systemctl', 'is-active', 'multi-user.target').isOk, 'systemd');
    // The image has Kafka unpacked. A fresh machine has only its download.
    await cluster.#onEach(`tar -c -C /opt kafka | gzip -1 >kafka_2.13-${KAFKA_VERSION}.tgz; rm -r /opt/kafka`);
    return cluster;
  }

  private constructor() {
    for (const id of NODE_IDS) this.hosts.addName(`kafka-${id}`, id);
    const flags = ['--systemd=always', '--cap-add=SYS_ADMIN', `--volume=${ARCHIVE}:/root/${basename(ARCHIVE)}:ro`];
    const start = (id: Id): Container =>
      this.hosts.start(id, { hostname: `kafka-${id}`, image: MACHINE_IMAGE, flags, args: [] });
    this.#machines = { 1: start(1), 2: start(2), 3: start(3) };
  }

  async follow(steps: readonly Step[]): Promise<void> {
    for (const { where, commands } of steps) {
      for (const command of commands) {
        if (where.startsWith('On each node')) await Promise.all(NODE_IDS.map((id) => this.#type(id, command)));
        else if (where.startsWith('On `kafka-1`')) await this.#type(1, command);
        else this.#typeForPrometheus(command);
      }
    }
  }

  tryShell(id: Id, script: string): Promise<Outcome> {
    const [program = '', ...args] = [...WITH_PODMAN, 'podman', 'exec', '--workdir=/root', this.#machines[id].name];
    const options = { timeout: COMMAND_TIMEOUT_MS, maxBuffer: Infinity };
    return new Promise((resolve) => {
      const child = execFile(program, [...args, 'bash', '-ec', script], options, (_error, stdout, stderr) =>
        resolve({ code: child.killed ? null : child.exitCode, stdout, stderr }),
      );
    });
  }

  /** Returns the output. Throws if the script fails. */
  async shell(id: Id, script: string): Promise<string> {
    const { code, stdout, stderr } = await this.tryShell(id, script);
    if (code === 0) return stdout;
    const journal = await this.tryShell(id, 'journalctl -u quorate -o cat -n 15');
    throw new Error(`"${script}" ended with ${code} on node ${id}: ${stdout}${stderr}\n${journal.stdout}`);
  }

  async #onEach(script: string): Promise<void> {
    await Promise.all(NODE_IDS.map((id) => this.shell(id, script)));
  }

  queryPrometheus(query: string): string {
    return runCommand([...this.#onClients, 'promtool', 'query', 'instant', 'http://127.0.0.1:9090', query]);
  }

  get #onClients(): readonly string[] {
    return ['nsenter', `--net=${this.hosts.site.network.path('clients')}`];
  }

  async #type(id: Id, written: string): Promise<void> {
    // These are the page's three combined nodes, without racks.
    if (written.includes('certs issue broker')) return;
    const command = written
      .replace('--role ROLE', '--role both')
      .replace('--rack ZONE ', '')
      .replaceAll('ROLE', 'controller')
      .replace(/\bID\b/g, String(id))
      .replaceAll('VERSION-linux-x64', `${VERSION}-linux-${process.arch}`)
      .replace('CLUSTER_ID', this.#clusterId);
    const [, remote, redirection] = /^ssh kafka-1 (.*) (>.*)$/.exec(command) ?? [];
    const script = remote === undefined ? command : `printf %s '${await this.shell(1, remote)}' ${redirection}`;
    const output = await this.shell(id, script);
    if (command.endsWith('random-uuid')) this.#clusterId = output.trim();
  }

  /** The host's Prometheus runs on the clients' machine, where it gets an /etc/hosts of its own. */
  #typeForPrometheus(command: string): void {
    const { dir } = this.hosts.site;
    const [, paths] = /^scp root@kafka-1:(\S+) \.$/.exec(command) ?? [];
    if (paths !== undefined) {
      for (const path of runCommand(['bash', '-c', `echo ${paths}`])
        .trim()
        .split(' '))
        podman('cp', `${this.#machines[1].name}:${posix.resolve('/root', path)}`, dir);
      return;
    }
    const names = NODE_IDS.map((id) => `${addressOf(id)} kafka-${id}`).join('\n');
    const script = `cd ${dir}; echo "${names}" >hosts; mount --bind hosts /etc/hosts; exec ${command} --storage.tsdb.path=metrics`;
    const prometheus = Program.shell(`${this.#onClients.join(' ')} unshare --mount sh -ec '${script}'`);
    onTestFinished(async () => void (await prometheus.stop()));
  }
}
