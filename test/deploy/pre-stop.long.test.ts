/** Runs the preStop hook of deploy/kubernetes/nodes.yaml with the variables of its pod, against real controllers. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { shellWord } from '../../src/base/text/shell-word.ts';
import { Cluster } from '../e2e/cluster.ts';
import { Program } from '../e2e/program.ts';

interface Container {
  readonly env: readonly { readonly name: string; readonly value?: string }[];
  readonly lifecycle: { readonly preStop: { readonly exec: { readonly command: readonly string[] } } };
}

const [, , set] = parseAllDocuments(readFileSync('deploy/kubernetes/nodes.yaml', 'utf8')).map((each) => each.toJS());
const { env, lifecycle } = set.spec.template.spec.containers[0] as Container;

/** Only addresses and directories differ from those in the pod. */
function runHook(cluster: Cluster, ordinal: number): Program {
  const given: Record<string, string> = {
    NAMESPACE: 'n',
    POD: `quorate-node-${ordinal}`,
    CLUSTER_ID: cluster.clusterId,
  };
  const local = (value: string): string =>
    value
      .replace(/quorate-node-(\d)\.\S+?:9093/g, (_, pod) => `${cluster.bootstrap[Number(pod)]}`)
      .replace('//:9093', `//:${cluster.ports[ordinal]}`)
      .replace(/\$\(POD\)\S+?:/, '127.0.0.1:')
      .replace('/var/lib/quorate', cluster.dir);
  const variables = env.map(({ name, value }) => `${name}=${given[name] ?? local(value ?? '')}`);
  // Kubernetes gives the pod its name as host name.
  const preload = join(cluster.dir, 'host-name.cjs');
  writeFileSync(preload, "require('node:os').hostname = () => process.env.POD;\n");
  variables.push(`NODE_OPTIONS=--require=${preload}`);
  const command = lifecycle.preStop.exec.command.map((word) => word.replace('/app/', `${process.cwd()}/`));
  // Like the image's working directory, this one has no configuration file.
  const line = ['env', '-C', cluster.controllerDir(ordinal + 1), ...variables, ...command];
  const hook = Program.shell(line.map(shellWord).join(' '));
  onTestFinished(() => hook.signal('SIGKILL'));
  return hook;
}

test('holds a pod back while the quorum needs it, and lets it go afterwards', async () => {
  const cluster = await Cluster.create({ controllers: 3 });
  onTestFinished(() => cluster.destroy());
  for (const id of [1, 2]) cluster.start(id);
  await cluster.activeController(cluster.admin());

  const hook = runHook(cluster, 1);
  await hook.prints(/waiting: 1 of 3 voters would be left/);
  expect(hook.hasEnded).toBe(false);
  cluster.start(3);
  expect((await hook.ended).code, hook.stderr).toBe(0);
  expect(hook.stdout).toContain('Voters left: 1, 3');
});
