/**
 * Says for each of Kafka's settings whether a controller obeys it, may ignore it, or must refuse it, and why. It has
 * the keys of `server.properties` in Kafka 3.9 and 4.4, and the quotas. A test compares it with Kafka's own
 * definitions. `java-table.ts` has the rows for Java's properties.
 */
import { type IgnoredRow, type ObeyedRow, type RefusedRow, words } from './setting-rows.ts';

export const REFUSED: readonly RefusedRow[] = [
  {
    keys: ['client.quota.callback.class'],
    task: 'limits the requests of clients',
    letsIn: 'the requests that this class limits',
    instead: 'use quotas in the metadata (quorate quotas alter)',
    // It limits only what brokers serve.
    harmless: /^io\.strimzi\.kafka\.quotas\.StaticQuotaCallback$/,
    stopsStart: true,
  },
  {
    keys: ['ssl.engine.factory.class'],
    task: 'sets up TLS',
    letsIn: 'the clients that this class rejects',
    instead: 'use ssl.keystore.location and ssl.truststore.location',
    harmless: /^org\.apache\.kafka\.common\.security\.ssl\.DefaultSslEngineFactory$/,
    protocol: /SSL/,
    stopsStart: true,
  },
  {
    keys: ['ssl.trustmanager.algorithm'],
    task: 'decides which certificates are trusted',
    letsIn: 'the certificates that this algorithm rejects',
    instead: 'use PKIX',
    harmless: /^(PKIX|SunX509|X\.?509)$/,
    protocol: /SSL/,
    stopsStart: true,
  },
  {
    keys: ['ssl.keymanager.algorithm'],
    task: 'decides which certificate the node presents',
    letsIn: 'clients by another certificate of its own',
    instead: 'use SunX509',
    harmless: /^(SunX509|PKIX|NewSunX509)$/,
    protocol: /SSL/,
    stopsStart: true,
  },
  {
    keys: ['ssl.provider'],
    task: 'decides which algorithms are allowed',
    letsIn: 'clients with algorithms that this provider rejects',
    instead: 'use ssl.enabled.protocols and ssl.cipher.suites',
    harmless: /^SunJSSE$/,
    protocol: /SSL/,
    stopsStart: true,
  },
  {
    keys: ['security.providers'],
    task: "replaces Java's own checks of certificates and passwords",
    letsIn: 'the clients that these providers reject',
    instead: 'use ssl.enabled.protocols and ssl.cipher.suites',
    protocol: /SSL|SASL/,
  },
];

export const OBEYED: readonly ObeyedRow[] = [
  {
    why: 'They name the key and the certificate authorities of a listener.',
    read: 'ifSecured',
    ofListener: true,
    access: 'fileOrStored',
    keys: words(`
      ssl.key.password ssl.keystore.certificate.chain ssl.keystore.key ssl.keystore.location ssl.keystore.password
      ssl.keystore.type ssl.truststore.certificates ssl.truststore.location ssl.truststore.password ssl.truststore.type`),
  },
  {
    why: 'They say which clients a listener accepts, and under which names.',
    read: 'ifSecured',
    ofListener: true,
    access: 'file',
    keys: words(`
      sasl.enabled.mechanisms ssl.cipher.suites ssl.client.auth ssl.enabled.protocols
      ssl.endpoint.identification.algorithm ssl.principal.mapping.rules ssl.protocol`),
  },
  {
    why: 'They say how the nodes authenticate, and who needs no ACL.',
    read: 'ifSecured',
    access: 'file',
    keys: words('allow.everyone.if.no.acl.found sasl.mechanism.controller.protocol super.users'),
  },
  {
    why: 'The controller runs this class.',
    read: 'always',
    ofListener: true,
    access: 'file',
    keys: words('principal.builder.class'),
  },
  {
    why: 'They say who may do what, and for how long.',
    read: 'always',
    access: 'file',
    keys: words(`
      alter.config.policy.class.name authorizer.class.name connection.failed.authentication.delay.ms
      connections.max.reauth.ms create.topic.policy.class.name delegation.token.expiry.check.interval.ms
      delegation.token.expiry.time.ms delegation.token.master.key delegation.token.max.lifetime.ms
      delegation.token.secret.key delete.topic.enable listener.security.protocol.map`),
  },
  {
    why: 'They limit the connections of a node or a listener.',
    read: 'always',
    ofListener: true,
    access: 'fileOrStored',
    keys: words('max.connection.creation.rate max.connections'),
  },
  {
    why: 'They limit the connections of an address, or allow only some addresses.',
    read: 'always',
    access: 'fileOrStored',
    keys: words('max.connections.per.ip max.connections.per.ip.overrides'),
  },
  {
    why: 'It ends idle connections.',
    read: 'always',
    access: 'file',
    keys: ['connections.max.idle.ms'],
  },
  {
    why: 'It limits the messages of a client that authenticates.',
    read: 'always',
    ofListener: true,
    access: 'file',
    keys: ['sasl.server.max.receive.size'],
  },
  {
    why: 'They say how brokers connect to each other, which is how the controller connects to them.',
    read: 'onDemand',
    keys: words('inter.broker.listener.name sasl.mechanism.inter.broker.protocol security.inter.broker.protocol'),
  },
  {
    why: "They define how a listener authenticates clients. Kafka's own classes get all that Quorate does not read itself.",
    read: 'onDemand',
    access: 'file',
    keys: words(`
      sasl.client.callback.handler.class sasl.jaas.config sasl.kerberos.kinit.cmd sasl.kerberos.min.time.before.relogin
      sasl.kerberos.principal.to.local.rules sasl.kerberos.service.name sasl.kerberos.ticket.renew.jitter
      sasl.kerberos.ticket.renew.window.factor sasl.login.callback.handler.class sasl.login.class
      sasl.login.connect.timeout.ms sasl.login.read.timeout.ms sasl.login.refresh.buffer.seconds
      sasl.login.refresh.min.period.seconds sasl.login.refresh.window.factor sasl.login.refresh.window.jitter
      sasl.login.retry.backoff.max.ms sasl.login.retry.backoff.ms sasl.oauthbearer.allow.unverified.audience
      sasl.oauthbearer.allow.unverified.issuer sasl.oauthbearer.assertion.algorithm sasl.oauthbearer.assertion.claim.aud
      sasl.oauthbearer.assertion.claim.exp.seconds sasl.oauthbearer.assertion.claim.iss
      sasl.oauthbearer.assertion.claim.jti.include sasl.oauthbearer.assertion.claim.nbf.seconds
      sasl.oauthbearer.assertion.claim.sub sasl.oauthbearer.assertion.file sasl.oauthbearer.assertion.private.key.file
      sasl.oauthbearer.assertion.private.key.passphrase sasl.oauthbearer.assertion.template.file
      sasl.oauthbearer.client.credentials.client.id sasl.oauthbearer.client.credentials.client.secret
      sasl.oauthbearer.clock.skew.seconds sasl.oauthbearer.expected.audience sasl.oauthbearer.expected.issuer
      sasl.oauthbearer.jwks.endpoint.refresh.ms sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms
      sasl.oauthbearer.jwks.endpoint.retry.backoff.ms sasl.oauthbearer.jwks.endpoint.url
      sasl.oauthbearer.jwt.retriever.class sasl.oauthbearer.jwt.validator.class sasl.oauthbearer.scope
      sasl.oauthbearer.scope.claim.name sasl.oauthbearer.sub.claim.name sasl.oauthbearer.token.endpoint.url
      sasl.server.callback.handler.class`),
  },
  {
    why: 'The controller runs these classes.',
    read: 'onDemand',
    keys: words('config.providers kafka.metrics.reporters metric.reporters'),
  },
  {
    why: 'They name the node, its addresses, its directories and its quorum.',
    read: 'always',
    keys: words(`
      advertised.listeners broker.id broker.rack controller.listener.names controller.quorum.auto.join.enable
      controller.quorum.bootstrap.servers controller.quorum.voters listeners log.dir log.dirs metadata.log.dir node.id
      process.roles zookeeper.metadata.migration.enable`),
  },
  {
    why: "They are Kafka's names for the controller's timers, sizes, defaults and ranges.",
    read: 'always',
    keys: words(`
      auto.leader.rebalance.enable broker.heartbeat.interval.ms broker.session.timeout.ms
      controller.quorum.election.timeout.ms controller.quorum.fetch.timeout.ms controller.quorum.request.timeout.ms
      controller.quota.window.num controller.quota.window.size.seconds default.replication.factor
      group.consumer.heartbeat.interval.ms group.consumer.max.assignment.interval.ms
      group.consumer.max.heartbeat.interval.ms group.consumer.max.session.timeout.ms
      group.consumer.min.assignment.interval.ms group.consumer.min.heartbeat.interval.ms
      group.consumer.min.session.timeout.ms group.consumer.session.timeout.ms group.share.heartbeat.interval.ms
      group.share.max.assignment.interval.ms group.share.max.delivery.count.limit group.share.max.heartbeat.interval.ms
      group.share.max.partition.max.record.locks group.share.max.record.lock.duration.ms
      group.share.max.session.timeout.ms group.share.min.assignment.interval.ms group.share.min.delivery.count.limit
      group.share.min.heartbeat.interval.ms group.share.min.partition.max.record.locks
      group.share.min.record.lock.duration.ms group.share.min.session.timeout.ms group.share.session.timeout.ms
      group.streams.heartbeat.interval.ms group.streams.max.assignment.interval.ms
      group.streams.max.heartbeat.interval.ms group.streams.max.session.timeout.ms group.streams.max.standby.replicas
      group.streams.max.warmup.replicas group.streams.min.assignment.interval.ms group.streams.min.heartbeat.interval.ms
      group.streams.min.session.timeout.ms group.streams.min.task.offset.interval.ms group.streams.session.timeout.ms
      leader.imbalance.check.interval.seconds metadata.log.max.record.bytes.between.snapshots
      metadata.log.max.snapshot.interval.ms metadata.log.segment.bytes metadata.max.idle.interval.ms
      metadata.max.retention.bytes min.insync.replicas num.partitions remote.log.storage.system.enable
      socket.request.max.bytes unclean.leader.election.enable`),
  },
];

export const IGNORED: readonly IgnoredRow[] = [
  {
    why: 'They are for ZooKeeper, or have no effect with KRaft.',
    keys: words(`
      alter.config.policy.kraft.compatibility.enable broker.id.generation.enable control.plane.listener.name
      controlled.shutdown.max.retries controlled.shutdown.retry.backoff.ms controller.socket.timeout.ms
      inter.broker.protocol.version leader.imbalance.per.broker.percentage password.encoder.cipher.algorithm
      password.encoder.iterations password.encoder.key.length password.encoder.keyfactory.algorithm
      password.encoder.old.secret password.encoder.secret reserved.broker.max.id zookeeper.clientCnxnSocket
      zookeeper.connect zookeeper.connection.timeout.ms zookeeper.max.in.flight.requests
      zookeeper.metadata.migration.min.batch.size zookeeper.session.timeout.ms zookeeper.set.acl
      zookeeper.ssl.cipher.suites zookeeper.ssl.client.enable zookeeper.ssl.crl.enable zookeeper.ssl.enabled.protocols
      zookeeper.ssl.endpoint.identification.algorithm zookeeper.ssl.keystore.location zookeeper.ssl.keystore.password
      zookeeper.ssl.keystore.type zookeeper.ssl.ocsp.enable zookeeper.ssl.protocol zookeeper.ssl.truststore.location
      zookeeper.ssl.truststore.password zookeeper.ssl.truststore.type`),
  },
  {
    why: "They tune Kafka's threads, queues and sockets. The controller has its own limits, which all clients share fairly.",
    keys: words(`
      background.threads num.io.threads num.network.threads queued.max.request.bytes queued.max.requests
      quota.window.num quota.window.size.seconds request.timeout.ms server.max.startup.time.ms
      socket.connection.setup.timeout.max.ms socket.connection.setup.timeout.ms socket.listen.backlog.size
      socket.receive.buffer.bytes socket.send.buffer.bytes ssl.secure.random.implementation`),
  },
  {
    why: "They tune Kafka's own quorum and metadata log, which Quorate replaces.",
    keys: words(`
      controller.performance.always.log.threshold.ms controller.performance.sample.period.ms
      controller.quorum.append.linger.ms controller.quorum.election.backoff.max.ms controller.quorum.fetch.max.bytes
      controller.quorum.fetch.snapshot.max.bytes controller.quorum.retry.backoff.ms
      internal.metadata.delete.delay.millis internal.metadata.log.segment.bytes
      internal.metadata.max.batch.size.in.bytes metadata.log.segment.min.bytes metadata.log.segment.ms
      metadata.max.retention.ms unclean.leader.election.interval.ms`),
  },
  {
    why: "They tune Kafka's own metrics.",
    keys: words(`
      auto.include.jmx.reporter kafka.metrics.polling.interval.secs metrics.num.samples metrics.recording.level
      metrics.sample.window.ms`),
  },
  {
    why: 'They turn on what Kafka has not released, and so they forbid nothing.',
    keys: words('eligible.leader.replicas.enable unstable.api.versions.enable unstable.feature.versions.enable'),
  },
  {
    why: 'It names the listeners that open early. At each listener, the controller applies its ACLs from the start.',
    keys: words('early.start.listeners'),
  },
  {
    why: 'They say which other certificate of its own a node may take while it runs. They keep no client out.',
    keys: words('ssl.allow.dn.changes ssl.allow.san.changes'),
  },
  {
    why: 'Only brokers act on them. A controller only uses the defaults of topics among them to describe and check topics.',
    keys: words(`
      add.partitions.to.txn.retry.backoff.max.ms add.partitions.to.txn.retry.backoff.ms
      alter.log.dirs.replication.quota.window.num alter.log.dirs.replication.quota.window.size.seconds
      auto.create.topics.enable compression.gzip.level compression.lz4.level compression.type compression.zstd.level
      controlled.shutdown.enable cordoned.log.dirs delete.records.purgatory.purge.interval.requests
      errors.deadletterqueue.auto.create.topics.enable errors.deadletterqueue.topic.name.prefix fetch.max.bytes
      fetch.purgatory.purge.interval.requests follower.fetch.last.tiered.offset.enable
      follower.replication.throttled.rate group.consumer.assignment.interval.ms group.consumer.assignor.offload.enable
      group.consumer.assignors group.consumer.max.size group.consumer.migration.policy
      group.consumer.regex.refresh.interval.ms group.coordinator.append.linger.ms group.coordinator.background.threads
      group.coordinator.cached.buffer.max.bytes group.coordinator.new.enable group.coordinator.rebalance.protocols
      group.coordinator.threads group.initial.rebalance.delay.ms group.max.session.timeout.ms group.max.size
      group.min.session.timeout.ms group.share.assignment.interval.ms group.share.assignor.offload.enable
      group.share.assignors group.share.delivery.count.limit group.share.dlq.manager.class.name group.share.enable
      group.share.initialize.retry.interval.ms group.share.max.groups group.share.max.share.sessions
      group.share.max.size group.share.partition.max.record.locks group.share.persister.class.name
      group.share.record.lock.duration.ms group.streams.acceptable.recovery.lag group.streams.assignment.interval.ms
      group.streams.assignor.offload.enable group.streams.assignors group.streams.initial.rebalance.delay.ms
      group.streams.max.size group.streams.num.standby.replicas group.streams.num.warmup.replicas
      group.streams.rack.aware.assignment.tags group.streams.task.offset.interval.ms
      group.streams.topology.description.plugin.class initial.broker.registration.timeout.ms
      leader.replication.throttled.rate log.cleaner.backoff.ms log.cleaner.dedupe.buffer.size
      log.cleaner.delete.retention.ms log.cleaner.enable log.cleaner.io.buffer.load.factor log.cleaner.io.buffer.size
      log.cleaner.io.max.bytes.per.second log.cleaner.max.compaction.lag.ms log.cleaner.min.cleanable.ratio
      log.cleaner.min.compaction.lag.ms log.cleaner.threads log.cleanup.policy log.dir.failure.timeout.ms
      log.flush.interval.messages log.flush.interval.ms log.flush.offset.checkpoint.interval.ms
      log.flush.scheduler.interval.ms log.flush.start.offset.checkpoint.interval.ms log.index.interval.bytes
      log.index.size.max.bytes log.initial.task.delay.ms log.local.retention.bytes log.local.retention.ms
      log.message.downconversion.enable log.message.format.version log.message.timestamp.after.max.ms
      log.message.timestamp.before.max.ms log.message.timestamp.difference.max.ms log.message.timestamp.type
      log.preallocate log.remote.copy.lag.bytes log.remote.copy.lag.ms log.retention.bytes
      log.retention.check.interval.ms log.retention.hours log.retention.minutes log.retention.ms log.roll.hours
      log.roll.jitter.hours log.roll.jitter.ms log.roll.ms log.segment.bytes log.segment.delete.delay.ms
      max.decompressed.message.bytes max.incremental.fetch.session.cache.slots max.request.partition.size.limit
      message.max.bytes num.recovery.threads.per.data.dir num.replica.alter.log.dirs.threads num.replica.fetchers
      offset.metadata.max.bytes offsets.commit.required.acks offsets.commit.timeout.ms offsets.load.buffer.size
      offsets.retention.check.interval.ms offsets.retention.minutes offsets.topic.compression.codec
      offsets.topic.num.partitions offsets.topic.replication.factor offsets.topic.segment.bytes
      producer.id.expiration.check.interval.ms producer.id.expiration.ms producer.purgatory.purge.interval.requests
      remote.fetch.max.wait.ms remote.list.offsets.request.timeout.ms remote.log.index.file.cache.total.size.bytes
      remote.log.index.file.cache.ttl.ms remote.log.manager.copier.thread.pool.size
      remote.log.manager.copy.max.bytes.per.second remote.log.manager.copy.quota.window.num
      remote.log.manager.copy.quota.window.size.seconds remote.log.manager.expiration.thread.pool.size
      remote.log.manager.fetch.max.bytes.per.second remote.log.manager.fetch.quota.window.num
      remote.log.manager.fetch.quota.window.size.seconds remote.log.manager.follower.thread.pool.size
      remote.log.manager.task.interval.ms remote.log.manager.task.retry.backoff.max.ms
      remote.log.manager.task.retry.backoff.ms remote.log.manager.task.retry.jitter remote.log.manager.thread.pool.size
      remote.log.metadata.custom.metadata.max.bytes remote.log.metadata.manager.class.name
      remote.log.metadata.manager.class.path remote.log.metadata.manager.impl.prefix
      remote.log.metadata.manager.listener.name remote.log.reader.max.pending.tasks remote.log.reader.threads
      remote.log.storage.manager.class.name remote.log.storage.manager.class.path remote.log.storage.manager.impl.prefix
      replica.alter.log.dirs.io.max.bytes.per.second replica.fetch.backoff.ms replica.fetch.max.bytes
      replica.fetch.min.bytes replica.fetch.response.max.bytes replica.fetch.wait.max.ms
      replica.high.watermark.checkpoint.interval.ms replica.lag.time.max.ms replica.selector.class
      replica.socket.receive.buffer.bytes replica.socket.timeout.ms replication.quota.window.num
      replication.quota.window.size.seconds share.coordinator.append.linger.ms share.coordinator.cached.buffer.max.bytes
      share.coordinator.cold.partition.snapshot.interval.ms share.coordinator.load.buffer.size
      share.coordinator.snapshot.update.records.per.snapshot share.coordinator.state.topic.compression.codec
      share.coordinator.state.topic.min.isr share.coordinator.state.topic.num.partitions
      share.coordinator.state.topic.prune.interval.ms share.coordinator.state.topic.replication.factor
      share.coordinator.state.topic.segment.bytes share.coordinator.threads share.coordinator.write.timeout.ms
      share.fetch.purgatory.purge.interval.requests telemetry.max.bytes
      transaction.abort.timed.out.transaction.cleanup.interval.ms transaction.max.timeout.ms
      transaction.partition.verification.enable transaction.remove.expired.transaction.cleanup.interval.ms
      transaction.state.log.load.buffer.size transaction.state.log.min.isr transaction.state.log.num.partitions
      transaction.state.log.replication.factor transaction.state.log.segment.bytes transaction.two.phase.commit.enable
      transactional.id.expiration.ms`),
  },
];

/** The quotas, which are stored in the metadata. A controller obeys them, or may ignore them. */
export const QUOTAS: Readonly<Record<'obeyed' | 'ignored', readonly IgnoredRow[]>> = {
  obeyed: [
    { why: 'It limits how fast a client creates and deletes partitions.', keys: ['controller_mutation_rate'] },
    { why: 'It limits how fast an address opens connections.', keys: ['connection_creation_rate'] },
  ],
  ignored: [
    { why: 'Only brokers act on them.', keys: ['consumer_byte_rate', 'producer_byte_rate'] },
    {
      why: 'It denies nothing, and only delays a busy client. The controller serves its clients in turns instead.',
      keys: ['request_percentage'],
    },
  ],
};
