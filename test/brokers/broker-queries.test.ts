/** The queries on real connections, to brokers that are mocks. */

import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { ERROR_NUMBERS } from '../../src/base/error.ts';
import type { SaslUser } from '../../src/base/sasl.ts';
import { ZERO_UUID } from '../../src/base/uuid.ts';
import type { BrokerLogin } from '../../src/brokers/broker-login.ts';
import { BrokerQueries } from '../../src/brokers/broker-queries.ts';
import type { ConfigQuery } from '../../src/brokers/config-reader.ts';
import { OFFSET_OUT_OF_RANGE } from '../../src/brokers/core/log-end-search.ts';
import { EARLIEST } from '../../src/brokers/replica-reader.ts';
import type { ResponseFields } from '../../src/net/kafka/wire/apis.ts';
import { MAX_INT64 } from '../../src/net/kafka/wire/writer.ts';
import { named } from '../controller/requests.ts';
import { freePorts } from '../e2e/cluster.ts';
import { until } from '../e2e/until.ts';
import { logFrom } from '../fixtures/reported-logs.ts';
import { issued, newAuthority } from '../net/tls/test-certificates.ts';
import { type Handlers, listening, mockBroker } from './mock-broker.ts';

const queries = new BrokerQueries();
const RETENTION: ConfigQuery = { resources: [{ resourceType: 'TOPIC', resourceName: 't' }], names: ['retention.ms'] };

/** The brokers have the ids 1, 2, … null: that broker is down. */
async function loginTo(...mocks: readonly (Handlers | null)[]): Promise<BrokerLogin> {
  const brokers = mocks.map(async (handlers, index) => {
    if (handlers !== null) return { id: index + 1, ...(await listening(createServer(mockBroker(handlers)))) };
    const [port = 0] = await freePorts(1);
    return { id: index + 1, host: '127.0.0.1', port };
  });
  return { brokers: await Promise.all(brokers), tls: null, users: [] };
}

/** Reports `value` for each config that is requested, or the value with its name. */
function withConfigs(value: string | Readonly<Record<string, string>>, errorCode = 0): Handlers {
  const textOf = (name: string): string | null => (typeof value === 'string' ? value : (value[name] ?? null));
  const fields = { readOnly: false, isSensitive: false, configSource: 4, synonyms: [] };
  return {
    DescribeConfigs: ({ resources }) => ({
      results: resources.map(({ configurationKeys, ...resource }) => {
        const configs =
          errorCode === 0 ? (configurationKeys ?? []).map((name) => ({ name, value: textOf(name), ...fields })) : [];
        return { ...resource, errorCode, errorMessage: null, configs };
      }),
    }),
  };
}

type Directory = ResponseFields<'DescribeLogDirs'>['results'][number];

/** `sizes`: of the partitions of `t`, by index. */
function directory(logDir: string, sizes: Readonly<Record<number, number>>, isFutureKey = false): Directory {
  const partitions = Object.entries(sizes).map(([index, partitionSize]) => ({
    partitionIndex: Number(index),
    partitionSize,
    offsetLag: 0,
    isFutureKey,
  }));
  return { errorCode: 0, logDir, topics: [{ name: 't', partitions }], totalBytes: 1_000, usableBytes: 400 };
}

const FAILED: Directory = { errorCode: ERROR_NUMBERS.KAFKA_STORAGE_ERROR, logDir: '/failed', topics: [] };
const withDirectories = (...results: readonly Directory[]): Handlers => ({ DescribeLogDirs: () => ({ results }) });

describe('configs', () => {
  test('come from the brokers that respond, and are empty at one that does not know the topic yet', async () => {
    const login = await loginTo(withConfigs('5'), null, withConfigs('', ERROR_NUMBERS.UNKNOWN_TOPIC_OR_PARTITION));
    expect(await queries.ask(login, 'configs', RETENTION)).toMatchObject([
      { brokerId: 1, resources: [[{ name: 'retention.ms', value: '5', source: 'STATIC_BROKER_CONFIG' }]] },
      { brokerId: 3, resources: [[]] },
    ]);
  });

  test('fail if one broker rejects the request', async () => {
    const login = await loginTo(withConfigs('5'), withConfigs('', ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED));
    await expect(queries.ask(login, 'configs', RETENTION)).rejects.toMatchObject({
      code: 'TOPIC_AUTHORIZATION_FAILED',
    });
  });

  test('fail with the cause if no broker responds', async () => {
    await expect(queries.ask(await loginTo(null), 'configs', RETENTION)).rejects.toMatchObject({
      code: 'BROKER_NOT_AVAILABLE',
      message: expect.stringContaining('ECONNREFUSED'),
    });
  });
});

describe('disks', () => {
  const disks = withDirectories(FAILED, directory('/a', { 0: 10, 1: 20 }), directory('/b', { 0: 3 }, true));

  test('are reported without failed directories, and count a copy between directories only as used space', async () => {
    const login = await loginTo({ ...disks, ...withConfigs('') });
    const volume = { totalBytes: 1_000, freeBytes: 400 };
    expect(await queries.ask(login, 'diskReports', ['t-0'])).toEqual([
      {
        brokerId: 1,
        directories: [
          { path: '/a', ...volume, replicas: 2, bytes: 30, isCordoned: false },
          { path: '/b', ...volume, replicas: 1, bytes: 3, isCordoned: false },
        ],
        replicas: new Map([['t-0', { bytes: 10, directory: 0 }]]),
        futures: new Map([['t-0', { bytes: 3, directory: 1 }]]),
        hasFailedDirectory: true,
      },
    ]);
  });

  test('are asked about many partitions in several requests, and never about all', async () => {
    const asked: (number | undefined)[] = [];
    const login = await loginTo({
      DescribeLogDirs: ({ topics }) => {
        const partitions = topics?.flatMap((topic) => topic.partitions);
        asked.push(partitions?.length);
        return { results: [directory('/a', Object.fromEntries(partitions?.map((index) => [index, 7]) ?? []))] };
      },
    });
    const names = new Set(Array.from({ length: 10_001 }, (_, index) => `t-${index}`));
    const { replicas } = await queries.ask(login, 'partialReport', names);
    expect([asked, replicas.size, replicas.get('t-0')]).toEqual([[10_000, 1], 10_001, { bytes: 7, directory: 0 }]);
  });

  test.for(['/a,/b ', '*'])('are cordoned only if the broker enforces its list %j', async (list) => {
    const reported = withDirectories({ ...directory('/a', {}), isCordoned: true }, directory('/b', {}));
    const login = await loginTo({ ...reported, ...withConfigs({ 'cordoned.log.dirs': list }) });
    const [report] = await queries.ask(login, 'diskReports', null);
    const cordons = report?.directories.map(({ isCordoned, isCordonIgnored }) => [isCordoned, isCordonIgnored]);
    expect(cordons).toEqual([
      [true, undefined],
      [false, true],
    ]);
    const totals = await queries.ask(login, 'diskTotals', null);
    expect(totals.directories.map(({ isCordoned }) => isCordoned)).toEqual([true, false]);
  });

  test('have their entries in log.dirs, also after a directory that has failed', async () => {
    const working = ['/a', '/b', '/work/./c/data', '/work/data'].map((path) => directory(path, {}));
    const configs = { 'log.dirs': `${FAILED.logDir},/a,/b/,./c/data,data`, 'cordoned.log.dirs': 'data' };
    const login = await loginTo({ ...withDirectories(FAILED, ...working), ...withConfigs(configs) });
    const [report] = await queries.ask(login, 'diskReports', null);
    expect(report?.directories.map(({ configuredAs }) => configuredAs)).toEqual([undefined, '/b/', './c/data', 'data']);
    expect(report?.directories.filter((each) => each.isCordonIgnored)).toMatchObject([{ path: '/work/data' }]);
  });

  test('have a dead copy only where it lies beside its own replica', async () => {
    expect(await queries.ask(await loginTo(disks), 'deadCopies', null)).toEqual(new Map());
    const [logs, copies] = [directory('/b', { 0: 10, 1: 20 }), directory('/b', { 1: 3, 2: 3 }, true)];
    const partitions = [...copies.topics, ...logs.topics].flatMap((topic) => topic.partitions);
    const login = await loginTo(withDirectories({ ...logs, topics: [{ name: 't', partitions }] }));
    expect(await queries.ask(login, 'deadCopies', null)).toEqual(new Map([['/b', { count: 1, names: ['t-1'] }]]));
  });

  test('are asked for no partitions if only their free space is wanted', async () => {
    const asked: unknown[] = [];
    const DescribeLogDirs: Handlers['DescribeLogDirs'] = ({ topics }) => {
      asked.push(topics);
      return { results: [FAILED, directory('/a', {})] };
    };
    expect(await queries.ask(await loginTo({ DescribeLogDirs }), 'diskTotals', null)).toMatchObject({
      directories: [{ path: '/a', totalBytes: 1_000, freeBytes: 400 }],
      hasFailedDirectory: true,
    });
    expect(asked).toEqual([[]]);
  });

  test('are reported to a login that may not see configs', async () => {
    const login = await loginTo({ ...disks, ...withConfigs('', ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED) });
    const [report] = await queries.ask(login, 'diskReports', null);
    expect(report?.directories.map(({ isCordoned }) => isCordoned)).toEqual([false, false]);
  });

  test('may be as large as an elastic file system says', async () => {
    const login = await loginTo(withDirectories({ ...directory('/a', {}), totalBytes: MAX_INT64 }));
    const [report] = await queries.ask(login, 'diskReports', null);
    expect(report?.directories[0]?.totalBytes).toBe(Number.MAX_SAFE_INTEGER);
  });

  test('show their failed directories in the console', async () => {
    expect(await queries.ask(await loginTo(disks), 'disks', null)).toMatchObject({
      directories: [
        { hasFailed: true, volume: null },
        { replicas: 2, bytes: 30 },
        { replicas: 0, bytes: 3 },
      ],
      replicas: [
        { topic: 't', partition: 0, bytes: 10, directory: '/a', movingTo: '/b' },
        { topic: 't', partition: 1, bytes: 20, directory: '/a', movingTo: null },
      ],
    });
  });

  test('give the size of a copy between directories', async () => {
    const places = [0, 1].map((partition) => ({ brokerId: 1, topic: 't', partition, isFuture: true }) as const);
    expect(await queries.ask(await loginTo(disks), 'replicaSizes', places)).toEqual([3, null]);
  });

  test('are reported after orders, with the rejections but without the replicas that are still to come', async () => {
    const errorCodes = [0, 9, ERROR_NUMBERS.KAFKA_STORAGE_ERROR];
    const AlterReplicaLogDirs: Handlers['AlterReplicaLogDirs'] = ({ dirs }) => ({
      results: dirs.flatMap(({ topics }) =>
        topics.map(({ name, partitions }) => ({
          topicName: name,
          partitions: [...partitions].map((partitionIndex) => ({
            partitionIndex,
            errorCode: errorCodes[partitionIndex] ?? 0,
          })),
        })),
      ),
    });
    const login = await loginTo({ ...disks, ...withConfigs(''), AlterReplicaLogDirs });
    const orders = ['/b', '/b', '/failed'].map((path, partition) => ({ topic: 't', partition, path }));
    const { rejections, futures } = await queries.ask(login, 'orderDirectories', orders);
    expect(rejections).toEqual(new Map([['t-2', 'KAFKA_STORAGE_ERROR']]));
    expect(futures?.has('t-0')).toBe(true);
  });

  test('give the size of each replica whose broker responds and has it', async () => {
    const places = [
      [1, 1],
      [1, 0],
      [1, 2],
      [2, 0],
    ].map(([brokerId = 0, partition = 0]) => ({ brokerId, topic: 't', partition }));
    expect(await queries.ask(await loginTo(disks, null), 'replicaSizes', places)).toEqual([20, 10, null, null]);
  });
});

describe('replicas', () => {
  test.each([
    [named('t'), named('t')],
    [ZERO_UUID, null],
  ])('are listed with the topic id %s as %s, and no topic is created', async (reported, topicId) => {
    const login = await loginTo({
      ...withDirectories(directory('/a', { 4: 10 })),
      Metadata: ({ topics, allowAutoTopicCreation }) => {
        expect(allowAutoTopicCreation).toBe(false);
        const listed = (topics ?? []).map(({ name }) => ({ errorCode: 0, name, topicId: reported, partitions: [] }));
        return { brokers: [], topics: listed };
      },
    });
    expect(await queries.ask(login, 'hostedReplicas', null)).toEqual([{ topic: 't', topicId, partition: 4 }]);
  });

  test.each<[string, Handlers]>([
    ['CLUSTER_AUTHORIZATION_FAILED', { DescribeLogDirs: () => ({ errorCode: 31, results: [] }) }],
    ['KAFKA_STORAGE_ERROR', withDirectories(FAILED)],
  ])('are not taken for none after %s', async (code, handlers) => {
    await expect(queries.ask(await loginTo(handlers), 'hostedReplicas', null)).rejects.toMatchObject({ code });
  });

  test('report where their logs end, in the leader epoch that is asked for', async () => {
    const errorOf = ({ currentLeaderEpoch }: { readonly currentLeaderEpoch: number }): number =>
      currentLeaderEpoch === 9 ? 0 : ERROR_NUMBERS.UNKNOWN_LEADER_EPOCH;
    const login = await loginTo({
      ListOffsets: ({ topics }) => ({
        topics: topics.map(({ name, partitions }) => ({
          name,
          partitions: partitions.map((one) => ({
            partitionIndex: one.partitionIndex,
            errorCode: errorOf(one),
            offset: one.timestamp === EARLIEST ? 20 : 70,
          })),
        })),
      }),
      Fetch: ({ topics }) => ({
        responses: topics.map(({ topicId, partitions }) => ({
          topicId,
          partitions: partitions.map((one) => ({
            partitionIndex: one.partition,
            errorCode: errorOf(one) || (one.lastFetchedEpoch <= 4 ? 0 : OFFSET_OUT_OF_RANGE),
            // Epoch 4 has no messages.
            divergingEpoch: { epoch: one.lastFetchedEpoch, endOffset: one.lastFetchedEpoch < 3 ? 20 : 70 },
            highWatermark: -1,
            abortedTransactions: null,
            records: null,
          })),
        })),
      }),
    });
    const wanted = [9, 10].map((leaderEpoch, partition) => ({
      topic: 't',
      topicId: named('t'),
      partition,
      leaderEpoch,
    }));
    expect(await queries.ask(login, 'logEnds', wanted)).toEqual([
      logFrom(20, { 3: 70 }),
      { reason: 'the broker has not loaded this metadata yet', isPermanent: false },
    ]);
  });
});

describe('a connection', () => {
  afterEach(() => void vi.useRealTimers());

  test('tries one mechanism after the other, and reports a wrong password', async () => {
    const login = await loginTo({
      ...withConfigs('5'),
      SaslHandshake: ({ mechanism }) => ({ errorCode: mechanism === 'PLAIN' ? 0 : 33, mechanisms: ['PLAIN'] }),
      SaslAuthenticate: ({ authBytes }) => {
        const errorCode = Buffer.from(authBytes).toString().endsWith('\0alice\0right') ? 0 : 58;
        return { errorCode, errorMessage: null, authBytes: new Uint8Array(0), sessionLifetimeMs: 0 };
      },
    });
    const askWith = (password: string): Promise<unknown> => {
      const users = (['SCRAM-SHA-512', 'PLAIN'] as const).map(
        (mechanism): SaslUser => ({ mechanism, name: 'alice', password }),
      );
      return queries.ask({ ...login, users }, 'configs', RETENTION);
    };
    expect(await askWith('right')).toHaveLength(1);
    await expect(askWith('wrong')).rejects.toMatchObject({ code: 'CLUSTER_AUTHORIZATION_FAILED' });
  });

  test("checks the broker's authority, and its host name unless that is turned off", async () => {
    const [authority, other] = await Promise.all([newAuthority('authority'), newAuthority('other')]);
    const { certificate: cert, key } = await issued(authority, 'broker');
    const { port } = await listening(createTlsServer({ cert, key }, mockBroker(withConfigs('5'))));
    // The certificate names only the address.
    const brokers = [{ id: 1, host: 'localhost', port }];
    const askWith = (ca: string, checksHostName: boolean): Promise<unknown> =>
      queries.ask({ brokers, tls: { context: { ca }, checksHostName }, users: [] }, 'configs', RETENTION);
    expect(await askWith(authority.own.certificate, false)).toHaveLength(1);
    await expect(askWith(authority.own.certificate, true)).rejects.toThrow(/does not name localhost/);
    await expect(askWith(other.own.certificate, false)).rejects.toThrow(/certificate/);
  });

  /** Starts a query at a broker that never responds to it. */
  async function askSilentBroker(
    own: BrokerQueries,
  ): Promise<{ readonly result: Promise<unknown>; readonly socket: Socket }> {
    const server = createServer();
    const login = { brokers: [{ id: 1, ...(await listening(server)) }], tls: null, users: [] };
    return new Promise((resolve) => {
      const result = own.ask(login, 'configs', RETENTION).catch((thrown: unknown) => thrown);
      server.on('connection', (socket) => {
        const DescribeConfigs = (): null => {
          resolve({ result, socket });
          return null;
        };
        mockBroker({ DescribeConfigs })(socket);
      });
    });
  }

  test('ends when its broker does not respond in time', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const { result } = await askSilentBroker(queries);
    vi.advanceTimersByTime(3_000);
    expect(await result).toMatchObject({ code: 'BROKER_NOT_AVAILABLE', message: expect.stringContaining('3000 ms') });
  });

  test('ends when the controller stops', async () => {
    const stop = new AbortController();
    const { result, socket } = await askSilentBroker(new BrokerQueries(once(stop.signal, 'abort')));
    stop.abort();
    expect(await result).toMatchObject({ code: 'UNREACHABLE', message: 'the controller is stopping' });
    await until(() => socket.destroyed, 'the end of the connection');
  });
});

test('a trial of a config is a dry run, and tells a rejected value from a missing right', async () => {
  const configs = [{ name: 'num.io.threads', operation: 'DELETE', value: null }] as const;
  const sent: unknown[] = [];
  const tryAt = async (errorCode: number, errorMessage: string | null = null): Promise<string | null> => {
    const login = await loginTo({
      IncrementalAlterConfigs: (request) => {
        sent.push(request);
        return { responses: [{ errorCode, errorMessage, resourceType: 4, resourceName: '' }] };
      },
    });
    const change = { kind: 'IncrementalAlterConfigs', resourceType: 'BROKER', resourceName: '', configs } as const;
    return queries.ask(login, 'configTrial', change);
  };
  expect([await tryAt(ERROR_NUMBERS.NONE), await tryAt(ERROR_NUMBERS.POLICY_VIOLATION)]).toEqual([null, null]);
  expect(sent[0]).toMatchObject({ validateOnly: true, resources: [{ configs: [{ configOperation: 1 }] }] });
  const wrapped = 'Invalid value a.b.ConfigException: too few for configuration Invalid dynamic configuration';
  expect(await tryAt(ERROR_NUMBERS.INVALID_REQUEST, wrapped)).toBe('too few');
  const code = 'CLUSTER_AUTHORIZATION_FAILED';
  await expect(tryAt(ERROR_NUMBERS[code])).rejects.toMatchObject({ code });
});
