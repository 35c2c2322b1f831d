/**
 * Configs that Kafka's brokers can change while they run, except the defaults for topics. Names, types, ranges and
 * defaults are those of Kafka 4.4. Other brokers may have others.
 */
import { parseList, trimmed } from '../../base/settings/config-values.ts';
import { sortedByKey } from '../../base/text/text-order.ts';
import {
  ANY_LIST,
  BOOLEAN,
  type ConfigDefinitions,
  type ConfigValues,
  DISTINCT_LIST,
  defineConfig,
  definitionsOf,
  int,
  long,
  NUMBER,
  oneOf,
  SECRET,
  TEXT,
} from './config-types.ts';

const MAX_INT = '2147483647';
const MAX_LONG = '9223372036854775807';
const SHORT = int(-32_768, 32_767);
const THREADS: ConfigValues = int(1);
const NAMES: ConfigValues = { type: 'LIST', problemOf: () => null };
const COUNTS_BY_HOST: ConfigValues = {
  type: 'STRING',
  problemOf: (value) => {
    const items = parseList(value);
    // Only the items at the end may be empty.
    const counts = items.slice(0, items.findLastIndex((item) => item !== '') + 1);
    return counts.every(isCountOfHost) ? null : 'a list like host:200,127.0.0.1:100';
  },
};

function isCountOfHost(item: string): boolean {
  const colon = item.lastIndexOf(':');
  const isHost = colon >= 0 && /^[\w%.:-]*$/.test(trimmed(item.slice(0, colon)));
  return isHost && int().problemOf(item.slice(colon + 1)) === null;
}

const FOR_ALL = definitionsOf({
  'background.threads': defineConfig(THREADS, '10', { what: 'The number of threads for background tasks.' }),
  'config.providers': defineConfig(NAMES, '', {
    what: 'The names of the config providers that other configs may refer to.',
  }),
  'errors.deadletterqueue.auto.create.topics.enable': defineConfig(BOOLEAN, 'false', {
    what: 'Whether dead letter queues of share groups are created when they are first needed.',
  }),
  'errors.deadletterqueue.topic.name.prefix': defineConfig(TEXT, 'dlq.', {
    what: 'The prefix that the names of dead letter queues must have.',
  }),
  'follower.fetch.last.tiered.offset.enable': defineConfig(BOOLEAN, 'false', {
    what: 'With tiered storage: whether an empty replica starts at the end of the tiered log.',
  }),
  'follower.replication.throttled.rate': defineConfig(long(0n), MAX_LONG, {
    what: 'The bytes per second that the broker fetches for throttled replicas.',
  }),
  'group.consumer.assignment.interval.ms': defineConfig(int(0), '1000', {
    what: 'The default of consumer.assignment.interval.ms for all groups.',
  }),
  'group.consumer.assignor.offload.enable': defineConfig(BOOLEAN, 'true', {
    what: 'The default of consumer.assignor.offload.enable for all groups.',
  }),
  'group.coordinator.cached.buffer.max.bytes': defineConfig(int(524_288), '1048588', {
    what: 'The size of the largest buffer that the group coordinator caches.',
  }),
  'group.share.assignment.interval.ms': defineConfig(int(0), '1000', {
    what: 'The default of share.assignment.interval.ms for all groups.',
  }),
  'group.share.assignor.offload.enable': defineConfig(BOOLEAN, 'true', {
    what: 'The default of share.assignor.offload.enable for all groups.',
  }),
  'group.streams.assignment.interval.ms': defineConfig(int(0), '1000', {
    what: 'The default of streams.assignment.interval.ms for all groups.',
  }),
  'group.streams.assignor.offload.enable': defineConfig(BOOLEAN, 'true', {
    what: 'The default of streams.assignor.offload.enable for all groups.',
  }),
  'leader.replication.throttled.rate': defineConfig(long(0n), MAX_LONG, {
    what: 'The bytes per second that the broker sends for throttled replicas.',
  }),
  'log.cleaner.backoff.ms': defineConfig(long(0n), '15000', {
    what: 'How long the log cleaner sleeps when there is nothing to compact.',
  }),
  'log.cleaner.dedupe.buffer.size': defineConfig(long(1_048_577n), '134217728', {
    what: 'The total memory of all cleaner threads for deduplicating keys.',
  }),
  'log.cleaner.io.buffer.load.factor': defineConfig(NUMBER, '0.9', {
    what: 'How full the deduplication buffer may get.',
  }),
  'log.cleaner.io.buffer.size': defineConfig(int(0), '524288', {
    what: 'The total memory of all cleaner threads for reading and writing.',
  }),
  'log.cleaner.io.max.bytes.per.second': defineConfig(NUMBER, '1.7976931348623157E308', {
    what: 'The maximum bytes per second that the log cleaner reads and writes.',
  }),
  'log.cleaner.threads': defineConfig(THREADS, '1', { what: 'How many threads compact logs.' }),
  'max.connection.creation.rate': defineConfig(int(0), MAX_INT, {
    what: 'The maximum number of new connections per second.',
  }),
  'max.connections': defineConfig(int(0), MAX_INT, { what: 'The maximum number of open connections.' }),
  'max.connections.per.ip': defineConfig(int(0), MAX_INT, {
    what: 'The maximum number of connections from one address.',
  }),
  'max.connections.per.ip.overrides': defineConfig(COUNTS_BY_HOST, '', {
    what: 'Connection limits for individual addresses, such as host:200,127.0.0.1:100.',
  }),
  'metric.reporters': defineConfig(DISTINCT_LIST, 'org.apache.kafka.common.metrics.JmxReporter', {
    what: 'The classes of the metrics reporters.',
  }),
  'num.io.threads': defineConfig(THREADS, '8', { what: 'How many threads process requests.' }),
  'num.network.threads': defineConfig(THREADS, '3', {
    what: 'How many network threads each listener has.',
  }),
  'num.recovery.threads.per.data.dir': defineConfig(THREADS, '2', {
    what: 'How many threads per log directory recover logs at startup and flush them at shutdown.',
  }),
  'num.replica.fetchers': defineConfig(THREADS, '1', { what: 'How many threads replicate from each source broker.' }),
  'producer.id.expiration.ms': defineConfig(int(1), '86400000', {
    what: 'How long an idle producer id is kept.',
  }),
  'remote.fetch.max.wait.ms': defineConfig(int(1), '500', {
    what: 'With tiered storage: how long a fetch waits for remote data.',
  }),
  'remote.list.offsets.request.timeout.ms': defineConfig(long(1n), '30000', {
    what: 'With tiered storage: the timeout for looking up an offset by timestamp.',
  }),
  'remote.log.index.file.cache.total.size.bytes': defineConfig(long(1n), '1073741824', {
    what: 'With tiered storage: the disk space for cached index files.',
  }),
  'remote.log.manager.copier.thread.pool.size': defineConfig(THREADS, '10', {
    what: 'With tiered storage: how many threads copy segments.',
  }),
  'remote.log.manager.copy.max.bytes.per.second': defineConfig(long(1n), MAX_LONG, {
    what: 'With tiered storage: the maximum bytes per second that are uploaded.',
  }),
  'remote.log.manager.expiration.thread.pool.size': defineConfig(THREADS, '10', {
    what: 'With tiered storage: how many threads delete segments.',
  }),
  'remote.log.manager.fetch.max.bytes.per.second': defineConfig(long(1n), MAX_LONG, {
    what: 'With tiered storage: the maximum bytes per second that are fetched.',
  }),
  'remote.log.manager.follower.thread.pool.size': defineConfig(THREADS, '2', {
    what: 'With tiered storage: how many threads run follower tasks.',
  }),
  'remote.log.reader.threads': defineConfig(THREADS, '10', {
    what: 'With tiered storage: how many threads read remote data.',
  }),
  'replica.alter.log.dirs.io.max.bytes.per.second': defineConfig(long(0n), MAX_LONG, {
    what: 'The bytes per second that are copied when replicas move between log directories.',
  }),
  'share.coordinator.cached.buffer.max.bytes': defineConfig(int(524_288), '1048588', {
    what: 'The size of the largest buffer that the share coordinator caches.',
  }),
  'transaction.partition.verification.enable': defineConfig(BOOLEAN, 'true', {
    what: 'Whether a partition verifies that a transaction is open before it accepts its records.',
  }),
});

/** The configs that can be set only for single brokers. */
export const SINGLE_BROKER_CONFIGS = definitionsOf({
  'cordoned.log.dirs': defineConfig(ANY_LIST, '', { what: 'Log directories that get no new replicas; * means all.' }),
  'listener.security.protocol.map': defineConfig(
    TEXT,
    'SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT',
    { what: 'The security protocol of each listener, by name.' },
  ),
  listeners: defineConfig(ANY_LIST, 'PLAINTEXT://:9092', {
    what: 'The addresses on which the broker accepts connections.',
  }),
  'principal.builder.class': defineConfig(
    TEXT,
    'org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder',
    { what: 'The class that builds the principal of a client.' },
  ),
  'sasl.enabled.mechanisms': defineConfig(ANY_LIST, 'GSSAPI', { what: 'The SASL mechanisms that clients may use.' }),
  'sasl.jaas.config': defineConfig(SECRET, null, { what: 'The SASL login configuration, in JAAS format.' }),
  'sasl.kerberos.kinit.cmd': defineConfig(TEXT, '/usr/bin/kinit', { what: 'The path of the Kerberos kinit command.' }),
  'sasl.kerberos.min.time.before.relogin': defineConfig(long(), '60000', {
    what: 'The minimum time between Kerberos logins, in milliseconds.',
  }),
  'sasl.kerberos.principal.to.local.rules': defineConfig(ANY_LIST, 'DEFAULT', {
    what: 'Rules that map Kerberos principals to short names.',
  }),
  'sasl.kerberos.service.name': defineConfig(TEXT, null, { what: 'The Kerberos service name.' }),
  'sasl.kerberos.ticket.renew.jitter': defineConfig(NUMBER, '0.05', {
    what: 'The random jitter of the ticket renewal time, as a fraction.',
  }),
  'sasl.kerberos.ticket.renew.window.factor': defineConfig(NUMBER, '0.8', {
    what: 'The fraction of its lifetime after which a ticket is renewed.',
  }),
  'sasl.login.refresh.buffer.seconds': defineConfig(SHORT, '300', {
    what: 'The minimum time between the refresh of a token and its expiry.',
  }),
  'sasl.login.refresh.min.period.seconds': defineConfig(SHORT, '60', {
    what: 'The minimum time before a token is refreshed.',
  }),
  'sasl.login.refresh.window.factor': defineConfig(NUMBER, '0.8', {
    what: 'The fraction of its lifetime after which a token is refreshed.',
  }),
  'sasl.login.refresh.window.jitter': defineConfig(NUMBER, '0.05', {
    what: 'The random jitter that is added to the token refresh time, as a fraction.',
  }),
  'sasl.mechanism.inter.broker.protocol': defineConfig(TEXT, 'GSSAPI', { what: 'The SASL mechanism between brokers.' }),
  'ssl.cipher.suites': defineConfig(ANY_LIST, '', {
    what: "The allowed cipher suites; empty means Java's defaults.",
  }),
  'ssl.client.auth': defineConfig(oneOf('required', 'requested', 'none'), 'none', {
    what: 'Whether clients must present a certificate.',
  }),
  'ssl.enabled.protocols': defineConfig(ANY_LIST, 'TLSv1.2,TLSv1.3', { what: 'The versions of TLS that are allowed.' }),
  'ssl.endpoint.identification.algorithm': defineConfig(TEXT, 'https', {
    what: 'How the host name is verified against the certificate; empty disables the check.',
  }),
  'ssl.engine.factory.class': defineConfig(TEXT, null, { what: 'The class that creates TLS engines.' }),
  'ssl.key.password': defineConfig(SECRET, null, { what: 'The password of the private key.' }),
  'ssl.keymanager.algorithm': defineConfig(TEXT, 'SunX509', { what: 'The algorithm of the key manager.' }),
  'ssl.keystore.certificate.chain': defineConfig(SECRET, null, {
    what: 'The certificate chain, in PEM format.',
  }),
  'ssl.keystore.key': defineConfig(SECRET, null, { what: 'The private key, in PEM format.' }),
  'ssl.keystore.location': defineConfig(TEXT, null, {
    what: 'The key store file. Setting it again makes the broker reload it.',
  }),
  'ssl.keystore.password': defineConfig(SECRET, null, { what: 'The password of the store file.' }),
  'ssl.keystore.type': defineConfig(TEXT, 'JKS', { what: 'The format of the store file: JKS, PKCS12 or PEM.' }),
  'ssl.protocol': defineConfig(TEXT, 'TLSv1.3', { what: 'The version of TLS that is preferred.' }),
  'ssl.provider': defineConfig(TEXT, null, { what: 'The security provider for TLS.' }),
  'ssl.secure.random.implementation': defineConfig(TEXT, null, { what: 'The SecureRandom implementation for TLS.' }),
  'ssl.trustmanager.algorithm': defineConfig(TEXT, 'PKIX', { what: 'The algorithm of the trust manager.' }),
  'ssl.truststore.certificates': defineConfig(SECRET, null, {
    what: 'The trusted certificate authorities, in PEM format.',
  }),
  'ssl.truststore.location': defineConfig(TEXT, null, { what: 'The trust store file.' }),
  'ssl.truststore.password': defineConfig(SECRET, null, { what: 'The password of the store file.' }),
  'ssl.truststore.type': defineConfig(TEXT, 'JKS', { what: 'The format of the store file: JKS, PKCS12 or PEM.' }),
});

/** All except the defaults for topics. */
export const OWN_BROKER_CONFIGS: ConfigDefinitions = new Map(sortedByKey([...FOR_ALL, ...SINGLE_BROKER_CONFIGS]));
