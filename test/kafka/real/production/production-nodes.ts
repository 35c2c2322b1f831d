/**
 * The combined nodes of docs/production.md on one machine, from that page's own files and commands. Each has a loopback
 * address, and a folder that stands for its root directory. It runs as an ordinary user, as its unit would run it.
 */
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { KAFKA_VERSION, kafkaClassPath } from '../../../../src/jvm/kafka-release.ts';
import { freePortBlock } from '../../../e2e/cluster.ts';
import type { Outcome } from '../../../e2e/program.ts';
import { until } from '../../../e2e/until.ts';
import { runCommand } from '../../../machines/command.ts';
import { CombinedNodes } from '../combined-nodes.ts';
import { LOAD_PARTITIONS, LoadProcess } from '../load/load-process.ts';
import { installPrograms, withoutDns } from './install-programs.ts';
import {
  FILE_NAMES,
  type FileName,
  fileText,
  manualCommand,
  sentWithoutSsh,
  unitValues,
  variablesIn,
} from './manual-files.ts';

const NETWORK = '127.0.77';
const NOBODY = 65534;
const IS_ROOT = process.getuid?.() === 0;
const USER = IS_ROOT ? { uid: NOBODY, gid: NOBODY } : {};
const FOLDERS = [
  '/root',
  '/opt',
  '/etc/quorate',
  ...['lib', 'backups', 'log', 'cache'].map((at) => `/var/${at}/quorate`),
];
const PASSWORD = 'password-of-app';
const COMMAND_TIMEOUT_MS = 400_000;

export class ProductionNodes extends CombinedNodes {
  /** The limit of the nodes that start from now on; null: that of this process. */
  openFiles: number | null = null;
  /** Stands for 9090. The ten ports from here on belong to this cluster. */
  readonly #firstPort: number;
  /** The nodes that systemd would start again, with the timer of that start. */
  readonly #enabled = new Map<number, NodeJS.Timeout | undefined>();
  readonly #loads: LoadProcess[] = [];

  /** Installs the programs, creates the certificates and formats the nodes. */
  static async install(version: string = KAFKA_VERSION): Promise<ProductionNodes> {
    const firstPort = 10 * Math.ceil((await freePortBlock(20)) / 10);
    const nodes = new ProductionNodes(firstPort, await kafkaClassPath(version));
    try {
      await nodes.#install(version);
    } catch (thrown) {
      await nodes.destroy();
      throw thrown;
    }
    return nodes;
  }

  private constructor(firstPort: number, classPath: string) {
    super(
      [1, 2, 3].map((id) => ({ host: `${NETWORK}.${id}`, broker: firstPort + 2, controller: firstPort + 3 })),
      classPath,
    );
    this.#firstPort = firstPort;
  }

  host(id: number): string {
    return `${NETWORK}.${id}`;
  }

  /** The port that stands for one of the manual. Only its last digit counts. */
  port(inManual: number): number {
    return this.#firstPort + (inManual % 10);
  }

  /** Where a path of a node's machine is. */
  path(id: number, onMachine: string): string {
    return join(this.dir, `node-${id}`, onMachine);
  }

  override file(id: number, name: FileName = 'server.properties'): string {
    return this.path(id, `/etc/quorate/${name}`);
  }

  /** Replaces the placeholders, addresses and paths of the manual by those of a node. */
  localized(id: number, text: string): string {
    return text
      .replaceAll('@ID@', `${id}`)
      .replace('@TARGETS@', this.ids.map((each) => `'@HOST${each}@:9190'`).join(', '))
      .replace(/(?<=:\/\/)(?=:)|0\.0\.0\.0/g, '@HOST@')
      .replace(/@HOST(\d?)@/g, (_, other) => this.host(Number(other || id)))
      .replace(/(?<=:)9[01]9\d\b/g, (port) => `${this.port(Number(port))}`)
      .replace(/(?<=^|[\s=>,:"'])\/(etc|var|opt|root)\//gm, (path) => this.path(id, path));
  }

  edit(name: FileName, change: (text: string, id: number) => string, ids: readonly number[] = this.ids): void {
    for (const id of ids) writeFileSync(this.file(id, name), change(readFileSync(this.file(id, name), 'utf8'), id));
  }

  /** Writes the files of the manual. */
  restoreFiles(): void {
    for (const id of this.ids)
      for (const name of FILE_NAMES) writeFileSync(this.file(id, name), this.localized(id, fileText(name)));
  }

  /** Runs a command line in /root of a node, as the service's user but without the unit's variables. */
  shell(id: number, line: string): Promise<Outcome> {
    const options = {
      ...USER,
      cwd: this.path(id, '/root'),
      env: this.#loginVariables(id),
      timeout: COMMAND_TIMEOUT_MS,
    };
    return new Promise((resolve) => {
      const child = execFile('bash', ['--norc', '-c', this.localized(id, line)], options, (error, stdout, stderr) =>
        resolve({ code: child.exitCode, stdout, stderr: child.pid === undefined ? `${error}` : stderr }),
      );
      child.stdin?.end();
    });
  }

  /** Runs a command of `quorate` with a copy of node 1's first file, which no edit breaks. */
  quorate(args: string): Promise<Outcome> {
    return this.shell(1, `quorate ${args} -c /root/server.properties`);
  }

  /** Starts the nodes, and admits the first client. */
  async startAll(): Promise<void> {
    for (const id of this.ids) this.startByQuorate(id);
    await until(() => this.ids.every((id) => this.log(id).includes('Kafka Server started')), 'three brokers');
    await this.untilHealthy();
    await this.#succeed(1, `echo ${PASSWORD} >app.txt; ${manualCommand('users add')}`);
    await this.#succeed(1, manualCommand('User:app'));
    await this.#succeed(1, manualCommand('topics create').replace(/(?<=--partitions )\d+/, `${LOAD_PARTITIONS}`));
  }

  async untilHealthy(): Promise<void> {
    await this.#succeed(1, 'quorate cluster health --wait 120 -c /root/server.properties');
  }

  /** The first client of the manual writes and reads, and opens new producers. A send fails after 30 seconds. */
  async startLoad(): Promise<LoadProcess> {
    const clientFile = join(this.dir, 'app.properties');
    const login = [
      'security.protocol=SASL_SSL',
      'sasl.mechanism=SCRAM-SHA-512',
      `sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="app" password="${PASSWORD}";`,
      'ssl.truststore.type=PEM',
      `ssl.truststore.location=${this.path(1, '/etc/quorate/ca.crt')}`,
    ];
    writeFileSync(clientFile, login.join('\n'));
    const wrapper = ['env', `JAVA_TOOL_OPTIONS=${withoutDns(this.dir)} -Dload.group=app`];
    const timeouts = ['request.timeout.ms=10000', 'delivery.timeout.ms=30000', 'max.block.ms=30000'];
    const load = await LoadProcess.java(this.brokers.join(), timeouts, 'orders', { wrapper, clientFile });
    this.#loads.push(load);
    await load.execute('start', 200);
    await load.execute('startNewClients');
    await load.execute('settle');
    return load;
  }

  /** `systemctl start --no-block quorate` */
  override startByQuorate(id: number): void {
    const env: NodeJS.ProcessEnv = {
      ...this.#loginVariables(id),
      ...variablesIn(this.localized(id, unitValues('Environment').join('\n'))),
      ...variablesIn(readFileSync(this.file(id, 'environment'), 'utf8')),
    };
    const cwd = this.localized(id, unitValues('WorkingDirectory').join());
    const limit = this.openFiles === null ? '' : `ulimit -n ${this.openFiles} && `;
    const child = this.spawn(id, 'sh', ['-c', `${limit}exec ${unitValues('ExecStart').join(' ')}`], {
      ...USER,
      cwd,
      env,
    });
    clearTimeout(this.#enabled.get(id));
    this.#enabled.set(id, undefined);
    child.once('exit', (code) => {
      if (!this.#enabled.has(id) || unitValues('RestartPreventExitStatus').includes(`${code}`)) return;
      const delayMs = 1000 * Number.parseInt(unitValues('RestartSec').join(), 10);
      this.#enabled.set(
        id,
        setTimeout(() => this.startByQuorate(id), delayMs),
      );
    });
  }

  /** With SIGTERM: `systemctl stop quorate` */
  override stop(id: number, signal: NodeJS.Signals): Promise<number | null> {
    clearTimeout(this.#enabled.get(id));
    this.#enabled.delete(id);
    return super.stop(id, signal);
  }

  /** Copies the logs of the nodes to the folder in KEEP_LOGS, if that is set. */
  override async destroy(): Promise<void> {
    for (const load of this.#loads) load.stop();
    const { KEEP_LOGS } = process.env;
    const logs = readdirSync(this.dir).filter((name) => name.endsWith('.log'));
    if (KEEP_LOGS) for (const name of logs) cpSync(join(this.dir, name), join(KEEP_LOGS, name));
    await super.destroy();
  }

  async #install(version: string): Promise<void> {
    await installPrograms(this.dir, version);
    for (const id of this.ids) {
      for (const folder of FOLDERS) mkdirSync(this.path(id, folder), { recursive: true, mode: 0o700 });
      for (const name of ['quorate', 'kafka']) symlinkSync(join(this.dir, name), this.path(id, `/opt/${name}`));
      for (const name of ['node.pem', 'ca.crt'])
        writeFileSync(this.path(id, `/etc/quorate/${name}`), '', { mode: 0o640 });
    }
    this.restoreFiles();
    cpSync(this.file(1), this.path(1, '/root/server.properties'));
    if (IS_ROOT) runCommand(['chown', '-R', `${NOBODY}:${NOBODY}`, this.dir]);
    // A node must not be able to create a mistyped folder beside its own.
    if (IS_ROOT) runCommand(['sh', '-c', 'chmod 555 "$0"/node-*/var "$0"/node-*/var/*', this.dir]);
    await this.#succeed(1, manualCommand('certs init'));
    const clusterId = (await this.#succeed(1, manualCommand('random-uuid'))).trim();
    const sending = ['>/etc/quorate/node.pem', '>/etc/quorate/ca.crt'].map(manualCommand).map(sentWithoutSsh);
    const script = [...sending, manualCommand('storage format')]
      .join(' && ')
      .replace('runuser -u quorate -- ', '')
      .replace(/--release-version \S+ /, '')
      .replace('CLUSTER_ID', clusterId);
    await Promise.all(this.ids.map((id) => this.#succeed(id, script)));
  }

  #loginVariables(id: number): NodeJS.ProcessEnv {
    const { PATH, JAVA_HOME } = process.env;
    return { PATH: `${this.path(id, '/opt/quorate/bin')}:${PATH}`, HOME: this.path(id, '/root'), JAVA_HOME };
  }

  async #succeed(id: number, line: string): Promise<string> {
    const { code, stdout, stderr } = await this.shell(id, line);
    if (code !== 0) throw new Error(`"${line}" ended with ${code} on node ${id}:\n${stdout}${stderr}`);
    return stdout;
  }
}
