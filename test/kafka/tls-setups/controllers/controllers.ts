/** A controller of Kafka and one of Quorate. Their files differ only in the ports and the directory. */
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '../../../../src/base/assert.ts';
import { KAFKA_VERSION } from '../../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../../e2e/cluster.ts';
import { Program } from '../../../e2e/program.ts';
import { until } from '../../../e2e/until.ts';
import type { KafkaEnds } from '../kafka-ends.ts';
import { NODE_ID } from './draw-changes.ts';
import type { ControllerFile } from './draw-file.ts';
import { SCRAM_USERS } from './draw-logins.ts';
import { HOST } from './session.ts';

const DATA = 'data';
const FORMAT_OPTIONS = [
  ...['--cluster-id', 'AAAAAAAAQACAAAAAAAAAAQ', '--release-version', KAFKA_VERSION.replace(/\.\d+$/, '')],
  ...SCRAM_USERS.flatMap(([mechanism, name]) => ['--add-scram', `${mechanism}=[name=${name},password=${name}-pw]`]),
];
/** They save time: Kafka would start more threads, and delay each refused login. */
const QUICK = { 'num.network.threads': '1', 'num.io.threads': '2', 'connection.failed.authentication.delay.ms': '0' };

export interface NodeFiles {
  readonly dir: string;
  readonly properties: string;
  readonly jaasFile: string | null;
  portOf(listener: string): number;
}

export async function writeFiles(
  dir: string,
  file: Pick<ControllerFile, 'listeners' | 'settings' | 'jaasFile'>,
): Promise<NodeFiles> {
  const names = file.listeners.map(({ name }) => name);
  const ports = await freePorts(names.length);
  const settings = {
    'process.roles': 'controller',
    'node.id': `${NODE_ID}`,
    'log.dirs': join(dir, DATA),
    'controller.quorum.voters': `${NODE_ID}@${HOST}:${ports[0]}`,
    listeners: names.map((name, at) => `${name}://${HOST}:${ports[at]}`).join(','),
    ...QUICK,
    ...file.settings,
  };
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value.replaceAll('\n', '\\n')}\n`);
  const [properties, jaasFile] = [join(dir, 'server.properties'), join(dir, 'jaas.conf')];
  mkdirSync(dir, { recursive: true });
  writeFileSync(properties, lines.join(''));
  if (file.jaasFile !== null) writeFileSync(jaasFile, file.jaasFile);
  const portOf = (listener: string): number => must(ports[names.indexOf(listener)], `there is no listener ${listener}`);
  return { dir, properties, jaasFile: file.jaasFile === null ? null : jaasFile, portOf };
}

/** `format` and `start` return why they have failed, or null. */
export interface Controller {
  readonly files: NodeFiles;
  format(): Promise<string | null>;
  /** Returns when the controller is active, and has applied its metadata. */
  start(): Promise<string | null>;
  stop(): Promise<void>;
}

export class KafkaController implements Controller {
  readonly files: NodeFiles;
  readonly #jvm: KafkaEnds;

  constructor(files: NodeFiles, jvm: KafkaEnds) {
    this.files = files;
    this.#jvm = jvm;
  }

  format(): Promise<string | null> {
    return this.#problemOf('format', '--config', this.files.properties, ...FORMAT_OPTIONS);
  }

  start(): Promise<string | null> {
    return this.#problemOf('start', this.files.properties, this.files.jaasFile ?? '-');
  }

  /** Kafka applies a change only some time after its response. */
  async untilApplied(): Promise<void> {
    assert.equal(await this.#problemOf('catch up'), null);
  }

  async stop(): Promise<void> {
    assert.equal(await this.#problemOf('stop'), null);
  }

  async #problemOf(...words: readonly string[]): Promise<string | null> {
    const { isOk, text } = await this.#jvm.ask(...words);
    return isOk ? null : text;
  }
}

export class QuorateController implements Controller {
  readonly files: NodeFiles;
  readonly checkout: string;
  readonly #formatted: string;
  #server: Program | null = null;

  /** Formats one data directory that all set-ups copy, which saves each a process. Returns its path. */
  static async formatOnce(dir: string, checkout: string): Promise<string> {
    rmSync(dir, { recursive: true, force: true });
    const listeners = [{ name: 'CONTROLLER', hasTls: false, mechanisms: [] }];
    const files = await writeFiles(dir, {
      listeners,
      settings: { 'controller.listener.names': 'CONTROLLER' },
      jaasFile: null,
    });
    const formatted = join(dir, DATA);
    assert.equal(
      await new QuorateController(files, checkout, formatted).#problemOf('storage', 'format', ...FORMAT_OPTIONS),
      null,
    );
    return formatted;
  }

  constructor(files: NodeFiles, checkout: string, formatted: string) {
    this.files = files;
    this.checkout = checkout;
    this.#formatted = formatted;
  }

  /** Of the process that runs now. */
  get log(): string {
    return this.#server === null ? '' : this.#server.stderr + this.#server.stdout;
  }

  /** A node may start with a file that `config validate` refuses, so that an upgrade stops no cluster. */
  format(): Promise<string | null> {
    cpSync(this.#formatted, join(this.files.dir, DATA), { recursive: true });
    return this.#problemOf('config', 'validate');
  }

  async start(): Promise<string | null> {
    const server = this.#run('server');
    this.#server = server;
    const events = ['"active-controller"', '"controller-started"'];
    const isActive = (): boolean => events.every((event) => this.log.includes(event));
    await until(() => server.hasEnded || isActive(), "the start of Quorate's controller");
    return server.hasEnded ? this.log : null;
  }

  async stop(): Promise<void> {
    const server = this.#server;
    this.#server = null;
    if (server === null) return;
    await server.stop();
    writeFileSync(join(this.files.dir, 'server.log'), server.stdout + server.stderr, { flag: 'a' });
  }

  async #problemOf(...words: readonly string[]): Promise<string | null> {
    const program = this.#run(...words);
    return (await program.ended).code === 0 ? null : program.stderr + program.stdout;
  }

  #run(...words: readonly string[]): Program {
    const { properties, jaasFile } = this.files;
    const wrapper = ['env', `KAFKA_OPTS=${jaasFile === null ? '' : `-Djava.security.auth.login.config=${jaasFile}`}`];
    const program = join(this.checkout, 'bin', 'quorate');
    return Program.node(['--v8-pool-size=0', program, ...words, '--config', properties], { wrapper });
  }
}
