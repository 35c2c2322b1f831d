/** The parts of Kubernetes' objects that the tests look at. */
import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';
import { must } from '../../src/base/assert.ts';

export type Texts = Readonly<Record<string, string>>;

export interface Metadata {
  readonly name: string;
  readonly uid?: string;
  readonly generation?: number;
  readonly labels?: Texts;
  readonly deletionTimestamp?: string;
}

interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string; readonly scheme: string };
}

export interface Container {
  readonly name: string;
  readonly image: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly env: readonly {
    readonly name: string;
    readonly value?: string;
    readonly valueFrom?: { readonly fieldRef?: { readonly fieldPath: string } };
  }[];
  readonly ports: readonly { readonly name: string; readonly containerPort: number }[];
  readonly volumeMounts?: readonly { readonly name: string; readonly mountPath: string }[];
  readonly startupProbe: Probe;
  readonly livenessProbe: Probe;
  readonly readinessProbe: Probe;
  readonly lifecycle: { readonly preStop: { readonly exec: { readonly command: readonly string[] } } };
}

export interface PodSpec {
  readonly containers: readonly [Container];
  readonly initContainers?: readonly Container[];
  readonly volumes: readonly {
    readonly name: string;
    readonly secret?: { readonly items?: readonly { readonly key: string }[] };
  }[];
  readonly serviceAccountName: string;
  readonly terminationGracePeriodSeconds: number;
  readonly securityContext: { readonly runAsUser: number; readonly runAsGroup: number };
  readonly topologySpreadConstraints: readonly object[];
}

interface Selector {
  readonly matchExpressions: readonly [{ readonly key: string; readonly values: readonly string[] }];
}

interface Template {
  readonly template: { readonly metadata: Metadata; readonly spec: PodSpec };
}

interface Specs {
  StatefulSet: Template & {
    readonly replicas: number;
    readonly serviceName: string;
    readonly podManagementPolicy: string;
  };
  Job: Template;
  Pod: PodSpec;
  Service: { readonly ports: readonly { readonly name: string; readonly port: number; readonly nodePort?: number }[] };
  NetworkPolicy: {
    readonly podSelector: Selector;
    readonly ingress: readonly {
      readonly from?: readonly object[];
      readonly ports?: readonly { readonly port: number }[];
    }[];
  };
  ServiceMonitor: { readonly selector: Selector; readonly endpoints: readonly { readonly path: string }[] };
  Certificate: { readonly dnsNames: readonly string[] };
  PrometheusRule: object;
  PersistentVolumeClaim: object;
}

export type Kind = keyof Specs;

export interface KubernetesObject<K extends Kind> {
  readonly kind: K;
  readonly metadata: Metadata;
  readonly spec: Specs[K];
}

export function objectsIn<K extends Kind>(text: string, kind: K): KubernetesObject<K>[] {
  return parseAllDocuments(text).flatMap((document) => (document.get('kind') === kind ? [document.toJS()] : []));
}

/** The first object of this kind in a file of deploy/kubernetes. */
export function plainObject<K extends Kind>(file: string, kind: K): KubernetesObject<K> {
  return must(objectsIn(readFileSync(`deploy/kubernetes/${file}.yaml`, 'utf8'), kind)[0], `a ${kind} in ${file}`);
}
