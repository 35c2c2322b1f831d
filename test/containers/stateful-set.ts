/** Runs the pods of a StatefulSet as a kubelet would. A key of a container that it does not know fails the test. */
import { chmodSync, chownSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { z } from 'zod';
import { addressOf, NODE_IDS, type NodeId } from '../machines/addresses.ts';
import { type CommandResult, tryCommand } from '../machines/command.ts';
import { type Container, environmentFlags } from './container.ts';
import type { Hosts } from './hosts.ts';

const NAMESPACE = 'streams';
/** The only Secret has the cluster id. */
const SECRET = 'vPeOCWypqUOSepEvx0cbog';

const PROBE = z.object({
  httpGet: z.object({ path: z.string(), port: z.string() }),
  timeoutSeconds: z.number().default(1),
});
const VARIABLE = z.union([
  z.object({ name: z.string(), value: z.string() }),
  z.object({ name: z.string(), valueFrom: z.object({ fieldRef: z.object({ fieldPath: z.string() }) }) }),
  z.object({ name: z.string(), valueFrom: z.object({ secretKeyRef: z.object({ key: z.literal('cluster-id') }) }) }),
]);
const MOUNT = z.strictObject({
  name: z.string(),
  mountPath: z.string(),
  subPath: z.literal('hosts').optional(),
  readOnly: z.boolean().optional(),
});
const CONTAINER = z.strictObject({
  name: z.string(),
  image: z.string(),
  env: z.array(VARIABLE),
  ports: z.array(z.object({ name: z.string(), containerPort: z.number() })),
  resources: z.object({ limits: z.strictObject({ memory: z.string().regex(/^\d+[GM]i$/) }) }),
  securityContext: z.strictObject({
    allowPrivilegeEscalation: z.literal(false),
    readOnlyRootFilesystem: z.boolean(),
    capabilities: z.strictObject({ drop: z.array(z.string()) }),
  }),
  volumeMounts: z.array(MOUNT).transform((mounts) => mounts.filter(({ name }) => name !== 'hosts')),
  startupProbe: PROBE,
  livenessProbe: PROBE,
  readinessProbe: PROBE,
  lifecycle: z.strictObject({ preStop: z.object({ exec: z.object({ command: z.array(z.string()) }) }) }),
});
const POD = z.object({
  terminationGracePeriodSeconds: z.number(),
  securityContext: z.object({ runAsUser: z.number(), runAsGroup: z.number(), fsGroup: z.number() }),
  // The machines have the names in /etc/hosts already.
  initContainers: z.tuple([z.object({ name: z.literal('hosts') })]).optional(),
  containers: z.tuple([CONTAINER]),
});
const STATEFUL_SET = z.object({
  metadata: z.object({ name: z.string() }),
  spec: z.object({
    serviceName: z.string(),
    replicas: z.literal(NODE_IDS.length),
    template: z.object({ spec: POD }),
    volumeClaimTemplates: z.tuple([z.object({ metadata: z.object({ name: z.string() }) })]),
  }),
});

/** Succeeds as a probe does: with a status below 400, in time. */
const HTTP_GET = `
  const [, url, seconds] = process.argv;
  fetch(url, { signal: AbortSignal.timeout(seconds * 1000) }).then(({ status }) => process.exit(status < 400 ? 0 : 1));`;

export type ProbeName = 'startupProbe' | 'livenessProbe' | 'readinessProbe';

/** Pod 0 runs on machine 1, and has that machine's disk as its volume. */
export class StatefulSet {
  readonly #hosts: Hosts;
  readonly #set: z.infer<typeof STATEFUL_SET>;
  readonly #pod: z.infer<typeof POD>;
  readonly #running = new Map<NodeId, Container>();

  /** `user`: the id of user and group, in place of those in the file. */
  constructor(hosts: Hosts, file: string, user?: number) {
    const objects = parseAllDocuments(readFileSync(`deploy/kubernetes/${file}`, 'utf8')).map((each) => each.toJS());
    this.#hosts = hosts;
    this.#set = STATEFUL_SET.parse(objects.find(({ kind }) => kind === 'StatefulSet'));
    this.#pod = this.#set.spec.template.spec;
    if (user !== undefined) this.#pod.securityContext = { runAsUser: user, runAsGroup: user, fsGroup: user };
    for (const id of NODE_IDS) hosts.addName(this.hostOf(id), id);
  }

  hostOf(id: NodeId): string {
    return `${this.#nameOf(id)}.${this.#set.spec.serviceName}.${NAMESPACE}.svc`;
  }

  container(id: NodeId): Container {
    const container = this.#running.get(id);
    if (container === undefined) throw new Error(`${this.#nameOf(id)} has not been started`);
    return container;
  }

  /** Starts a new pod. Only the claim is that of an earlier one. */
  start(id: NodeId): void {
    const { securityContext: user, terminationGracePeriodSeconds, containers } = this.#pod;
    const [{ image, securityContext, resources, volumeMounts }] = containers;
    const flags = [
      ...environmentFlags(this.#environmentOf(id)),
      `--user=${user.runAsUser}:${user.runAsGroup}`,
      `--group-add=${user.fsGroup}`,
      `--stop-timeout=${terminationGracePeriodSeconds}`,
      `--memory=${resources.limits.memory.slice(0, -1)}`,
      `--read-only=${securityContext.readOnlyRootFilesystem}`,
      '--security-opt=no-new-privileges',
      ...securityContext.capabilities.drop.map((capability) => `--cap-drop=${capability}`),
      ...volumeMounts.map(
        ({ name, mountPath, readOnly }) => `--volume=${this.#mount(id, name)}:${mountPath}:${readOnly ? 'ro' : 'rw'}`,
      ),
    ];
    this.#running.set(id, this.#hosts.start(id, { hostname: this.#nameOf(id), image, flags, args: [] }));
  }

  /** Asks the pod at its address, from another machine. */
  passes(id: NodeId, probe: ProbeName): boolean {
    const [container] = this.#pod.containers;
    const { httpGet, timeoutSeconds } = container[probe];
    const port = container.ports.find(({ name }) => name === httpGet.port)?.containerPort;
    const args = ['-e', HTTP_GET, `http://${addressOf(id)}:${port}${httpGet.path}`, `${timeoutSeconds}`];
    return tryCommand([...this.#hosts.site.network.wrapper('clients'), process.execPath, ...args]).isOk;
  }

  untilPasses(id: NodeId, probe: ProbeName): Promise<void> {
    return this.container(id).until(() => this.passes(id, probe), probe);
  }

  /** Runs the preStop hook, and ends it after this time. */
  preStop(id: NodeId, seconds: number): CommandResult {
    return this.container(id).tryExec(
      'timeout',
      `${seconds}`,
      ...this.#pod.containers[0].lifecycle.preStop.exec.command,
    );
  }

  #nameOf(id: NodeId): string {
    return `${this.#set.metadata.name}-${id - 1}`;
  }

  /** `$(NAME)` refers to an earlier variable. */
  #environmentOf(id: NodeId): Record<string, string> {
    const fields: Readonly<Record<string, string>> = {
      'metadata.name': this.#nameOf(id),
      'metadata.namespace': NAMESPACE,
      "metadata.labels['topology.kubernetes.io/zone']": `zone-${id}`,
    };
    const values: Record<string, string> = {};
    for (const variable of this.#pod.containers[0].env) {
      let value: string | undefined = SECRET;
      if ('value' in variable) value = variable.value.replace(/\$\((\w+)\)/g, (whole, name) => values[name] ?? whole);
      else if ('fieldRef' in variable.valueFrom) value = fields[variable.valueFrom.fieldRef.fieldPath];
      if (value === undefined) throw new Error(`the test has no value for the field of ${variable.name}`);
      values[variable.name] = value;
    }
    return values;
  }

  /** Every volume but the claim is a new, empty folder: there is no API server for a token. */
  #mount(id: NodeId, volume: string): string {
    const { site } = this.#hosts;
    const isClaim = volume === this.#set.spec.volumeClaimTemplates[0].metadata.name;
    const dir = isClaim ? site.disk(id).path : mkdtempSync(join(site.dir, `${volume}-`));
    chownSync(dir, 0, this.#pod.securityContext.fsGroup);
    chmodSync(dir, 0o2775);
    return dir;
  }
}
