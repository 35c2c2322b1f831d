/** Three combined nodes, of which one has a broker that can freeze while it has the only replica of a partition. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '../../../../src/base/assert.ts';
import { EARLY_FAILOVER_TOPICS } from '../../../../src/base/brokers/early-gate.ts';
import type { BrokerDescription } from '../../../../src/schema/commands/commands.ts';
import { until } from '../../../e2e/until.ts';
import { MigratingCluster, RARE_SNAPSHOTS, STEP_MS } from '../migrating-cluster.ts';

export const FROZEN = 3;

export class FrozenLeader {
  readonly cluster: MigratingCluster;

  static async start(sessionMs: number, moreLines: readonly string[] = []): Promise<FrozenLeader> {
    const lines = [RARE_SNAPSHOTS, `broker.session.timeout.ms=${sessionMs}`, ...moreLines];
    return new FrozenLeader(await MigratingCluster.format({ quorum: 'static', lines }));
  }

  private constructor(cluster: MigratingCluster) {
    this.cluster = cluster;
    for (const id of cluster.ids) cluster.launchQuorate(id);
  }

  /** Also names all topics for an early fail-over. Most libraries are not idempotent by default. */
  async prepare(): Promise<void> {
    const { cluster } = this;
    await until(
      () => cluster.ids.every((id) => cluster.log(id).includes('"kafka-broker-ready"')),
      'the brokers',
      STEP_MS,
    );
    await this.quorate(`configs alter --broker-defaults --add-config ${EARLY_FAILOVER_TOPICS}=*`);
  }

  quorate(line: string): Promise<string> {
    return this.cluster.quorate(...line.split(' '), '-c', this.cluster.file(1));
  }

  /** The broker has the only replica of partition 0. It also leads partition 1, and follows in partition 2. */
  async createTopic(topic: string): Promise<void> {
    await this.quorate(`topics create --topic ${topic} --replica-assignment 3:1:2,3:1:2,1:2:3`);
    const plan = join(this.cluster.dir, `${topic}.json`);
    writeFileSync(plan, JSON.stringify({ version: 1, partitions: [{ topic, partition: 0, replicas: [FROZEN] }] }));
    await this.quorate(`partitions reassign execute --reassignment-json-file ${plan} --yes --additional`);
  }

  async describe(): Promise<BrokerDescription> {
    return JSON.parse(await this.quorate(`brokers describe ${FROZEN} -o json`));
  }

  /** Returns when the broker is fenced, and leads only this many partitions. */
  async freeze(leaderCount: number): Promise<void> {
    this.signal('SIGSTOP');
    await until(async () => {
      const broker = await this.describe();
      return broker.fenced && broker.leaderCount === leaderCount;
    }, 'the broker to be fenced, and to keep the partitions that no other one has');
  }

  signal(signal: NodeJS.Signals): void {
    const starts = [...this.cluster.log(FROZEN).matchAll(/"kafka-broker-started","pid":(\d+)/g)];
    process.kill(Number(must(starts.at(-1), 'the broker has started')[1]), signal);
  }
}
