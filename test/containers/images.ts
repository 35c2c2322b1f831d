/** Builds what the tests run: the project's images and archive, by the scripts of a release, and a machine. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from '../machines/command.ts';
import { CACHE, podman, tryPodman, WITH_PODMAN } from './podman.ts';

export const VERSION: string = JSON.parse(readFileSync('package.json', 'utf8')).version;
export const CONTROLLER_IMAGE: string = `quorate:${VERSION}`;
export const SERVER_IMAGE: string = `quorate-server:${VERSION}`;
export const MACHINE_IMAGE = 'quorate-test-machine';
export const ARCHIVE: string = join(CACHE, `quorate-${VERSION}-linux-${process.arch}.tar.gz`);
export const BASES = 'test/containers/bases';

const DOCKERFILE = 'deploy/docker/Dockerfile';
const BUILD_IMAGE = 'quorate-test-build';

/** The base images, by the names of the arguments in the Dockerfiles. */
export type Bases = Readonly<Record<string, string>>;

export function publishedBases(): Bases {
  const defaults = readFileSync(DOCKERFILE, 'utf8').matchAll(/^ARG (\w+)=(.+)$/gm);
  return { ...Object.fromEntries([...defaults].map(([, name, image]) => [name, image])), DEBIAN_IMAGE: 'debian:13' };
}

/** The bases must be in the store. */
export function buildAll(bases: Bases): void {
  show(['CONTAINER_ENGINE=podman', process.execPath, 'tools/release.mjs', 'images', ...buildFlags(bases)]);
  build(`${BASES}/Dockerfile`, 'machine', MACHINE_IMAGE, bases, BASES);
  // `npm pack` would build dist/ again under other tests. The first stage of the image has packed the same files.
  build(DOCKERFILE, 'build', BUILD_IMAGE, bases, '.');
  const copy = ['cp', `/tmp/quorate-${VERSION}.tgz`, '/cache/package.tgz'];
  podman('run', '--rm', '--pull=never', '--network=none', `--volume=${CACHE}:/cache`, BUILD_IMAGE, ...copy);
  show([process.execPath, 'tools/build-archive.mjs', join(CACHE, 'package.tgz'), CACHE]);
  // Each change of the source leaves images without a name.
  podman('image', 'prune', '--force', '--filter=until=24h');
}

/** The name of Kafka's own image. If it has not been pulled, this builds one in its place. */
export function brokerImage(): string {
  const image = `docker.io/${publishedBases().KAFKA_IMAGE}`;
  if (!tryPodman('image', 'exists', image).isOk) build(`${BASES}/Dockerfile`, 'broker', image, { SERVER_IMAGE }, BASES);
  return image;
}

export function build(file: string, stage: string, tag: string, bases: Bases, context: string): void {
  const flags = ['--format=docker', `--file=${file}`, `--target=${stage}`, `--tag=${tag}`, ...buildFlags(bases)];
  show(['podman', 'build', ...flags, context]);
}

function buildFlags(bases: Bases): readonly string[] {
  const args = Object.entries(bases).map(([name, image]) => `--build-arg=${name}=${image}`);
  return ['--pull=never', '--network=host', ...args];
}

/** Runs a long command with its output on the terminal. Throws if it fails. */
export function show(command: Command): void {
  const [program = '', ...args] = [...WITH_PODMAN, ...command];
  execFileSync(program, args, { stdio: 'inherit' });
}
