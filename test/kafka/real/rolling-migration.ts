/** The steps of a rolling migration, restart and hand-back, as the manual gives them. */
import { until } from '../../e2e/until.ts';
import { type MigratingCluster, STEP_MS } from './migrating-cluster.ts';

const ACCEPT = ['--accept-no-spare', 'all'];

export class RollingMigration {
  readonly #cluster: MigratingCluster;

  constructor(cluster: MigratingCluster) {
    this.#cluster = cluster;
  }

  /** Waits until the node may be stopped. */
  async untilMayStop(id: number): Promise<void> {
    await this.#cluster.quorate('adopt', '--status', this.#cluster.file(id), '--id', `${id}`, ...ACCEPT, '--wait');
  }

  /** Waits until the node may be stopped, and starts `quorate server` there again. */
  async restartNode(id: number): Promise<void> {
    const cluster = this.#cluster;
    await cluster.quorate('cluster', 'ok-to-stop', '-c', cluster.file(id), '--id', `${id}`, ...ACCEPT, '--wait');
    await cluster.stop(id);
    cluster.launchQuorate(id);
  }

  async untilMayHandBack(id: number): Promise<void> {
    await this.#cluster.quorate(
      'adopt',
      this.#cluster.file(id),
      '--back',
      '--status',
      '--id',
      `${id}`,
      ...ACCEPT,
      '--wait',
    );
  }

  /** Runs the command of a rolling hand-back on a stopped node. */
  runHandBack(id: number, variables: NodeJS.ProcessEnv = {}): Promise<string> {
    return this.#cluster.quorateWith(variables, 'adopt', this.#cluster.file(id), '--back', '--rolling');
  }

  /** Waits until the node may be stopped, and replaces Quorate by Kafka on it, also after the take-over. */
  async handBackRolling(id: number): Promise<void> {
    await this.untilMayHandBack(id);
    await this.#cluster.stop(id);
    await this.runHandBack(id);
    await this.#cluster.startKafka(id);
  }

  /** Like `untilSettled`, with the status of a hand-back. */
  untilHandBackSettled(): Promise<string> {
    return this.#cluster.quorate('adopt', this.#cluster.file(1), '--back', '--status', '--wait');
  }

  /** Waits until all voters and replicas have caught up, and returns the status as text. */
  untilSettled(): Promise<string> {
    return this.#cluster.quorate('adopt', '--status', this.#cluster.file(1), '--wait');
  }

  /** The status as text, whatever its exit code is. */
  status(id: number): Promise<string> {
    return this.#cluster
      .quorate('adopt', '--status', this.#cluster.file(id))
      .catch((failure: Error) => failure.message);
  }

  /** Waits until the node may be stopped, and replaces Kafka by Quorate on it. */
  async migrateNode(id: number): Promise<void> {
    await this.untilMayStop(id);
    await this.#cluster.stop(id);
    await this.adoptAndStart(id);
  }

  async adoptAndStart(id: number, variables: NodeJS.ProcessEnv = {}): Promise<void> {
    await this.#cluster.quorate('adopt', '--rolling', this.#cluster.file(id));
    this.#cluster.launchQuorate(id, variables);
  }

  /** Waits until the node may be stopped, and gives it back to Kafka. */
  async handBack(id: number): Promise<void> {
    await this.untilMayStop(id);
    await this.#cluster.stop(id);
    await this.#cluster.quorate('adopt', '--back', this.#cluster.file(id));
    await this.#cluster.startKafka(id);
  }

  /** Waits until Quorate's controllers lead, and the cluster is healthy. */
  async untilMigrated(): Promise<void> {
    await this.untilSettled();
    await this.#cluster.quorate('cluster', 'health', '--wait', '-c', this.#cluster.file(1));
  }

  /** Waits until one of Quorate's controllers has become active. */
  async untilTakenOver(): Promise<void> {
    const leads = (voter: number): boolean => this.#cluster.log(voter).includes('"active-controller"');
    await until(() => this.#cluster.voterIds.some(leads), 'the take-over', STEP_MS);
  }
}
