/** A pod with Kafka's own clients and their defaults: an idempotent producer, a transactional one, and a group. */
import { join, resolve } from 'node:path';
import { expect } from 'vitest';
import { shellWord } from '../../../src/base/text/shell-word.ts';
import { KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import { Applications, TOPIC, UNHARMED } from '../../kafka/real/applications.ts';
import { LoadProcess } from '../../kafka/real/load/load-process.ts';
import type { Operator } from './operator.ts';
import { RESOURCES, SERVER_IMAGE } from './small-values.ts';

/** Each of twelve partitions gets five messages a second. */
const ROUND_MS = 200;
const JAVA = 'java -Xmx200m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dload.clientFile=/load/client.properties';
const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'clients', labels: { 'quorate-client': 'true' } },
  spec: {
    securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [
      {
        name: 'clients',
        image: SERVER_IMAGE,
        command: ['sleep', 'infinity'],
        resources: RESOURCES,
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
        volumeMounts: [{ name: 'load', mountPath: '/load' }],
      },
    ],
    volumes: [{ name: 'load', secret: { secretName: 'load' } }],
  },
};

export function plainLogin(user: string, password: string): readonly string[] {
  const module = 'org.apache.kafka.common.security.plain.PlainLoginModule';
  return ['sasl.mechanism=PLAIN', `sasl.jaas.config=${module} required username="${user}" password="${password}";`];
}

/** Allows a user what the applications of {@link ClientPod} do. `pod` has a controller. */
export function allowLoad(operator: Operator, pod: string, user: string): Promise<string> {
  const add = `kubectl exec ${pod} -- quorate acls add --allow-principal User:${user}`;
  return operator.run(`${add} --operation All --topic '*' --group '*' --transactional-id '*'`);
}

export class ClientPod {
  readonly #load: LoadProcess;
  readonly #applications: Applications;

  /** `settings`: lines for all clients. */
  static async start(operator: Operator, brokers: string, settings: readonly string[] = []): Promise<ClientPod> {
    const sources = [await kafkaClassPath(KAFKA_VERSION), resolve('test/kafka/real/load/Load.java')]
      .map(shellWord)
      .join(' ');
    operator.write('client.properties', settings.join('\n'));
    operator.write('clients.json', POD);
    await operator.run(`javac -J-XX:TieredStopAtLevel=1 -proc:none --release 17 -d classes -cp ${sources}
      jar cf load.jar -C classes .
      kubectl create secret generic load --from-file=load.jar --from-file=client.properties
      kubectl create -f clients.json`);
    await operator.untilReady('clients');
    const command = `exec -i clients -- ${JAVA} -cp /load/load.jar:/opt/kafka/libs/* Load ${brokers} ${TOPIC}`;
    const load = new LoadProcess('java', [join(operator.dir, 'bin', 'kubectl'), ...command.split(' ')]);
    return new ClientPod(load, await Applications.startLight(load, ROUND_MS));
  }

  private constructor(load: LoadProcess, applications: Applications) {
    this.#load = load;
    this.#applications = applications;
  }

  /** Checks that no send fails during `work`, and that the group gets every message. Prints the longest waits. */
  async during(name: string, work: () => Promise<unknown>): Promise<void> {
    await this.#load.execute('settle');
    const { sent: from } = await this.#load.execute('progress');
    await work();
    const { longestAckMs, longestReadMs, resumedAtMs } = await this.#load.execute('settle');
    const { sent: to } = await this.#load.execute('progress');
    const end = new Date(resumedAtMs).toISOString();
    console.log(`${name}: a send waited ${longestAckMs} ms (until ${end}), and the group ${longestReadMs} ms`);
    expect(await this.#load.execute('count', from, to), this.#load.errors).toMatchObject({ failed: 0, unread: 0 });
  }

  /** Ends the load, and reads everything again. */
  async expectUnharmed(): Promise<void> {
    const outcome = await this.#applications.verify();
    console.log(JSON.stringify(outcome));
    expect(outcome, this.#load.errors).toMatchObject(UNHARMED);
  }
}
