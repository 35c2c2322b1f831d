/**
 * Settings that Kafka's brokers can change while they run, except the defaults for topics. Names, types, ranges and defaults
 * are those of Kafka 4.4. Other brokers may have others.
 */
import { sortedByKey } from '../../base/text-order.ts';
import {
  ANY_LIST,
  BOOLEAN,
  type ConfigDefinitions,
  type ConfigValues,
  DISTINCT_LIST,
  defineConfig,
  definitionsOf,
  int,
  itemsOf,
  long,
  NUMBER,
  oneOf,
  SECRET,
  TEXT,
} from './config-types.ts';

const MAX_INT = '2147483647';
const MAX_LONG = '9223372036854775807';
const SHORT = int(-32_768, 32_767);
/** A number of threads. A running broker can at most double or halve it. */
export const THREADS: ConfigValues = int(1);
const NAMES: ConfigValues = { type: 'LIST', problemOf: () => null };
const COUNTS_BY_HOST: ConfigValues = {
  type: 'STRING',
  problemOf: (value) =>
    itemsOf(value).every((item) => item === '' || /:\s*[+-]?[0-9]{1,10}$/.test(item))
      ? null
      : 'a list like host:200,127.0.0.1:100',
};

const FOR_ALL = definitionsOf({
  'background.threads': defineConfig(THREADS, '10', { what: 'How many threads do work in the background.' }),
  'config.providers': defineConfig(NAMES, '', { what: 'Names of the providers that settings may refer to.' }),
  'errors.deadletterqueue.auto.create.topics.enable': defineConfig(BOOLEAN, 'false', {
    what: 'Whether dead letter queues of share groups are created when they are first needed.',
  }),
  'errors.deadletterqueue.topic.name.prefix': defineConfig(TEXT, 'dlq.', {
    what: 'How the names of dead letter queues must begin.',
  }),
  'follower.fetch.last.tiered.offset.enable': defineConfig(BOOLEAN, 'false', {
    what: 'With tiered storage: whether an empty replica begins where the tiered log ends.',
  }),
  'follower.replication.throttled.rate': defineConfig(long(0n), MAX_LONG, {
    what: 'How many bytes a second the broker copies for replicas that are throttled.',
  }),
  'group.consumer.assignment.interval.ms': defineConfig(int(0), '1000', {
    what: 'As consumer.assignment.interval.ms, for all groups.',
  }),
  'group.consumer.assignor.offload.enable': defineConfig(BOOLEAN, 'true', {
    what: 'As consumer.assignor.offload.enable, for all groups.',
  }),
  'group.coordinator.cached.buffer.max.bytes': defineConfig(int(524_288), '1048588', {
    what: 'How large a buffer the group coordinator keeps.',
  }),
  'group.share.assignment.interval.ms': defineConfig(int(0), '1000', {
    what: 'As share.assignment.interval.ms, for all groups.',
  }),
  'group.share.assignor.offload.enable': defineConfig(BOOLEAN, 'true', {
    what: 'As share.assignor.offload.enable, for all groups.',
  }),
  'group.streams.assignment.interval.ms': defineConfig(int(0), '1000', {
    what: 'As streams.assignment.interval.ms, for all groups.',
  }),
  'group.streams.assignor.offload.enable': defineConfig(BOOLEAN, 'true', {
    what: 'As streams.assignor.offload.enable, for all groups.',
  }),
  'leader.replication.throttled.rate': defineConfig(long(0n), MAX_LONG, {
    what: 'How many bytes a second the broker sends for replicas that are throttled.',
  }),
  'log.cleaner.backoff.ms': defineConfig(long(0n), '15000', {
    what: 'How long the cleaner rests when there is nothing to compact.',
  }),
  'log.cleaner.dedupe.buffer.size': defineConfig(long(1_048_577n), '134217728', {
    what: 'How much memory all cleaner threads have to find equal keys.',
  }),
  'log.cleaner.io.buffer.load.factor': defineConfig(NUMBER, '0.9', { what: 'How full that memory may get.' }),
  'log.cleaner.io.buffer.size': defineConfig(int(0), '524288', {
    what: 'How much memory all cleaner threads have to read and write.',
  }),
  'log.cleaner.io.max.bytes.per.second': defineConfig(NUMBER, '1.7976931348623157E308', {
    what: 'How much the cleaner reads and writes a second at the most.',
  }),
  'log.cleaner.threads': defineConfig(THREADS, '1', { what: 'How many threads compact logs.' }),
  'max.connection.creation.rate': defineConfig(int(0), MAX_INT, {
    what: 'How many connections a second the broker takes.',
  }),
  'max.connections': defineConfig(int(0), MAX_INT, { what: 'How many connections the broker has at once.' }),
  'max.connections.per.ip': defineConfig(int(0), MAX_INT, { what: 'How many connections one address may have.' }),
  'max.connections.per.ip.overrides': defineConfig(COUNTS_BY_HOST, '', {
    what: 'Other bounds for single addresses, as host:200,127.0.0.1:100.',
  }),
  'metric.reporters': defineConfig(DISTINCT_LIST, 'org.apache.kafka.common.metrics.JmxReporter', {
    what: 'Classes that are told of the metrics.',
  }),
  'num.io.threads': defineConfig(THREADS, '8', { what: 'How many threads carry requests out.' }),
  'num.network.threads': defineConfig(THREADS, '3', {
    what: 'How many threads read and write on connections, for each listener.',
  }),
  'num.recovery.threads.per.data.dir': defineConfig(THREADS, '2', {
    what: 'How many threads read a directory at start and flush it at the end.',
  }),
  'num.replica.fetchers': defineConfig(THREADS, '1', { what: 'How many threads copy from each other broker.' }),
  'producer.id.expiration.ms': defineConfig(int(1), '86400000', {
    what: 'After how long an idle producer is forgotten.',
  }),
  'remote.fetch.max.wait.ms': defineConfig(int(1), '500', {
    what: 'With tiered storage: how long a read waits for it.',
  }),
  'remote.list.offsets.request.timeout.ms': defineConfig(long(1n), '30000', {
    what: 'With tiered storage: how long a search by time may take.',
  }),
  'remote.log.index.file.cache.total.size.bytes': defineConfig(long(1n), '1073741824', {
    what: 'With tiered storage: how much disk the copies of indexes take.',
  }),
  'remote.log.manager.copier.thread.pool.size': defineConfig(THREADS, '10', {
    what: 'With tiered storage: how many threads copy segments.',
  }),
  'remote.log.manager.copy.max.bytes.per.second': defineConfig(long(1n), MAX_LONG, {
    what: 'With tiered storage: how much is copied there a second.',
  }),
  'remote.log.manager.expiration.thread.pool.size': defineConfig(THREADS, '10', {
    what: 'With tiered storage: how many threads delete segments.',
  }),
  'remote.log.manager.fetch.max.bytes.per.second': defineConfig(long(1n), MAX_LONG, {
    what: 'With tiered storage: how much is read from there a second.',
  }),
  'remote.log.manager.follower.thread.pool.size': defineConfig(THREADS, '2', {
    what: 'With tiered storage: how many threads work for followers.',
  }),
  'remote.log.reader.threads': defineConfig(THREADS, '10', {
    what: 'With tiered storage: how many threads read from there.',
  }),
  'replica.alter.log.dirs.io.max.bytes.per.second': defineConfig(long(0n), MAX_LONG, {
    what: 'How many bytes a second are copied when replicas move between directories.',
  }),
  'share.coordinator.cached.buffer.max.bytes': defineConfig(int(524_288), '1048588', {
    what: 'How large a buffer the share coordinator keeps.',
  }),
  'transaction.partition.verification.enable': defineConfig(BOOLEAN, 'true', {
    what: 'Whether a partition makes sure that a transaction is open before it takes its records.',
  }),
});

/** The settings that can be set only for single brokers. */
export const SINGLE_BROKER_CONFIGS = definitionsOf({
  'cordoned.log.dirs': defineConfig(ANY_LIST, '', { what: 'Directories that get no new replicas; * is all.' }),
  'listener.security.protocol.map': defineConfig(
    TEXT,
    'SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT',
    { what: 'The security protocol of each listener, by name.' },
  ),
  listeners: defineConfig(ANY_LIST, 'PLAINTEXT://:9092', { what: 'Where the broker takes connections.' }),
  'principal.builder.class': defineConfig(
    TEXT,
    'org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder',
    { what: 'The class that says who a client is.' },
  ),
  'sasl.enabled.mechanisms': defineConfig(ANY_LIST, 'GSSAPI', { what: 'The SASL mechanisms that clients may use.' }),
  'sasl.jaas.config': defineConfig(SECRET, null, { what: 'Credentials for SASL, in the form of JAAS.' }),
  'sasl.kerberos.kinit.cmd': defineConfig(TEXT, '/usr/bin/kinit', { what: 'Where kinit is.' }),
  'sasl.kerberos.min.time.before.relogin': defineConfig(long(), '60000', {
    what: 'How long a login to Kerberos lasts at least, in milliseconds.',
  }),
  'sasl.kerberos.principal.to.local.rules': defineConfig(ANY_LIST, 'DEFAULT', {
    what: 'Rules that make short names of principals.',
  }),
  'sasl.kerberos.service.name': defineConfig(TEXT, null, { what: 'The name of the service in Kerberos.' }),
  'sasl.kerberos.ticket.renew.jitter': defineConfig(NUMBER, '0.05', {
    what: 'By which part, at random, a ticket is renewed earlier or later.',
  }),
  'sasl.kerberos.ticket.renew.window.factor': defineConfig(NUMBER, '0.8', {
    what: 'After which part of its life a ticket is renewed.',
  }),
  'sasl.login.refresh.buffer.seconds': defineConfig(SHORT, '300', {
    what: 'How long before its end a token is renewed at the latest.',
  }),
  'sasl.login.refresh.min.period.seconds': defineConfig(SHORT, '60', { what: 'How long a token is kept at least.' }),
  'sasl.login.refresh.window.factor': defineConfig(NUMBER, '0.8', {
    what: 'After which part of its life a token is renewed.',
  }),
  'sasl.login.refresh.window.jitter': defineConfig(NUMBER, '0.05', {
    what: 'By which part, at random, a token is renewed later.',
  }),
  'sasl.mechanism.inter.broker.protocol': defineConfig(TEXT, 'GSSAPI', { what: 'The SASL mechanism between brokers.' }),
  'ssl.cipher.suites': defineConfig(ANY_LIST, '', {
    what: 'The cipher suites that are allowed; nothing is those of Java.',
  }),
  'ssl.client.auth': defineConfig(oneOf('required', 'requested', 'none'), 'none', {
    what: 'Whether clients have to show a certificate.',
  }),
  'ssl.enabled.protocols': defineConfig(ANY_LIST, 'TLSv1.2,TLSv1.3', { what: 'The versions of TLS that are allowed.' }),
  'ssl.endpoint.identification.algorithm': defineConfig(TEXT, 'https', {
    what: 'How the name in a certificate is compared with the address; empty: not at all.',
  }),
  'ssl.engine.factory.class': defineConfig(TEXT, null, { what: 'The class that makes TLS engines.' }),
  'ssl.key.password': defineConfig(SECRET, null, { what: 'The password of the private key.' }),
  'ssl.keymanager.algorithm': defineConfig(TEXT, 'SunX509', { what: 'The algorithm of the key manager.' }),
  'ssl.keystore.certificate.chain': defineConfig(SECRET, null, {
    what: 'The certificate with those above it, as PEM.',
  }),
  'ssl.keystore.key': defineConfig(SECRET, null, { what: 'The private key, as PEM.' }),
  'ssl.keystore.location': defineConfig(TEXT, null, {
    what: 'The file with key and certificate. Setting it again makes the broker read it again.',
  }),
  'ssl.keystore.password': defineConfig(SECRET, null, { what: 'The password of that file.' }),
  'ssl.keystore.type': defineConfig(TEXT, 'JKS', { what: 'The format of that file: JKS, PKCS12 or PEM.' }),
  'ssl.protocol': defineConfig(TEXT, 'TLSv1.3', { what: 'The version of TLS that is preferred.' }),
  'ssl.provider': defineConfig(TEXT, null, { what: 'The security provider for TLS.' }),
  'ssl.secure.random.implementation': defineConfig(TEXT, null, { what: 'Where random numbers for TLS come from.' }),
  'ssl.trustmanager.algorithm': defineConfig(TEXT, 'PKIX', { what: 'The algorithm of the trust manager.' }),
  'ssl.truststore.certificates': defineConfig(SECRET, null, {
    what: 'The certificates of authorities to believe, as PEM.',
  }),
  'ssl.truststore.location': defineConfig(TEXT, null, { what: 'The file with the authorities to believe.' }),
  'ssl.truststore.password': defineConfig(SECRET, null, { what: 'The password of that file.' }),
  'ssl.truststore.type': defineConfig(TEXT, 'JKS', { what: 'The format of that file: JKS, PKCS12 or PEM.' }),
});

/** All except the defaults for topics. */
export const OWN_BROKER_CONFIGS: ConfigDefinitions = new Map(sortedByKey([...FOR_ALL, ...SINGLE_BROKER_CONFIGS]));
