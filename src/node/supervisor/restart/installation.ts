/** What a node reads only at its start: its file, its variables, and the releases of Quorate and Kafka. */
import { readdir, readFile, realpath, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { systemCodeOf } from '../../../base/error.ts';
import { FILE_LIMITS } from '../../../base/io/user-file.ts';
import type { Environment } from '../../../config/environment/placeholders.ts';
import { releaseAmong } from '../../../jvm/kafka-release.ts';

export interface InstalledPaths {
  readonly program: string;
  /** null: the settings are in variables. */
  readonly file: string | null;
  readonly environmentFile: string | null;
  /** null: the node has no broker, or Quorate fetches its Kafka. */
  readonly kafkaHome: string | null;
}

interface Release {
  readonly version: string;
  /** Tells two installations of one version apart. */
  readonly build: string;
}

/** null: there is none, or it cannot be read. */
export interface Installation {
  readonly file: string | null;
  readonly variables: string;
  readonly quorate: Release | null;
  readonly kafka: Release | null;
}

export function kafkaHomeOf({ KAFKA_HOME }: Environment, hasBroker: boolean, directory: string): string | null {
  return hasBroker && KAFKA_HOME ? resolve(directory, KAFKA_HOME) : null;
}

/** It never blocks the thread, because a disk may hang. */
export async function readInstallation(paths: InstalledPaths): Promise<Installation> {
  return {
    file: await ifReadable(paths.file, readText),
    variables: (await ifReadable(paths.environmentFile, readText)) ?? '',
    quorate: await ifReadable(paths.program, readQuorate),
    kafka: await readKafka(paths.kafkaHome),
  };
}

export function readKafka(home: string | null): Promise<Release | null> {
  return ifReadable(home, async (path) => {
    const libs = await realpath(join(path, 'libs'));
    const names = (await readdir(libs)).sort();
    return { version: releaseAmong(names) ?? 'unknown', build: [libs, ...names].join() };
  });
}

/** As clauses. */
export function changesOf(paths: InstalledPaths, started: Installation, now: Installation): readonly string[] {
  return [
    ...(started.file === now.file ? [] : [`${paths.file} has changed`]),
    ...(started.variables === now.variables ? [] : [`${paths.environmentFile} has changed`]),
    ...releaseChange('Quorate', started.quorate, now.quorate),
    ...releaseChange('Kafka', started.kafka, now.kafka),
  ];
}

function releaseChange(name: string, started: Release | null, now: Release | null): readonly string[] {
  if (started === null) return [];
  if (now === null) return [`the installation of ${name} cannot be read`];
  if (started.version !== now.version) return [`${name} ${now.version} is installed in place of ${started.version}`];
  return started.build === now.build ? [] : [`the installation of ${name} ${now.version} has changed`];
}

/**
 * A pipe is not read again. Of a file that is too large, or that only root may read, the time of its last change stands
 * for the text.
 */
async function readText(path: string): Promise<string> {
  const found = await stat(path);
  if (!found.isFile()) return '';
  const text =
    found.size > FILE_LIMITS.config.maxBytes ? null : await ifReadable(path, (file) => readFile(file, 'utf8'));
  return text ?? `unreadable since ${found.mtimeMs}`;
}

async function readQuorate(program: string): Promise<Release> {
  const real = await realpath(program);
  // It is in bin, or else in dist/program, dist/cli or src/cli.
  const root = join(dirname(real), /\.[jt]s$/.test(real) ? '../..' : '..');
  const [, version = 'unknown'] =
    /"version":\s*"([^"]+)"/.exec(await readFile(join(root, 'package.json'), 'utf8')) ?? [];
  return { version, build: real };
}

async function ifReadable<T>(path: string | null, read: (path: string) => Promise<T>): Promise<T | null> {
  try {
    return path === null ? null : await read(path);
  } catch (thrown) {
    if (systemCodeOf(thrown) === null) throw thrown;
    return null;
  }
}
