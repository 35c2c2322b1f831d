/**
 * Settings that Kafka's brokers can change while they run, except the defaults for topics. Names, types, ranges and defaults
 * are those of Kafka 4.4. Other brokers may have others.
 */
import { sortedByKey } from '../base/text-order.ts';
import {
  ANY_LIST,
  BOOLEAN,
  DISTINCT_LIST,
  int,
  itemsOf,
  long,
  NUMBER,
  oneOf,
  SECRET,
  type Settings,
  type SettingValues,
  setting,
  TEXT,
} from './setting-types.ts';

const MAX_INT = '2147483647';
const MAX_LONG = '9223372036854775807';
const SHORT = int(-32_768, 32_767);
/** A number of threads. A running broker can at most double or halve it. */
export const THREADS: SettingValues = int(1);
const NAMES: SettingValues = { type: 'LIST', problemOf: () => null };
const COUNTS_BY_HOST: SettingValues = {
  type: 'STRING',
  problemOf: (value) =>
    itemsOf(value).every((item) => item === '' || /:\s*[+-]?[0-9]{1,10}$/.test(item))
      ? null
      : 'a list like host:200,127.0.0.1:100',
};

type Row = readonly [name: string, values: SettingValues, defaultValue: string | null, what: string];

const FOR_ALL: readonly Row[] = [
  ['background.threads', THREADS, '10', 'How many threads do work in the background.'],
  ['config.providers', NAMES, '', 'Names of the providers that settings may refer to.'],
  [
    'errors.deadletterqueue.auto.create.topics.enable',
    BOOLEAN,
    'false',
    'Whether dead letter queues of share groups are created when they are first needed.',
  ],
  ['errors.deadletterqueue.topic.name.prefix', TEXT, 'dlq.', 'How the names of dead letter queues must begin.'],
  [
    'follower.fetch.last.tiered.offset.enable',
    BOOLEAN,
    'false',
    'With tiered storage: whether an empty replica begins where the tiered log ends.',
  ],
  [
    'follower.replication.throttled.rate',
    long(0n),
    MAX_LONG,
    'How many bytes a second the broker copies for replicas that are throttled.',
  ],
  ['group.consumer.assignment.interval.ms', int(0), '1000', 'As consumer.assignment.interval.ms, for all groups.'],
  ['group.consumer.assignor.offload.enable', BOOLEAN, 'true', 'As consumer.assignor.offload.enable, for all groups.'],
  [
    'group.coordinator.cached.buffer.max.bytes',
    int(524_288),
    '1048588',
    'How large a buffer the group coordinator keeps.',
  ],
  ['group.share.assignment.interval.ms', int(0), '1000', 'As share.assignment.interval.ms, for all groups.'],
  ['group.share.assignor.offload.enable', BOOLEAN, 'true', 'As share.assignor.offload.enable, for all groups.'],
  ['group.streams.assignment.interval.ms', int(0), '1000', 'As streams.assignment.interval.ms, for all groups.'],
  ['group.streams.assignor.offload.enable', BOOLEAN, 'true', 'As streams.assignor.offload.enable, for all groups.'],
  [
    'leader.replication.throttled.rate',
    long(0n),
    MAX_LONG,
    'How many bytes a second the broker sends for replicas that are throttled.',
  ],
  ['log.cleaner.backoff.ms', long(0n), '15000', 'How long the cleaner rests when there is nothing to compact.'],
  [
    'log.cleaner.dedupe.buffer.size',
    long(1_048_577n),
    '134217728',
    'How much memory all cleaner threads have to find equal keys.',
  ],
  ['log.cleaner.io.buffer.load.factor', NUMBER, '0.9', 'How full that memory may get.'],
  ['log.cleaner.io.buffer.size', int(0), '524288', 'How much memory all cleaner threads have to read and write.'],
  [
    'log.cleaner.io.max.bytes.per.second',
    NUMBER,
    '1.7976931348623157E308',
    'How much the cleaner reads and writes a second at the most.',
  ],
  ['log.cleaner.threads', THREADS, '1', 'How many threads compact logs.'],
  ['max.connection.creation.rate', int(0), MAX_INT, 'How many connections a second the broker takes.'],
  ['max.connections', int(0), MAX_INT, 'How many connections the broker has at once.'],
  ['max.connections.per.ip', int(0), MAX_INT, 'How many connections one address may have.'],
  [
    'max.connections.per.ip.overrides',
    COUNTS_BY_HOST,
    '',
    'Other bounds for single addresses, as host:200,127.0.0.1:100.',
  ],
  [
    'metric.reporters',
    DISTINCT_LIST,
    'org.apache.kafka.common.metrics.JmxReporter',
    'Classes that are told of the metrics.',
  ],
  ['num.io.threads', THREADS, '8', 'How many threads carry requests out.'],
  ['num.network.threads', THREADS, '3', 'How many threads read and write on connections, for each listener.'],
  [
    'num.recovery.threads.per.data.dir',
    THREADS,
    '2',
    'How many threads read a directory at start and flush it at the end.',
  ],
  ['num.replica.fetchers', THREADS, '1', 'How many threads copy from each other broker.'],
  ['producer.id.expiration.ms', int(1), '86400000', 'After how long an idle producer is forgotten.'],
  ['remote.fetch.max.wait.ms', int(1), '500', 'With tiered storage: how long a read waits for it.'],
  [
    'remote.list.offsets.request.timeout.ms',
    long(1n),
    '30000',
    'With tiered storage: how long a search by time may take.',
  ],
  [
    'remote.log.index.file.cache.total.size.bytes',
    long(1n),
    '1073741824',
    'With tiered storage: how much disk the copies of indexes take.',
  ],
  ['remote.log.manager.copier.thread.pool.size', THREADS, '10', 'With tiered storage: how many threads copy segments.'],
  [
    'remote.log.manager.copy.max.bytes.per.second',
    long(1n),
    MAX_LONG,
    'With tiered storage: how much is copied there a second.',
  ],
  [
    'remote.log.manager.expiration.thread.pool.size',
    THREADS,
    '10',
    'With tiered storage: how many threads delete segments.',
  ],
  [
    'remote.log.manager.fetch.max.bytes.per.second',
    long(1n),
    MAX_LONG,
    'With tiered storage: how much is read from there a second.',
  ],
  [
    'remote.log.manager.follower.thread.pool.size',
    THREADS,
    '2',
    'With tiered storage: how many threads work for followers.',
  ],
  ['remote.log.reader.threads', THREADS, '10', 'With tiered storage: how many threads read from there.'],
  [
    'replica.alter.log.dirs.io.max.bytes.per.second',
    long(0n),
    MAX_LONG,
    'How many bytes a second are copied when replicas move between directories.',
  ],
  [
    'share.coordinator.cached.buffer.max.bytes',
    int(524_288),
    '1048588',
    'How large a buffer the share coordinator keeps.',
  ],
  [
    'transaction.partition.verification.enable',
    BOOLEAN,
    'true',
    'Whether a partition makes sure that a transaction is open before it takes its records.',
  ],
];

const FOR_SINGLE_BROKERS: readonly Row[] = [
  ['cordoned.log.dirs', ANY_LIST, '', 'Directories that get no new replicas; * is all.'],
  [
    'listener.security.protocol.map',
    TEXT,
    'SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT',
    'The security protocol of each listener, by name.',
  ],
  ['listeners', ANY_LIST, 'PLAINTEXT://:9092', 'Where the broker takes connections.'],
  [
    'principal.builder.class',
    TEXT,
    'org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder',
    'The class that says who a client is.',
  ],
  ['sasl.enabled.mechanisms', ANY_LIST, 'GSSAPI', 'The SASL mechanisms that clients may use.'],
  ['sasl.jaas.config', SECRET, null, 'Credentials for SASL, in the form of JAAS.'],
  ['sasl.kerberos.kinit.cmd', TEXT, '/usr/bin/kinit', 'Where kinit is.'],
  [
    'sasl.kerberos.min.time.before.relogin',
    long(),
    '60000',
    'How long a login to Kerberos lasts at least, in milliseconds.',
  ],
  ['sasl.kerberos.principal.to.local.rules', ANY_LIST, 'DEFAULT', 'Rules that make short names of principals.'],
  ['sasl.kerberos.service.name', TEXT, null, 'The name of the service in Kerberos.'],
  [
    'sasl.kerberos.ticket.renew.jitter',
    NUMBER,
    '0.05',
    'By which part, at random, a ticket is renewed earlier or later.',
  ],
  ['sasl.kerberos.ticket.renew.window.factor', NUMBER, '0.8', 'After which part of its life a ticket is renewed.'],
  ['sasl.login.refresh.buffer.seconds', SHORT, '300', 'How long before its end a token is renewed at the latest.'],
  ['sasl.login.refresh.min.period.seconds', SHORT, '60', 'How long a token is kept at least.'],
  ['sasl.login.refresh.window.factor', NUMBER, '0.8', 'After which part of its life a token is renewed.'],
  ['sasl.login.refresh.window.jitter', NUMBER, '0.05', 'By which part, at random, a token is renewed later.'],
  ['sasl.mechanism.inter.broker.protocol', TEXT, 'GSSAPI', 'The SASL mechanism between brokers.'],
  ['ssl.cipher.suites', ANY_LIST, '', 'The cipher suites that are allowed; nothing is those of Java.'],
  ['ssl.client.auth', oneOf('required', 'requested', 'none'), 'none', 'Whether clients have to show a certificate.'],
  ['ssl.enabled.protocols', ANY_LIST, 'TLSv1.2,TLSv1.3', 'The versions of TLS that are allowed.'],
  [
    'ssl.endpoint.identification.algorithm',
    TEXT,
    'https',
    'How the name in a certificate is compared with the address; empty: not at all.',
  ],
  ['ssl.engine.factory.class', TEXT, null, 'The class that makes TLS engines.'],
  ['ssl.key.password', SECRET, null, 'The password of the private key.'],
  ['ssl.keymanager.algorithm', TEXT, 'SunX509', 'The algorithm of the key manager.'],
  ['ssl.keystore.certificate.chain', SECRET, null, 'The certificate with those above it, as PEM.'],
  ['ssl.keystore.key', SECRET, null, 'The private key, as PEM.'],
  [
    'ssl.keystore.location',
    TEXT,
    null,
    'The file with key and certificate. Setting it again makes the broker read it again.',
  ],
  ['ssl.keystore.password', SECRET, null, 'The password of that file.'],
  ['ssl.keystore.type', TEXT, 'JKS', 'The format of that file: JKS, PKCS12 or PEM.'],
  ['ssl.protocol', TEXT, 'TLSv1.3', 'The version of TLS that is preferred.'],
  ['ssl.provider', TEXT, null, 'The security provider for TLS.'],
  ['ssl.secure.random.implementation', TEXT, null, 'Where random numbers for TLS come from.'],
  ['ssl.trustmanager.algorithm', TEXT, 'PKIX', 'The algorithm of the trust manager.'],
  ['ssl.truststore.certificates', SECRET, null, 'The certificates of authorities to believe, as PEM.'],
  ['ssl.truststore.location', TEXT, null, 'The file with the authorities to believe.'],
  ['ssl.truststore.password', SECRET, null, 'The password of that file.'],
  ['ssl.truststore.type', TEXT, 'JKS', 'The format of that file: JKS, PKCS12 or PEM.'],
];

/** All except the defaults for topics. */
export const OWN_BROKER_SETTINGS: Settings = new Map(
  sortedByKey([...FOR_ALL, ...FOR_SINGLE_BROKERS]).map(([name, values, defaultValue, what]) => [
    name,
    setting(values, defaultValue, { what }),
  ]),
);

/** The settings that can be set only for single brokers. */
export const SINGLE_BROKER_SETTINGS: ReadonlySet<string> = new Set(FOR_SINGLE_BROKERS.map(([name]) => name));
