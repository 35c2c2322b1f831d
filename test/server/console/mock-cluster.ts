/** A fake cluster for tests of the page. Its responses are consistent, and tests can inject failures. */
import type {
  AsOf,
  BrokerRow,
  ElectionChange,
  ElectionLane,
  KeptTopic,
  LabProcess,
  LogRecord,
  Overview,
  PartitionRow,
  Quorum,
  QuorumReplica,
  Samples,
  Tick,
  TopicRow,
  Verdict,
} from '../../../src/server/console/api.ts';
import { diskSpace } from '../../fixtures/disks.ts';
import { sickness } from '../../fixtures/sickness.ts';

const HOUR_MS = 3_600_000;
const RECORDS_PER_SECOND = 140;

export interface MockOptions {
  readonly controllers: number;
  readonly observers?: number;
  readonly brokers?: number;
  /** In addition to those with awkward names. */
  readonly topics?: number;
  /** Whether some partitions have problems. */
  readonly unhealthy?: true;
}

/** Awkward names that users may choose. */
export const HOSTILE_NAMES: readonly string[] = [
  '<b>bold</b><script>document.title="broken"</script>',
  '订单-上海-生产环境',
  'الطلبات-المدفوعة',
  `${'very-long-name-of-a-topic-that-somebody-generated.'.repeat(4)}end`,
];

export class MockCluster {
  readonly startedMs: number = Date.now();
  readonly controllerIds: readonly number[];
  readonly brokers: BrokerRow[];
  readonly topics: readonly TopicRow[];
  readonly silent = new Set<number>();
  readonly changes: Map<number, ElectionChange[]>;
  readonly #observers: number;
  leaderId: number | null = 2;
  epoch = 12;
  /** The node that serves the page. */
  nodeId = 1;
  leaderSinceMs: number = this.startedMs - 2.2 * HOUR_MS;
  /** How many records a controller is behind. */
  readonly lags = new Map<number, number>();
  /** As under `quorate dev`. */
  hasLab = false;
  warnings: readonly string[] = [];
  /** The remarks that are no warnings. */
  notes: readonly string[] = [];
  keptTopics: readonly KeptTopic[] = ['orders.archive', 'payments.retry'].map((name, index) => {
    const deletedMs = this.startedMs - (index + 0.2) * HOUR_MS;
    const times = { deletedMs, expiresMs: deletedMs + 6 * HOUR_MS };
    const files = { partitions: 3, keptPartitions: 2 + index, bytes: 4_711_000_000, brokerIds: [101, 102] };
    return { name, topicId: `${index}`.repeat(22) as KeptTopic['topicId'], ...times, ...files, isRestored: false };
  });
  #changeCount = 0;

  constructor({ controllers, observers = 0, brokers = 3, topics = 24, unhealthy }: MockOptions) {
    this.#observers = observers;
    this.controllerIds = Array.from({ length: controllers }, (_, index) => index + 1);
    this.brokers = Array.from({ length: brokers }, (_, index) => brokerRow(101 + index, this.startedMs));
    this.topics = topicNames(topics).map((name, index) =>
      topicRow(name, unhealthy === true ? index : 0, brokers, index),
    );
    this.changes = new Map(this.controllerIds.map((id) => [id, earlierChanges(id, this.startedMs)]));
  }

  /** The log grows as time goes by. */
  get logEndOffset(): number {
    return 48_000 + Math.floor(((Date.now() - this.startedMs) / 1_000) * RECORDS_PER_SECOND);
  }

  asOf(): AsOf {
    const { nodeId, epoch, leaderId } = this;
    const msSinceLeader = leaderId === null ? 900 : 40;
    return { nodeId, wallMs: Date.now(), epoch, leaderId, appliedOffset: this.logEndOffset, msSinceLeader };
  }

  tick(): Tick {
    const role = this.leaderId === this.nodeId ? 'leader' : 'follower';
    return {
      ...this.asOf(),
      role,
      stableOffset: this.logEndOffset,
      metadataChanges: this.logEndOffset,
      changes: this.#changeCount,
    };
  }

  /** Kills the leader's process, which leaves the cluster without a leader. */
  killLeader(): void {
    if (this.leaderId === null) return;
    this.silent.add(this.leaderId);
    this.leaderId = null;
    this.epoch++;
    this.#note((id) => [id, 'prospective', 'connection-lost', 'the connection to the leader broke', null]);
  }

  elect(id: number): void {
    this.leaderId = id;
    this.leaderSinceMs = Date.now();
    this.#note((each) =>
      each === id
        ? [each, 'leader', 'election-won', `elected by ${this.#living().join(', ')}`, id]
        : [each, 'follower', 'leader-found', 'learned from a response to Fetch', id],
    );
  }

  fenceBroker(id: number): void {
    const index = this.brokers.findIndex((broker) => broker.id === id);
    const broker = this.brokers[index];
    if (broker === undefined) throw new Error(`there is no broker ${id}`);
    const reason = 'its session timed out: it has sent no heartbeat for 9.4 s; start it, or see its log';
    this.brokers[index] = { ...broker, state: 'fenced', reason, msSinceLastContact: 9_400, leads: 0, inIsrs: 0 };
  }

  sidelineBroker(id: number): void {
    this.fenceBroker(id);
    for (const [index, broker] of this.brokers.entries())
      if (broker.id === id) this.brokers[index] = { ...broker, sickness: sickness() };
  }

  #living(): readonly number[] {
    return this.controllerIds.filter((id) => !this.silent.has(id));
  }

  #note(of: (id: number) => readonly [number, string, string, string, number | null]): void {
    this.#changeCount++;
    for (const id of this.#living()) {
      const [, to, cause, reason, leaderId] = of(id);
      const changes = this.changes.get(id) ?? [];
      const from = changes.at(-1)?.to ?? null;
      changes.push({ wallMs: Date.now(), epoch: this.epoch, from, to, leaderId, cause, reason });
    }
  }

  overview(): Overview {
    const { leaderId, epoch, leaderSinceMs } = this;
    const fencedIds = this.brokers.flatMap(({ id, state }) => (state === 'fenced' ? [id] : []));
    const sum = (of: (topic: TopicRow) => number): number => this.topics.reduce((total, topic) => total + of(topic), 0);
    return {
      asOf: this.asOf(),
      clusterId: 'HuBMVHYQRFCnjDmnrgfaHA',
      verdict: this.#verdict(),
      leader: leaderId === null ? null : { id: leaderId, epoch, sinceMs: leaderSinceMs },
      voters: this.controllerIds.length,
      topics: this.topics.length,
      partitions: {
        total: sum(({ partitions }) => partitions),
        offline: sum(({ offline }) => offline),
        underReplicated: sum(({ underReplicated }) => underReplicated),
        underMinIsr: sum(({ underMinIsr }) => underMinIsr),
        notPreferred: sum(({ notPreferred }) => notPreferred),
        countedMs: Date.now(),
      },
      brokers: { registered: this.brokers.length, fenced: fencedIds.length, fencedIds, kind: 'kafka' },
      samples: this.#samples(),
      command: 'quorate cluster health --bootstrap-server 127.0.0.1:19091',
    };
  }

  #verdict(): Verdict {
    const count = this.controllerIds.length;
    const majority = Math.floor(count / 2) + 1;
    const living = this.#living().length;
    const problems: Verdict['problems'][number][] = [...this.silent].map((id) => ({
      code: 'voter-silent',
      message: `voter ${id} has not fetched for 9.3 s and does not answer (127.0.0.1:${19090 + id}: connection refused): start it, or see its log`,
    }));
    if (this.leaderId === null) {
      const message = `no leader: ${living} of the ${count} controllers known here answer, and a majority of the voters is needed; an election is under way`;
      problems.unshift({ code: 'no-leader', message });
    }
    for (const { id, state, reason, sickness } of this.brokers) {
      if (sickness) problems.push({ code: 'broker-sick', message: `broker ${id} is sick`, brokerId: id, sickness });
      const message = `broker ${id} is fenced: ${reason}`;
      if (state === 'fenced') problems.push({ code: 'broker-fenced', message, ...(sickness && { causedBy: id }) });
    }
    const canLose = this.leaderId === null ? null : living - majority;
    const offline = this.topics.reduce((sum, topic) => sum + topic.offline, 0);
    const text = `${offline} partition without a leader: quorate partitions explain says why`;
    if (offline > 0) problems.push({ code: 'offline-partitions', message: text });
    const { warnings } = this;
    const remarks = [...this.notes, ...warnings];
    return { healthy: problems.length === 0, problems, remarks, warnings, judgedMs: Date.now() - 400, canLose };
  }

  #samples(): Samples {
    const now = Math.floor(Date.now() / 1_000) * 1_000;
    const wallMs = Array.from({ length: 600 }, (_, index) => now - (599 - index) * 1_000);
    const wave = (ms: number, period: number): number => Math.sin((ms / 1_000 / period) * 2 * Math.PI);
    const noise = (ms: number): number => ((ms / 1_000) * 7_919) % 31;
    return {
      wallMs,
      commitsPerSecond: wallMs.map((ms) => Math.max(0, 140 + 40 * wave(ms, 210) + 15 * wave(ms, 23) + noise(ms))),
      commitP99Ms: wallMs.map((ms) => 2.4 + 0.6 * wave(ms, 170) + (noise(ms) === 30 ? 6 : noise(ms) / 40)),
      flushP99Ms: wallMs.map((ms) => 1.1 + 0.2 * wave(ms, 130) + noise(ms) / 60),
    };
  }

  quorum(): Quorum {
    const end = this.logEndOffset;
    const observers = Array.from({ length: this.#observers }, (_, index) => this.controllerIds.length + 1 + index);
    const replicas = [...this.controllerIds, ...observers].map((id) => this.#replica(id, end, !observers.includes(id)));
    return {
      asOf: this.asOf(),
      leaderId: this.leaderId,
      epoch: this.epoch,
      logEndOffset: end,
      highWatermark: end - 1,
      problem:
        this.leaderId === null
          ? 'The leader does not answer (no leader is known here): this page shows what this controller knows.'
          : null,
      replicas,
      command: 'quorate quorum describe --replication --human-readable --bootstrap-server 127.0.0.1:19091',
    };
  }

  #replica(id: number, end: number, isVoter: boolean): QuorumReplica {
    const isSilent = this.silent.has(id);
    const lag = isSilent ? 1_300 : (this.lags.get(id) ?? 0);
    const now = Date.now();
    const state = isSilent
      ? 'silent'
      : this.leaderId === null
        ? 'unknown'
        : id === this.leaderId
          ? 'leader'
          : lag > 100
            ? 'behind'
            : 'in-step';
    return {
      id,
      directoryId: `dir${id}AAAAAAAAAAAAAAAAAA`,
      isVoter,
      state,
      role: isSilent ? null : state === 'leader' ? 'leader' : isVoter ? 'follower' : 'observer',
      epoch: isSilent ? null : this.epoch,
      logEndOffset: end - lag,
      lag,
      lastFetchMs: isSilent ? now - 9_300 : now - 60 - 17 * id,
      lastCaughtUpMs: lag > 100 ? now - 41_000 : now - 80 - 17 * id,
      flushP99Ms: isSilent ? null : 0.9 + 0.37 * id,
      endpoints: [`10.0.0.${id}:9091`],
    };
  }

  lanes(): readonly ElectionLane[] {
    return this.controllerIds.map((nodeId) => ({
      nodeId,
      clockAheadMs: nodeId * 3,
      isSilent: this.silent.has(nodeId),
      changes: this.changes.get(nodeId) ?? [],
    }));
  }

  processes(): readonly LabProcess[] {
    const controllers = this.controllerIds.map((id) => ({
      kind: 'controller' as const,
      id,
      isEnded: this.silent.has(id),
    }));
    const brokers = this.brokers.map(({ id }) => ({ kind: 'broker' as const, id, isEnded: false }));
    return [...controllers, ...brokers].map(({ kind, id, isEnded }) => ({
      name: `${kind}-${id}`,
      kind,
      id,
      pid: isEnded ? null : 4_200 + id,
      state: isEnded ? 'ended' : 'running',
      isCutOff: false,
      ended: isEnded ? 'it was killed (SIGKILL)' : null,
    }));
  }

  /** Newest first. */
  records(count: number): readonly LogRecord[] {
    const end = this.logEndOffset;
    return Array.from({ length: count }, (_, index) => recordAt(end - 1 - index, this));
  }

  partitions(topic: TopicRow): readonly PartitionRow[] {
    const ids = this.brokers.map(({ id }) => id);
    const isFenced = (id: number): boolean =>
      this.brokers.some((broker) => broker.id === id && broker.state === 'fenced');
    return Array.from({ length: topic.partitions }, (_, partition) => {
      const replicas = Array.from(
        { length: topic.replicationFactor },
        (_, at) => ids[(partition + at) % ids.length] ?? -1,
      );
      const isr = replicas.filter((id) => !isFenced(id));
      const isMoved = partition < topic.notPreferred && isr.length > 1;
      const leader = (isMoved ? isr[1] : isr[0]) ?? -1;
      const adding = partition === 3 && ids.length > 3 ? [ids[(partition + 3) % ids.length] ?? -1] : [];
      return {
        partition,
        leader,
        leaderEpoch: 4,
        replicas: [...replicas, ...adding],
        isr,
        adding,
        removing: adding.length > 0 ? replicas.slice(-1) : [],
        trouble:
          leader === -1
            ? 'offline'
            : isr.length < replicas.length
              ? 'underReplicated'
              : isMoved
                ? 'notPreferred'
                : null,
      };
    });
  }
}

function brokerRow(id: number, startedMs: number): BrokerRow {
  return {
    id,
    state: 'unfenced',
    reason: null,
    msSinceLastContact: (id * 137) % 1_900,
    sessionTimeoutMs: 9_000,
    rack: `rack-${'abc'[id % 3]}`,
    brokerEpoch: 31_000 + (startedMs % 100) + id,
    kind: id % 2 === 0 ? 'kafka' : 'native',
    listeners: [`PLAINTEXT://10.0.1.${id - 100}:9092`],
    directories: 2,
    leads: 40 + (id % 5),
    inIsrs: 122 + (id % 7),
    ...(id % 2 === 0 && { diskSpace: id === 104 ? nearlyFull() : diskSpace(62) }),
  };
}

function topicNames(count: number): readonly string[] {
  const areas = ['orders', 'payments', 'shipments', 'users', 'sessions', 'clicks', 'prices', 'stock'];
  const parts = ['created', 'changed', 'archived', 'errors', 'retry-5m', 'snapshot'];
  const plain = Array.from({ length: count }, (_, index) => {
    const round = Math.floor(index / (areas.length * parts.length));
    const name = `${areas[index % areas.length]}.${parts[Math.floor(index / areas.length) % parts.length]}`;
    return round === 0 ? name : `${name}.${round}`;
  });
  return [...plain, ...HOSTILE_NAMES].toSorted();
}

/** `problem`: which problem the partition has; 0: none. */
function topicRow(name: string, problem: number, brokers: number, index: number): TopicRow {
  return {
    name,
    id: `topic${String(index).padStart(17, '0')}`,
    partitions: [6, 12, 3, 24, 1][index % 5] ?? 1,
    replicationFactor: Math.min(3, brokers),
    offline: problem === 4 ? 1 : 0,
    underReplicated: problem % 9 === 4 ? 2 : 0,
    underMinIsr: problem === 4 ? 1 : 0,
    notPreferred: problem % 7 === 3 ? 2 : 0,
    configs:
      index % 4 === 1
        ? [
            { name: 'retention.ms', value: '86400000' },
            { name: 'cleanup.policy', value: 'compact' },
          ]
        : [],
  };
}

function earlierChanges(id: number, now: number): ElectionChange[] {
  type Line = readonly [hoursAgo: number, ms: number, from: string | null, to: string, epoch: number];
  const change = ([hoursAgo, ms, from, to, epoch]: Line, leaderId: number | null, cause: string, reason: string) => {
    return { wallMs: now - hoursAgo * HOUR_MS + ms, from, to, epoch, leaderId, cause, reason };
  };
  const started = (hoursAgo: number, ms: number, epoch: number) =>
    change([hoursAgo, ms, null, 'unattached', epoch], null, 'started', 'the process started');
  const follows = (hoursAgo: number, ms: number, epoch: number, leaderId: number) =>
    change(
      [hoursAgo, ms, 'unattached', 'follower', epoch],
      leaderId,
      'leader-found',
      'learned from a response to Fetch',
    );
  const votes = (hoursAgo: number, ms: number, from: string, epoch: number, leader: number) =>
    change([hoursAgo, ms, from, 'unattached', epoch], null, 'vote-granted', `this node voted for ${leader}`);
  const wins = (hoursAgo: number, ms: number, epoch: number, voters: string) => [
    change(
      [hoursAgo, ms, 'prospective', 'candidate', epoch],
      null,
      'pre-vote-won',
      'a majority would vote for this node',
    ),
    change([hoursAgo, ms + 30, 'candidate', 'leader', epoch], id, 'election-won', `elected by ${voters}`),
  ];
  const sought = change([30, 400, 'unattached', 'prospective', 10], null, 'no-leader', 'no leader was found in time');
  const lost = 'the connection to leader 3 broke';
  const early = [
    started(30, 5 * id, 10),
    ...(id === 3
      ? [sought, ...wins(30, 430, 11, '1, 3')]
      : [votes(30, 440, 'unattached', 11, 3), follows(30, 470, 11, 3)]),
  ];
  if (id === 3) return [...early, started(2.2, 2_400, 11), follows(2.2, 2_900, 12, 2)];
  if (id !== 2) return [...early, votes(2.2, -20, 'follower', 12, 2), follows(2.2, 30, 12, 2)];
  return [
    ...early,
    change([2.2, -60, 'follower', 'prospective', 11], null, 'connection-lost', lost),
    ...wins(2.2, -30, 12, '1, 2'),
  ];
}

function recordAt(offset: number, cluster: MockCluster): LogRecord {
  const batchOffset = offset - (offset % 4);
  const topic = cluster.topics[(batchOffset / 4) % cluster.topics.length];
  const wallMs = cluster.startedMs + ((offset - 48_000) / RECORDS_PER_SECOND) * 1_000;
  const about = { offset, epoch: cluster.epoch, wallMs, batchOffset };
  if (offset === batchOffset) {
    return { ...about, type: 'Topic', summary: `${topic?.name}`, data: { name: topic?.name, topicId: topic?.id } };
  }
  if (offset === batchOffset + 1) {
    const summary = `topic ${topic?.name}: retention.ms=86400000`;
    const data = { topic: topic?.name, resourceType: 'TOPIC', name: 'retention.ms', value: '86400000' };
    return { ...about, type: 'Config', summary, data };
  }
  const partition = offset - batchOffset - 2;
  const data = { topic: topic?.name, topicId: topic?.id, partition, isr: [101, 102, 103], leader: 101, leaderEpoch: 3 };
  const summary = `${topic?.name}-${partition}: leader 101; ISR 101, 102, 103`;
  return { ...about, type: 'PartitionChange', summary, data };
}

/** With the path of the first directory on the page of a broker's disks. */
function nearlyFull(): ReturnType<typeof diskSpace> {
  const space = diskSpace(8, 5 * HOUR_MS);
  return { ...space, directories: space.directories.map((each) => ({ ...each, path: '/data/1' })) };
}
