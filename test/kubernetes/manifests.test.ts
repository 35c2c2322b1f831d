/** Checks the files in deploy/kubernetes against the program, without Helm and without Kubernetes. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readKafkaBroker } from '../../src/config/kafka/kafka-broker.ts';
import { configOfEnvironment } from '../../src/config/load-config.ts';
import { nodeConfig } from '../../src/config/node-config.ts';
import { SETTINGS } from '../../src/config/settings.ts';
import { probeRoutes } from '../../src/server/http/probe-routes.ts';
import { wrongCommands } from '../deploy/named-commands.ts';
import { type Container, objectsIn, plainObject } from './objects.ts';
import { CLUSTER_ID, variablesOf, ZONE } from './pod.ts';

function nodeIn(container: Container, pod: string) {
  const host = { environment: variablesOf(container, { pod, namespace: 'spaces' }), hostname: pod };
  const { config, warnings } = configOfEnvironment(host);
  expect(warnings).toEqual([]);
  const broker =
    host.environment.KAFKA_PROCESS_ROLES && readKafkaBroker('the environment', new Uint8Array(), null, host);
  return { controller: nodeConfig(config, null), broker: broker || null };
}

describe.each(['nodes', 'quorate'])('deploy/kubernetes/%s.yaml', (file) => {
  const [set, service] = [plainObject(file, 'StatefulSet'), plainObject(file, 'Service')];
  const { metadata, spec } = set.spec.template;
  const [container] = spec.containers;
  const pods = [0, 1, 2].map((ordinal) => `${set.metadata.name}-${ordinal}`);

  test('runs in each pod the node that others reach by its name', () => {
    for (const [ordinal, pod] of pods.entries()) {
      const { controller, broker } = nodeIn(container, pod);
      const host = `${pod}.${service.metadata.name}.spaces.svc`;
      expect(controller).toMatchObject({ nodeId: ordinal + 1, clusterId: CLUSTER_ID });
      expect(controller.endpoints[0]).toMatchObject({ host, port: 9093 });
      if (broker !== null) expect(Buffer.from(broker.properties).toString()).toContain(`//${host}:9092\n`);
    }
    expect(set.spec).toMatchObject({
      replicas: 3,
      serviceName: service.metadata.name,
      podManagementPolicy: 'Parallel',
    });
    expect(service.spec).toMatchObject({ clusterIP: 'None', publishNotReadyAddresses: true });
  });

  test('keeps the ids, directories, listeners and defaults of the released file', () => {
    const [released] = objectsIn(readFileSync(`test/kubernetes/released/${file}.yaml`, 'utf8'), 'StatefulSet');
    const essentials = (of: Container | undefined, pod: string): unknown => {
      const { controller, broker } = nodeIn(of as Container, pod);
      const { nodeId, dir, endpoints, kafkaListenerName, defaults, http } = controller;
      return [nodeId, dir, endpoints, kafkaListenerName, defaults, http, broker?.dirs, of?.volumeMounts?.[0]];
    };
    for (const pod of pods)
      expect(essentials(container, pod)).toEqual(essentials(released?.spec.template.spec.containers[0], pod));
  });

  test('names the ports that the node binds, and restarts no pod for lack of readiness', () => {
    const { controller, broker } = nodeIn(container, `${pods[0]}`);
    const ports = [...(broker?.listeners ?? []), controller.ports[0], controller.http].map((each) => each?.port);
    expect(container.ports.map(({ containerPort }) => containerPort)).toEqual(ports);
    expect(service.spec.ports.map(({ port }) => port)).toEqual(ports);
    const paths = [container.startupProbe, container.livenessProbe, container.readinessProbe].map(
      (p) => p.httpGet.path,
    );
    expect(paths).toEqual(['/livez', '/livez', '/readyz']);
    expect(probeRoutes({ problem: null, checks: [] }).map(({ path }) => path)).toEqual(expect.arrayContaining(paths));
  });

  test('gives a node its time to stop after the wait of its preStop hook', async () => {
    const hook = container.lifecycle.preStop.exec.command.slice(2).join(' ');
    expect(await wrongCommands(`quorate ${hook}`)).toEqual([]);
    const seconds = file === 'nodes' ? SETTINGS.timers.brokerStopTimeoutMs.default / 1000 + 30 : 60;
    expect(spec.terminationGracePeriodSeconds).toBe(Number(/--wait=(\d+)/.exec(hook)?.[1]) + seconds);
  });

  test('runs as the user of the image', () => {
    const { runAsUser, runAsGroup } = spec.securityContext;
    expect(readFileSync('deploy/docker/Dockerfile', 'utf8')).toContain(`\nUSER ${runAsUser}:${runAsGroup}\n`);
  });

  test('never puts two of its three pods on one machine', () => {
    expect(spec.topologySpreadConstraints[0]).toMatchObject({
      topologyKey: 'kubernetes.io/hostname',
      maxSkew: 1,
      minDomains: set.spec.replicas,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: metadata.labels },
    });
  });

  test('is covered by the network policy and the service monitor', () => {
    const { podSelector } = plainObject(file, 'NetworkPolicy').spec;
    const { selector, endpoints } = plainObject('service-monitor', 'ServiceMonitor').spec;
    for (const { matchExpressions } of [podSelector, selector])
      expect(matchExpressions[0].values).toContain(metadata.labels?.[matchExpressions[0].key]);
    expect(readFileSync('src/server/runtime/http-routes.ts', 'utf8')).toContain(`path: '${endpoints[0]?.path}'`);
  });
});

test("a broker's rack is the zone of its pod", () => {
  const { broker } = nodeIn(plainObject('nodes', 'StatefulSet').spec.template.spec.containers[0], 'quorate-node-0');
  expect(Buffer.from(broker?.properties ?? []).toString()).toContain(`\nbroker.rack=${ZONE}\n`);
});
