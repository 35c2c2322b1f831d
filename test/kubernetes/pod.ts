/** Gives a container what the kubelet would, and runs its commands as processes of this machine. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { shellWord } from '../../src/base/text/shell-word.ts';
import { Program } from '../e2e/program.ts';
import type { Container, Texts } from './objects.ts';

export const CLUSTER_ID = 'vPeOCWypqUOSepEvx0cbog';
export const ZONE = 'zone-a';
export const MACHINE = 'machine-1';

export interface PodPlace {
  readonly pod: string;
  readonly namespace: string;
  /** What every Secret has. */
  readonly clusterId?: string;
}

export function variablesOf({ env }: Container, { pod, namespace, clusterId = CLUSTER_ID }: PodPlace): Texts {
  const fields: Texts = {
    'metadata.name': pod,
    'metadata.namespace': namespace,
    "metadata.labels['topology.kubernetes.io/zone']": ZONE,
    'spec.nodeName': MACHINE,
    'status.hostIP': '192.0.2.1',
  };
  const variables: Record<string, string> = {};
  for (const { name, value, valueFrom } of env) {
    const path = valueFrom?.fieldRef?.fieldPath;
    if (path !== undefined) variables[name] = must(fields[path], `the field ${path}`);
    else variables[name] = value === undefined ? clusterId : expanded(value, variables);
  }
  return variables;
}

/** Throws for a variable that is not defined yet, which Kubernetes would leave as text. */
function expanded(text: string, variables: Texts): string {
  return text.replace(/\$\((\w+)\)/g, (_, name: string) => must(variables[name], `the variable ${name}`));
}

export interface LocalPlace extends PodPlace {
  /** The directory that takes the place of the container's root. */
  readonly root: string;
  /** Replaces the hosts and ports in a value. */
  readonly addresses?: (text: string) => string;
  /** The port of an API server on this machine. Without it, the container has none. */
  readonly apiPort?: number;
}

export const ACCOUNT = 'var/run/secrets/kubernetes.io/serviceaccount';

export class LocalContainer {
  readonly environment: Texts;
  readonly #container: Container;
  readonly #place: LocalPlace;

  constructor(container: Container, place: LocalPlace) {
    this.#container = container;
    this.#place = place;
    for (const { mountPath } of container.volumeMounts ?? [])
      mkdirSync(join(place.root, mountPath), { recursive: true });
    const variables = Object.entries(variablesOf(container, place));
    this.environment = Object.fromEntries(variables.map(([name, value]) => [name, this.#local(value)]));
  }

  /** Runs `quorate` in the container. It ends with the test. */
  run(args: readonly string[]): Program {
    const { root, pod, apiPort } = this.#place;
    mkdirSync(root, { recursive: true });
    const preload = join(root, 'host-name.cjs');
    writeFileSync(preload, `require('node:os').hostname = () => '${pod}';\n`);
    const api = apiPort === undefined ? {} : { KUBERNETES_SERVICE_HOST: '127.0.0.1', KUBERNETES_SERVICE_PORT: apiPort };
    const variables = Object.entries({ ...this.environment, ...api }).map(([name, value]) => `${name}=${value}`);
    const words = args.map((word) => this.#local(expanded(word, variablesOf(this.#container, this.#place))));
    const account = ['prepare-pod', 'pre-stop'].includes(args[1] ?? '') ? ['--account-dir', join(root, ACCOUNT)] : [];
    const main = [process.execPath, '--require', preload, join(process.cwd(), 'dist/program/main.js')];
    // Like the image's working directory, this one has no configuration file.
    const line = ['env', '-i', '-C', root, ...variables, ...main, ...words, ...account];
    const program = Program.shell(line.map(shellWord).join(' '));
    onTestFinished(async () => void (await program.stop('SIGKILL')));
    return program;
  }

  runPreStop(): Program {
    const [node, main, ...args] = this.#container.lifecycle.preStop.exec.command;
    if (`${node} ${main}` !== 'node /app/dist/program/main.js') throw new Error('the hook runs another program');
    return this.run(args);
  }

  #local(text: string): string {
    const { root, addresses = (same) => same } = this.#place;
    return addresses(text).replace(/\/(var\/lib|var\/backups|etc)\/quorate|\/mnt\/shared|\/tmp\//g, `${root}$&`);
  }
}
