import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { connect, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { encodeCommandFrame } from '../../src/schema/command-frames.ts';
import { createTopicOnce } from './paper-broker.ts';
import { startCluster } from './start-cluster.ts';
import { until } from './until.ts';

const MIB = 1024 * 1024;
const MEMORY_BYTES = 512 * MIB;
const OPEN_FILES = 4096;
const IDLE_CONNECTIONS = 4500;
/**
 * Kafka's fetch timeout, so that a busy machine causes no election. Segments are small, so that writes need new files.
 */
const YAML = `  fetchTimeoutMs: 2000
  flushBoundMs: 30000
log:
  segmentBytes: 1 MiB
  preallocateBytes: 64 KiB
limits:
  maxBatchBytes: 512 KiB
`;

/** A memory cgroup (version 1) within that of this process; null: it cannot be made here. */
function createCgroup(id: number): string | null {
  const own = /^\d+:memory:(.*)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
  if (own === undefined) return null;
  const dir = `/sys/fs/cgroup/memory${own}/quorate-test-${process.pid}-${id}`;
  try {
    mkdirSync(dir);
  } catch (error) {
    console.log(`no cgroup, so only the peak memory is checked: ${error}`);
    return null;
  }
  // Runs after the cluster has ended, because it is registered before.
  onTestFinished(() => rmdirSync(dir));
  writeFileSync(`${dir}/memory.limit_in_bytes`, `${MEMORY_BYTES}`);
  return dir;
}

/**
 * The command that runs a controller under the limits. Without a cgroup, it is only configured with the memory limit.
 */
async function limitedShell(id: number): Promise<readonly string[]> {
  const cgroup = createCgroup(id);
  const limitMemory =
    cgroup === null
      ? `export NODE_OPTIONS='--import=data:text/javascript,process.constrainedMemory=()=>${MEMORY_BYTES}'`
      : `echo $$ > ${cgroup}/cgroup.procs`;
  return ['sh', '-c', `${limitMemory} && ulimit -n ${OPEN_FILES} && exec "$@"`, 'sh'];
}

function commandsHeader(size: number): Buffer {
  const header = Buffer.of(0, 0, 0, 0, 5);
  header.writeUInt32BE(size);
  return header;
}

/** A frame with a hundred requests to describe these topics. */
function readsOf(names: readonly string[]): Buffer {
  const read = encodeCommandFrame(1, { kind: 'DescribeTopics', topics: names.map((name) => ({ name })) });
  return Buffer.concat(Array(100).fill(read));
}

function untilReached(logFile: string, limitName: string, limit: number): Promise<void> {
  const line = new RegExp(`"bound":"${limitName}","inUse":\\d+,"limit":${limit},`);
  return until(() => line.test(readFileSync(logFile, 'utf8')), `the limit ${limitName}`);
}

class BadClients {
  readonly #port: number;
  readonly #zeros = Buffer.alloc(15 * MIB);

  constructor(port: number) {
    this.#port = port;
  }

  /** Opens connections that send only the greeting, and waits until the controller has accepted each. */
  async stayIdle(count: number): Promise<void> {
    const sockets = this.#open(count, 'QPC1');
    await Promise.all(sockets.map((socket) => new Promise((done) => socket.once('data', done).once('close', done))));
  }

  /** Sends most of a large request on many connections, as frames, in Kafka's protocol and by gRPC: 220 MiB in all. */
  leaveRequestsUnfinished(): void {
    this.#open(11, 'QPC1', commandsHeader(16 * MIB), this.#zeros);
    this.#open(4, Buffer.of(0, 0x80, 0, 0), this.#zeros.subarray(0, 7 * MIB));
    const session = connectHttp2(`http://127.0.0.1:${this.#port}`, { maxSessionMemory: 100 }).on('error', () => {});
    onTestFinished(() => session.destroy());
    const path = '/quorate.v1.AdminService/CreateTopics';
    for (let n = 0; n < 2; n++) {
      const call = session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' });
      call.on('error', () => {}).write(Buffer.of(0, 1, 0, 0, 0));
      call.write(this.#zeros);
    }
  }

  /** Opens connections that send this frame, and never read. */
  ignoreResponses(count: number, frame: Buffer): void {
    this.#open(count, 'QPC1', commandsHeader(frame.length), frame);
  }

  #open(count: number, ...pieces: readonly (string | Uint8Array)[]): readonly Socket[] {
    const sockets = Array.from({ length: count }, () => connect(this.#port, '127.0.0.1').on('error', () => {}));
    for (const socket of sockets) for (const piece of pieces) socket.write(piece);
    onTestFinished(() => {
      for (const socket of sockets) socket.destroy();
    });
    return sockets;
  }
}

test.runIf(existsSync('/proc/self/cgroup'))(
  'a leader with 512 MiB and 4,096 open files keeps leading and writing despite misbehaving clients',
  async () => {
    const { running, admin } = await startCluster({ brokers: 1, yaml: YAML, prepare: limitedShell });
    await createTopicOnce(admin, 'large', 10_000);
    const configs = [{ name: 'leader.replication.throttled.replicas', value: Array(7000).fill('0:1').join() }];
    const topic = { name: 'long-config', partitions: 1, replicationFactor: 1, assignments: null, configs };
    expect((await admin.createTopics([topic])).topics[0]?.result).not.toHaveProperty('code');
    const { leaderId, leaderEpoch } = await admin.describeQuorum();
    const proc = `/proc/${running.pid(leaderId)}`;
    const port = running.ports[leaderId - 1] ?? 0;
    const bad = new BadClients(port);
    let writes = 0;
    let longestMs = 0;
    /** Writes with a client that is connected already, and with a new one. */
    const write = async (): Promise<void> => {
      const startMs = performance.now();
      await Promise.all([admin, running.admin()].map((client) => createTopicOnce(client, `t-${writes++}`, 1000)));
      longestMs = Math.max(longestMs, performance.now() - startMs);
    };

    for (let opened = 0; opened < IDLE_CONNECTIONS; opened += 500) {
      await bad.stayIdle(500);
      await write();
    }
    await untilReached(running.logFile(leaderId), 'connections', MEMORY_BYTES / (256 * 1024));
    const openFiles = readdirSync(`${proc}/fd`).length;
    expect(openFiles).toBeLessThan(0.75 * OPEN_FILES);

    bad.ignoreResponses(1, Buffer.alloc(400_000, Buffer.of(0x0a, 0)));
    for (let round = 0; round < 6; round++) {
      // The first responses take much work, the others much memory.
      bad.ignoreResponses(1, readsOf(['large']));
      bad.ignoreResponses(4, readsOf(Array(10).fill('long-config')));
      bad.leaveRequestsUnfinished();
      await write();
    }
    await untilReached(running.logFile(leaderId), 'connection_bytes', MEMORY_BYTES / 8);
    // The bad clients have had their full effect when the controller has no more work for them.
    await until(async () => {
      await createTopicOnce(admin, `t-${writes++}`, 1);
      const { bounds } = await admin.describeCluster({ address: `127.0.0.1:${port}` });
      return bounds.find(({ name }) => name === 'waiting_commands')?.inUse === 0;
    }, 'the end of the reads');

    const peakBytes = 1024 * Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`${proc}/status`, 'utf8'))?.[1]);
    const hasCgroup = readFileSync(`${proc}/cgroup`, 'utf8').includes('quorate-test');
    console.log({ peakMib: Math.round(peakBytes / MIB), hasCgroup, openFiles, writes, longestMs });
    expect(await admin.describeQuorum()).toMatchObject({ leaderId, leaderEpoch });
    expect(peakBytes).toBeLessThan(MEMORY_BYTES);
  },
);

test.runIf(existsSync('/proc/self/limits'))(
  'a controller with enough memory keeps a quarter of its files free of idle connections',
  async () => {
    const prepare = async (): Promise<readonly string[]> => ['sh', '-c', 'ulimit -n 512 && exec "$@"', 'sh'];
    const { running } = await startCluster({ controllers: 1, brokers: 1, yaml: YAML, prepare });
    await new BadClients(running.ports[0] ?? 0).stayIdle(1000);
    await untilReached(running.logFile(1), 'connections', 384);
    await createTopicOnce(running.admin(), 'at-the-limit', 10_000);
  },
);
