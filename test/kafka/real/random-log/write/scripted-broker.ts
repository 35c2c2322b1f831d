/** A broker without a process: it registers and sends heartbeats, and does so until it is stopped. */
import { errorCodeOf } from '../../../../../src/base/error.ts';
import type { Uuid } from '../../../../../src/base/uuid.ts';
import type { RequestFields, ResponseBody } from '../../../../../src/net/kafka/wire/apis.ts';
import { CLUSTER_ID } from '../run-plan.ts';
import type { ClusterView } from './cluster-view.ts';
import { SESSION_MS } from './controllers.ts';
import type { Dice } from './dice.ts';
import type { LeaderClient } from './leader-client.ts';

const LISTENER_NAMES = ['PLAINTEXT', 'INTERNAL', 'EXTERNAL', 'a-b_c'];
const HOSTS = ['broker.invalid', 'BROKER.invalid.', '::1', '127.0.0.1'];
/** The epoch that Kafka compares with that of a clean stop if it does not know the broker. */
const NOT_REGISTERED = -2;

interface Registration {
  readonly kafka: LeaderClient;
  readonly dice: Dice;
  readonly view: ClusterView;
}

export class ScriptedBroker {
  readonly id: number;
  phase: 'stopped' | 'running' | 'stopping' = 'stopped';
  epoch = -1;
  directories: readonly Uuid[] = [];
  failedDirectories: readonly Uuid[] = [];
  cordonedDirectories: readonly Uuid[] | null = null;
  #incarnationId: Uuid | null = null;
  /** The epoch that a clean stop has left on its disk. */
  #cleanEpoch = -1;
  /** Kafka's leader has resigned at its registration, and would do so at every unclean one. See `canBeDeleted`. */
  #mustSeemClean = false;
  #lastHeartbeatMs = Number.NEGATIVE_INFINITY;

  constructor(id: number) {
    this.id = id;
  }

  get needsHeartbeat(): boolean {
    return this.phase !== 'stopped' && performance.now() - this.#lastHeartbeatMs > SESSION_MS / 4;
  }

  /** Starts a new incarnation, sometimes on other disks. A broker that runs amends its registration instead. */
  async register({ kafka, dice, view }: Registration): Promise<ResponseBody<'BrokerRegistration'>> {
    if (this.#incarnationId === null) {
      this.#incarnationId = dice.uuid();
      const kept = this.directories.filter(() => dice.chance(85));
      this.directories = kept.length > 0 && (kept.length > 2 || dice.chance(70)) ? kept : [dice.uuid(), ...kept];
      if (dice.chance(30)) this.directories = [...this.directories, dice.uuid()].slice(-4);
      this.failedDirectories = [];
      this.cordonedDirectories = null;
    }
    const storedEpoch = view.brokerEpochs.get(this.id) ?? NOT_REGISTERED;
    const previousBrokerEpoch = this.#mustSeemClean ? storedEpoch : this.#cleanEpoch;
    const response = await kafka.send('BrokerRegistration', {
      ...{ brokerId: this.id, clusterId: CLUSTER_ID, incarnationId: this.#incarnationId },
      ...{ logDirs: this.directories, previousBrokerEpoch },
      // Kafka's leader resigns if a host is blank or a port is 0.
      listeners: dice.some(LISTENER_NAMES, dice.between(1, 3)).map((name) => ({
        ...{ name, host: dice.text(HOSTS).trim() || 'a', port: dice.pick([1, 9092, 40_000, 65_535]) },
        securityProtocol: dice.between(0, 3),
      })),
      features: featuresOf(kafka, dice),
      rack: dice.chance(30) ? null : dice.text(['a', 'b', 'c']),
    });
    if (errorCodeOf(response.errorCode) === 'UNKNOWN_SERVER_ERROR') this.#mustSeemClean = true;
    if (response.errorCode !== 0) return response;
    this.epoch = response.brokerEpoch;
    this.#cleanEpoch = -1;
    if (this.phase === 'stopped') this.phase = 'running';
    return response;
  }

  async heartbeat(kafka: LeaderClient, wantFence = false): Promise<ResponseBody<'BrokerHeartbeat'>> {
    const brokerEpoch = this.epoch;
    this.#lastHeartbeatMs = performance.now();
    const response = await kafka.send('BrokerHeartbeat', {
      ...{ brokerId: this.id, brokerEpoch, currentMetadataOffset: Number.MAX_SAFE_INTEGER },
      ...{ wantFence, wantShutDown: this.phase === 'stopping' },
      ...{ offlineLogDirs: this.failedDirectories, cordonedLogDirs: this.cordonedDirectories },
    });
    if (brokerEpoch !== this.epoch) return response;
    if (response.shouldShutDown) this.#cleanEpoch = brokerEpoch;
    const isUnknown = ['STALE_BROKER_EPOCH', 'BROKER_ID_NOT_REGISTERED'].includes(errorCodeOf(response.errorCode));
    // Kafka's leader has resigned at a failed directory, and would do so again. So the broker gets new disks.
    const hasResigned = errorCodeOf(response.errorCode) === 'UNKNOWN_SERVER_ERROR';
    if (hasResigned) this.directories = [];
    if (response.shouldShutDown || isUnknown || hasResigned) this.stop();
    return response;
  }

  /** Ends without a word to the controllers. */
  stop(): void {
    this.phase = 'stopped';
    this.#incarnationId = null;
  }
}

/** What the controllers support, and sometimes a feature that they do not know. */
function featuresOf(kafka: LeaderClient, dice: Dice): RequestFields<'BrokerRegistration'>['features'] {
  const unknown = dice.chance(15) ? [{ name: dice.text(['future.version']), minVersion: 0, maxVersion: 32_767 }] : [];
  return [...kafka.supportedFeatures, ...unknown].map(({ name, minVersion, maxVersion }) => ({
    name,
    minSupportedVersion: minVersion,
    maxSupportedVersion: maxVersion,
  }));
}
