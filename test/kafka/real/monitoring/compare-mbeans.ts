/** Reads the JMX port of one voter under Kafka, and again after its adoption. */
import { expect, onTestFinished } from 'vitest';
import { freePorts } from '../../../e2e/cluster.ts';
import { type ClusterShape, MigratingCluster } from '../migrating-cluster.ts';
import { destroyAfterTest } from '../migration-fixture.ts';
import { compileMonitor } from './monitor.ts';

const WAIT = { timeout: 60_000, interval: 1_000 } as const;
const RAFT = 'kafka.server:type=raft-metrics';
const REPORTED = 'test:type=Reporter';
/** Their values do not depend on time or history. */
const STEADY =
  /=(Active|Fenced|Global|Offline|Preferred|Controlled|MetadataError|BrokerReg|Ignored|TimedOut|CurrentController)|Type$|Unit$|current-(state|leader|vote)$| number-|voter-change|Reporter State/;
/** Kafka 3.9 has these for its migration from ZooKeeper. */
const OF_ZOOKEEPER = /name=\w*Zk/;

type Attributes = Readonly<Record<string, string>>;

export interface AdoptedVoter {
  readonly cluster: MigratingCluster;
  /** The type of each attribute. */
  readonly ofKafka: Attributes;
  readonly ofQuorate: Attributes;
  readValues(): Promise<Attributes>;
}

function gauge(name: string): string {
  return `kafka.controller:type=KafkaController,name=${name} Value`;
}

/** Each of Kafka's attributes must keep its type, and the steady ones their value. */
export async function adoptAndCompare(dir: string, shape: Partial<ClusterShape>): Promise<AdoptedVoter> {
  const [[port], monitor] = await Promise.all([freePorts(1), compileMonitor(dir)]);
  const jmx = ['host=127.0.0.1', `port=${port}`, `rmi.port=${port}`, 'authenticate=false', 'ssl=false'];
  const options = [
    ...jmx.map((each) => `-Dcom.sun.management.jmxremote.${each}`),
    '-Djava.rmi.server.hostname=127.0.0.1',
  ];
  const cluster = await MigratingCluster.start({
    ...shape,
    voters: 1,
    quorum: 'dynamic',
    lines: ['metric.reporters=org.apache.kafka.common.metrics.JmxReporter,Monitor$Reporter'],
    variablesOf: (id) => ({ CLASSPATH: dir, KAFKA_JMX_OPTS: id === 1 ? options.join(' ') : '' }),
  });
  destroyAfterTest(cluster);
  let rows: readonly string[][] = [];
  const column = (at: number, wanted = /./): Attributes =>
    Object.fromEntries(
      rows.filter(([name = '']) => wanted.test(name) && !OF_ZOOKEEPER.test(name)).map((row) => [row[0], row[at]]),
    );
  const readValues = async (): Promise<Attributes> => {
    rows = (await monitor('read', `127.0.0.1:${port}`)).split('\n').map((line) => line.split('\t'));
    return column(2);
  };
  await monitor('create', cluster.brokers, 'orders', ...cluster.brokerIds);
  await expect
    .poll(readValues, WAIT)
    .toMatchObject({ [gauge('GlobalTopicCount')]: '1', [`${RAFT} current-state`]: 'leader' });
  const [ofKafka, steady] = [column(1), column(2, STEADY)];

  await cluster.stop(1);
  await cluster.quorateWith({ CLASSPATH: dir }, 'adopt', cluster.file(1));
  cluster.launchQuorate(1);
  await expect.poll(readValues, WAIT).toMatchObject({ ...steady, [`${REPORTED} ControllerMetrics`]: '25' });
  expect(column(1)).toMatchObject(ofKafka);
  return { cluster, ofKafka, ofQuorate: column(1), readValues };
}

/** Pauses the controller, but not its JVM. */
export async function expectExpiry({ cluster, readValues }: AdoptedVoter): Promise<void> {
  const standing = (active: string, state: string): Attributes => ({
    [gauge('ActiveControllerCount')]: active,
    [`${RAFT} current-state`]: state,
    [`${REPORTED} State`]: state,
  });
  onTestFinished(() => cluster.signal(1, 'SIGCONT'));
  cluster.signal(1, 'SIGSTOP');
  await expect.poll(readValues, WAIT).toMatchObject(standing('0', 'unattached'));
  expect(Object.keys(await readValues())).not.toContain(gauge('OfflinePartitionsCount'));
  cluster.signal(1, 'SIGCONT');
  await expect
    .poll(readValues, WAIT)
    .toMatchObject({ ...standing('1', 'leader'), [gauge('OfflinePartitionsCount')]: '0' });
}
