# A Quorate cluster of three controllers on one machine. It works as it is: `npm start` runs these controllers, and three example
# brokers. Every key is here. You can leave out any line that says "default".
# Times are in milliseconds. Sizes are in bytes, or texts such as 8 MiB. Under defaults, timers, limits and log, you can also use
# Kafka's name of a setting, given in brackets. ${NAME} is replaced by an environment variable, ${NAME:-default} by the default if
# the variable is not set. Without a default, a missing variable is an error. Variables such as QUORATE_TIMERS_FETCH_TIMEOUT_MS
# override this file (docs/deploy.md). `quorate config show` prints where each value comes from.

# The cluster id. Default: none; `quorate storage format -t <id>` writes it into each controller's directory.
# If set, the controller rejects a directory of another cluster.
clusterId:

# The controllers, which are the first voters. The log keeps later changes, and this list then only helps controllers to find each
# other. An odd number is best: three survive the loss of one, five the loss of two.
controllers:
  - id: 1 # unique among all controllers and brokers
    dir: data/controller-1 # directory of the metadata log; a relative path starts at the directory of this file
    listeners: # addresses to bind, as host:port. 0.0.0.0 is every interface, and then `advertised` is required
      QUORATE: 127.0.0.1:19091 # used by other controllers, brokers and the command line
      # Kafka brokers use the first name of controller.listener.names in their own files. Write QUORATE there, or add that name
      # here for all controllers, with the same address or with one only for Kafka brokers.
      # CONTROLLER: 127.0.0.1:19091
    advertised: # addresses that others connect to. Default: the same as listeners
      QUORATE: 127.0.0.1:19091
    # Address of the console, /metrics for Prometheus, and /livez and /readyz for probes. Protected like QUORATE. Default: none.
    # http: 127.0.0.1:19291
  - id: 2
    dir: data/controller-2
    listeners:
      QUORATE: 127.0.0.1:19092
  - id: 3
    dir: data/controller-3
    listeners:
      QUORATE: 127.0.0.1:19093

quorum:
  # An observer becomes a voter when it has caught up, also in place of its own lost disk, unless an operator has removed it. [controller.quorum.auto.join.enable]
  autoJoin: false # default

# Defaults for new topics.
defaults:
  partitions: 1 # [num.partitions] default 1
  replicationFactor: 3 # [default.replication.factor] default 1
  minInsyncReplicas: 2 # in-sync replicas that a partition needs to accept writes [min.insync.replicas]; default 1
  # A partition without in-sync replicas may elect a leader that lacks records. [unclean.leader.election.enable]
  # Topics that no client can delete or empty. A name may end with *. Default: none.
  # protectedTopics: [__consumer_offsets, 'payments-*']
  uncleanLeaderElection: false # default; a topic's own setting wins
  deleteTopicEnable: true # default; false: topics cannot be deleted [delete.topic.enable]
  # Topics may set remote.storage.enable. For Kafka brokers with tiered storage. [remote.log.storage.system.enable]
  remoteStorageEnable: false # default

timers:
  # A follower whose fetches are not answered for this long looks for a new leader. [controller.quorum.fetch.timeout.ms]
  fetchTimeoutMs: 400 # default
  # How long the leader holds a fetch while it has no new records. At most a quarter of fetchTimeoutMs.
  fetchMaxWaitMs: 100 # default: 100, or a quarter of fetchTimeoutMs if that is less
  # An election without a winner ends after this time plus a random time up to the jitter. At most fetchTimeoutMs.
  # [controller.quorum.election.timeout.ms]
  electionTimeoutMs: 150 # default: 150, or fetchTimeoutMs if that is less
  electionJitterMs: 150 # default
  # How long a stand-in waits for Kafka's controllers, if more than fetchTimeoutMs. [controller.quorum.request.timeout.ms]
  kafkaResponseTimeoutMs: 2000 # default
  # A leader hands over leadership when one flush takes longer than this, if there are other voters.
  flushBoundMs: 2000 # default
  # How often an idle leader writes a no-op record, to check disk and quorum. 0: never. [metadata.max.idle.interval.ms]
  noOpIntervalMs: 500 # default
  # A broker that sends no heartbeat for this long is fenced, and its partitions get other leaders.
  # [broker.session.timeout.ms]
  brokerSessionTimeoutMs: 9000 # default
  # How often brokers send heartbeats: at most half of brokerSessionTimeoutMs. [broker.heartbeat.interval.ms]
  brokerHeartbeatIntervalMs: 2000 # default: 2000, or a third of brokerSessionTimeoutMs if that is less
  # `quorate server` kills its broker if that takes longer to stop. The broker then recovers its logs at the next start.
  brokerStopTimeoutMs: 600000 # default
  # A broker is fenced as soon as there is evidence that its process is gone. false: only its session decides.
  fastFencing: true # default
  # How often partitions get their preferred leaders back. 0: never. [leader.imbalance.check.interval.seconds]
  leaderImbalanceCheckIntervalMs: 300000 # default
  # How long a restarted broker must be up before it gets its leaderships back. Raise it if brokers return with new addresses.
  leaderReturnDelayMs: 5000 # default
  # A move job gives up a partition that has waited this long for a broker or a leader.
  moveWaitTimeoutMs: 300000 # default
  # Length of a window for the quota controller_mutation_rate. See limits.quotaWindows. [controller.quota.window.size.seconds]
  quotaWindowMs: 1000 # default
  # A command that takes longer fails with REQUEST_TIMED_OUT (had no effect) or OUTCOME_UNKNOWN (may have been applied).
  commandTimeoutMs: 30000 # default
  # A delegation token expires after this long, however often it is renewed. [delegation.token.max.lifetime.ms]
  tokenMaxLifetimeMs: 604800000 # default
  # A delegation token expires after this long, unless it is renewed. [delegation.token.expiry.time.ms]
  tokenExpiryTimeMs: 86400000 # default
  # How often expired delegation tokens are removed. [delegation.token.expiry.check.interval.ms]
  tokenExpiryCheckIntervalMs: 3600000 # default
  # How long a controller waits before it rejects a wrong password. [connection.failed.authentication.delay.ms]
  failedAuthenticationDelayMs: 100 # default
  # How often clients, brokers and other controllers must authenticate again. 0: never. [connections.max.reauth.ms]
  maxReauthMs: 0 # default

# Limits for everything that could grow.
limits:
  # Largest batch of records. A larger change becomes a transaction of several batches. At most 8 MiB.
  maxBatchBytes: 8 MiB # default
  # Largest response to a fetch. At least maxBatchBytes.
  maxFetchBytes: 8 MiB # default
  # Uncommitted records in the log, in bytes. Above that, commands are rejected. At least maxBatchBytes.
  maxUncommittedBytes: 64 MiB # default
  # Largest message in either direction. At least 64 KiB more than maxFetchBytes. [socket.request.max.bytes]
  maxRequestBytes: 16 MiB # default
  # Commands that may wait to be processed or committed.
  maxWaitingCommands: 10000 # default
  # Brokers and other clients that may follow the metadata at one controller.
  maxFollowStreams: 1000 # default
  # After a pause, a client may use up the quota of this many windows (timers.quotaWindowMs) at once.
  # [controller.quota.window.num]
  quotaWindows: 11 # default
  # Partitions that a broker sends or receives at a time in a move job.
  maxMovesPerBroker: 5 # default
  # New partitions that one request may create in a cluster of Kafka brokers.
  maxPartitionsPerRequest: 10000 # default

# Rules for topics and settings. A request that breaks one fails with POLICY_VIOLATION.
policies:
  # Smallest number of replicas for the partitions of a new topic.
  minReplicationFactor: 1 # default
  # Largest number of partitions of a topic.
  maxPartitionsPerTopic: 10000000 # default
  # A regular expression that the whole name of a new topic must match. Default: any name.
  # topicNamePattern: '[a-z]+(-[a-z0-9]+)*'
  # Settings of topics, brokers, groups and client metrics that no client can change. Default: none.
  # fixedSettings: [min.insync.replicas, unclean.leader.election.enable]

# Moves replicas without a command. See docs/partitions.md.
healing:
  # The controller replaces the replicas of lost brokers and log directories, and gives new brokers their share.
  enabled: false # default
  # How long a broker or log directory must be gone before its replicas are copied elsewhere.
  delayMs: 1800000 # default
  # How much each broker may send and receive for these copies. 0: no limit.
  throttleBytesPerSecond: 0 # default

# Kafka's brokers that fail without a crash. See docs/broker-failures.md.
sickBrokers:
  # Nodes probe their disks and the brokers, and the controller takes a sick broker out of leaderships and ISRs.
  enabled: true # default
  # The controller reports a sick broker, but does not act.
  reportOnly: false # default
  # A broker is sick when it has been unreachable for this long. A process or a disk that hangs gets 1.5 times as long.
  stallMs: 2000 # default
  # A broker that has hung for this long loses leaderships even without a lock-out, and its node ends it. 0: a session, and at least 30 s.
  endAfterMs: 0 # default

# Backups of the metadata on a schedule. See docs/disaster.md.
backup:
  # A directory that exists, on another disk or a file server. Controllers may share it. Default: none, and no backups.
  dir:
  # A controller saves a backup when its newest one is this old.
  intervalMs: 3600000 # default
  # How many backups each controller keeps. It deletes its older ones.
  keep: 48 # default
  # A backup that takes longer is given up, and tried again.
  timeoutMs: 600000 # default

# Limits for the settings of Kafka's groups. Set the same values in the brokers' own files.
groups:
  # The shortest and the longest session timeout.
  # [group.consumer.min.session.timeout.ms] [group.consumer.max.session.timeout.ms]
  consumerMinSessionTimeoutMs: 45000 # default
  consumerMaxSessionTimeoutMs: 60000 # default
  # The shortest and the longest time between heartbeats.
  # [group.consumer.min.heartbeat.interval.ms] [group.consumer.max.heartbeat.interval.ms]
  consumerMinHeartbeatIntervalMs: 5000 # default
  consumerMaxHeartbeatIntervalMs: 15000 # default
  # The same for share groups.
  # [group.share.min.session.timeout.ms] [group.share.max.session.timeout.ms]
  shareMinSessionTimeoutMs: 45000 # default
  shareMaxSessionTimeoutMs: 60000 # default
  # [group.share.min.heartbeat.interval.ms] [group.share.max.heartbeat.interval.ms]
  shareMinHeartbeatIntervalMs: 5000 # default
  shareMaxHeartbeatIntervalMs: 15000 # default
  # The same for groups of Streams.
  # [group.streams.min.session.timeout.ms] [group.streams.max.session.timeout.ms]
  streamsMinSessionTimeoutMs: 45000 # default
  streamsMaxSessionTimeoutMs: 60000 # default
  # [group.streams.min.heartbeat.interval.ms] [group.streams.max.heartbeat.interval.ms]
  streamsMinHeartbeatIntervalMs: 5000 # default
  streamsMaxHeartbeatIntervalMs: 15000 # default
  # The session timeout and the time between heartbeats of a group without its own.
  consumerSessionTimeoutMs: 45000 # default [group.consumer.session.timeout.ms]
  consumerHeartbeatIntervalMs: 5000 # default [group.consumer.heartbeat.interval.ms]
  shareSessionTimeoutMs: 45000 # default [group.share.session.timeout.ms]
  shareHeartbeatIntervalMs: 5000 # default [group.share.heartbeat.interval.ms]
  streamsSessionTimeoutMs: 45000 # default [group.streams.session.timeout.ms]
  streamsHeartbeatIntervalMs: 5000 # default [group.streams.heartbeat.interval.ms]
  # The shortest and the longest time between assignments.
  consumerMinAssignmentIntervalMs: 0 # default [group.consumer.min.assignment.interval.ms]
  consumerMaxAssignmentIntervalMs: 15000 # default [group.consumer.max.assignment.interval.ms]
  shareMinAssignmentIntervalMs: 0 # default [group.share.min.assignment.interval.ms]
  shareMaxAssignmentIntervalMs: 15000 # default [group.share.max.assignment.interval.ms]
  streamsMinAssignmentIntervalMs: 0 # default [group.streams.min.assignment.interval.ms]
  streamsMaxAssignmentIntervalMs: 15000 # default [group.streams.max.assignment.interval.ms]
  # Limits for the locks and the deliveries of share groups.
  shareMinRecordLockDurationMs: 15000 # default [group.share.min.record.lock.duration.ms]
  shareMaxRecordLockDurationMs: 60000 # default [group.share.max.record.lock.duration.ms]
  shareMinDeliveryCountLimit: 2 # default [group.share.min.delivery.count.limit]
  shareMaxDeliveryCountLimit: 10 # default [group.share.max.delivery.count.limit]
  shareMinPartitionMaxRecordLocks: 100 # default [group.share.min.partition.max.record.locks]
  shareMaxPartitionMaxRecordLocks: 4000 # default [group.share.max.partition.max.record.locks]
  # Limits for the tasks of Streams.
  streamsMinTaskOffsetIntervalMs: 15000 # default [group.streams.min.task.offset.interval.ms]
  streamsMaxStandbyReplicas: 2 # default [group.streams.max.standby.replicas]
  streamsMaxWarmupReplicas: 20 # default [group.streams.max.warmup.replicas]

# The metadata log on disk, and the log lines of the process.
log:
  # The log starts a new segment file at this size. More than maxBatchBytes. [metadata.log.segment.bytes]
  segmentBytes: 128 MiB # default
  # Disk space reserved ahead of the log end, so that a full disk is noticed early. At most segmentBytes.
  preallocateBytes: 4 MiB # default
  # How much of the newest log stays in memory for followers and brokers.
  tailCacheBytes: 32 MiB # default
  # Take a snapshot when the log has grown by this much since the last one. [metadata.log.max.record.bytes.between.snapshots]
  snapshotIntervalBytes: 20 MiB # default
  # Take a snapshot after this many new records.
  snapshotIntervalRecords: 1000000 # default
  # Take a snapshot when the last one is this old, if there are new records. [metadata.log.max.snapshot.interval.ms]
  snapshotIntervalMs: 3600000 # default
  # How much log to keep below the newest snapshot. A controller that is behind by less needs no snapshot.
  # [metadata.max.retention.bytes]
  retentionBytes: 100 MiB # default
  # Controllers compare their states each time the log has grown by this many records. A power of two.
  stateHashIntervalRecords: 1048576 # default
  # The lowest level of log lines: debug, info, warn or error.
  level: info # default

# Metrics for Prometheus: see docs/metrics.md.
metrics:
  # strimzi: also use the names that dashboards and alerts for Kafka's controllers expect.
  compat: none # default

# Encryption, logins and access control: see docs/roles.md. `quorate certs init` creates the certificates, and prints what to
# write here. Relative paths start at the directory of this file. Replaced files are read again without a restart.
security:
  listeners:
    QUORATE:
      # plaintext: not encrypted, and every client may do everything. tls: encrypted. mtls: encrypted, and clients need a
      # certificate from an authority in caFile, and a role.
      protocol: plaintext # default
      # {nodeId} in these paths is replaced by the id of the controller, as in certs/controller-{nodeId}.crt.
      certificateFile: # tls, mtls: PEM file with the controller's certificate and its chain; default: none
      keyFile: # tls, mtls: PEM file with its private key; default: none
      keyPassword: # the key's password, never shown in logs; default: none
      caFile: # PEM file with the authorities to trust. Required for mtls; default with tls: those of Node
      checkHostName: true # default; false: controllers and commands accept a certificate that does not name the host
      # Users and passwords (SASL). If set, every client must authenticate. Default: none.
      sasl:
      #   mechanisms: [PLAIN, SCRAM-SHA-512]
      #   # How controllers log in to each other: the same for all of them. This user needs the role controller.
      #   controller:
      #     mechanism: PLAIN # default
      #     name: controller
      #     password: ${CONTROLLER_PASSWORD} # an environment variable
      #   # Users of PLAIN. Users of SCRAM are in the cluster's metadata (quorate users).
      #   users:
      #     - name: broker
      #       password: ${BROKER_PASSWORD}
    # A listener with its own address can have its own section here. Default: the section of QUORATE.
  # What the command line uses when it gets this file.
  client:
    certificateFile: # default: none
    keyFile: # default: none
    keyPassword: # default: none
    caFile: # default: caFile of QUORATE
    # If QUORATE has sasl: mechanism, name and password. Default: none.
    sasl:
  # The principals that have each role. A principal is User: and the common name (CN) of a certificate, or the name of a user. * stands
  # for any text. Every role includes readOnly.
  roles:
    controller: [] # default; with mtls it must name the controllers, as in ["User:controller-*"]
    broker: [] # default; with ["User:broker-{brokerId}"], a certificate is valid only for its own broker
    admin: [] # default; may change everything
    readOnly: [] # default; may describe and follow
  # mtls: how the subject of a certificate becomes a name. The first rule that matches counts:
  #   - subject: CN=([^,]+),OU=ops,.*     a regular expression that the whole subject must match
  #     name: $1
  #     letterCase: lower                 or upper; default: the letters stay as they are
  principalRules: [] # default: the common name
  # The principal of unauthenticated clients.
  anonymousPrincipal: User:ANONYMOUS # default
  # Principals that may do everything.
  superUsers: [] # default
  # What decides who may do what. roles: the roles above. acls: the cluster's ACLs (quorate acls), on every listener. First name a
  # user in superUsers who can add ACLs.
  authorizer: roles # default
  # The Kafka brokers' delegation.token.secret.key, never shown in logs. Without it there are no delegation tokens.
  tokenSecretKey: # default: none
  # With acls: every client may do everything to a resource without ACLs.
  allowEveryoneIfNoAclFound: false # default
