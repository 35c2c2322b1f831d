/**
 * The names of log events: the `event` field of each line. They are stable, because dashboards and alerts use them. The
 * release notes say if a name is removed or changes its meaning. The compiler rejects an event that is not listed here,
 * and a test rejects one that is listed but never logged.
 */
export const LOG_EVENTS = {
  'access-denied':
    'The authorizer has denied an operation on a resource. Logged each time, at the level debug, for up to 1,000 resources of a request.',
  'access-refused':
    'A client was rejected: it has no valid certificate, or not the role that it needs. Logged once for each client and reason.',
  'acls-created': 'ACLs were added.',
  'acls-deleted': 'ACLs were removed.',
  'active-controller': 'This controller now leads, is up to date, and accepts commands.',
  'bound-reached':
    'A request was rejected because a limit was reached (docs/settings.md). At most once a minute for each limit.',
  'adopted-too-early':
    "This node was migrated to Quorate's controller while Kafka's controllers still run the quorum, so it finds no leader. The message says how to undo that.",
  'authentication-failed':
    'A client sent a wrong password, or none in time. Logged once for each address, user and reason, at most ten times an hour for an address, and ten times a second in all.',
  'audit-log-failed':
    'A file of the audit log is damaged, or could not be read or written. The controller continues, and keeps new entries in memory.',
  'backup-damaged': 'A scheduled backup is damaged. It does not count as a recent backup.',
  'backup-failed': 'A scheduled backup could not be saved, or old ones could not be deleted. It is tried again.',
  'backup-saved': 'A scheduled backup was saved and read back: its file, end offset and size.',
  'broker-awaited':
    'A new active controller has had no heartbeat from a broker for a whole session timeout, but does not fence it yet. The line says why.',
  'broker-cut-off':
    'A network partition separates a broker from the active controller, although other nodes reach the broker. It is fenced only when its session expires.',
  'broker-decommissioned': 'A broker was marked as decommissioned. It gets no new replicas.',
  'broker-demoted': 'A broker was demoted. It leads only partitions that no other replica can lead.',
  'broker-directory-failed':
    'A running broker has reported a failed log directory: the ids of those that are still online, and how many partitions have a new leader or none.',
  'broker-fenced': 'A broker was fenced: why, how long that took, and how many partitions have a new leader or none.',
  'broker-has-newer-metadata':
    "After a restore, a broker's copy of the metadata is newer than the restored one: both offsets. Later changes are lost, and the broker renames the directories of later topics to `…-stray`.",
  'broker-held-back':
    'After a restore, a running broker gets no metadata, because it may delete logs that the metadata lacks.',
  'broker-promoted': 'A broker is no longer demoted: it was promoted or unregistered.',
  'broker-recommissioned': 'A broker is no longer marked as decommissioned: it was recommissioned or unregistered.',
  'broker-recovering':
    'The symptom of a sick broker is gone. The broker returns to service if the symptom does not come back.',
  'broker-registered': 'A broker has registered after a start, with a new incarnation id.',
  'broker-registration-rejected':
    'A broker could not register: its id, the error code and the reason. At most three lines an hour for each host and error code; `untold` counts the others.',
  'broker-sick':
    'A broker runs, but does not work: its symptom, what each node has observed, what the controller did, and what to fix.',
  'broker-stopping': 'A broker is shutting down. Its partitions get other leaders first.',
  'broker-unfenced': 'A broker is unfenced, so it can lead partitions.',
  'broker-unregistered': 'A broker was removed from the cluster.',
  'broker-well': 'A broker that was sick has recovered. It may lead again.',
  'change-refused':
    'A change was rejected, all of it or in part: which command, its target, the error codes, by whom, and from where. With OUTCOME_UNKNOWN it may have been applied. At most ten lines a second; `untold` counts the others.',
  'change-passed-on':
    "A change was made in this controller's console and forwarded to the active controller, which applied it.",
  'certificates-loaded': 'The certificates of the gRPC listener were read at the start: until when they are valid.',
  'certificates-refused': 'New certificates on disk are not usable. The old ones stay in use.',
  'certificates-reloaded': 'New certificates were read from disk. New connections use them.',
  'client-held-back':
    'A client must wait because it creates or deletes partitions faster than its quota allows: who, and how long. At most one line a second; others are at level debug.',
  'command-done':
    "An election, a move of replicas, or a change of quotas, features, delegation tokens or brokers was carried out. Of one user's changes of tokens, 30 an hour are logged.",
  'configs-altered': 'Configs were changed. The values are not logged, because they may be secret.',
  'controller-log-shrank':
    'A controller has restarted without records that it had flushed. It copies them again from this leader.',
  'connection-failed':
    "An exception while serving a client has ended that client's connection. This is a bug, so please report it. Logged once for each place in the code.",
  'connection-host-unknown':
    'A host name in the limits for connections, or that of a controller, has no address. It is looked up again when a limit is reached.',
  'connection-limited':
    'A connection is closed or has to wait, because of a limit such as `max.connections.per.ip`. Logged once for each address and limit.',
  'controller-started': 'The controller has started: cluster, directory, address.',
  'cut-records-not-saved': 'The log was truncated, and the disk had no space for a copy of the removed records.',
  diagnostics: 'The state of the controller and figures of its process, on request (SIGQUIT or SIGUSR2).',
  'election-history-lost':
    'The history of elections could not be read or written. The controller continues without it.',
  'disk-space-unknown':
    'A move job or healing cannot ask a broker how full its disks are. Logged again only after the broker has answered.',
  'fetch-size-reduced':
    'This follower requests less with each fetch, because a fetch timed out or the link to the leader is slow. At most once a minute for each cause.',
  'file-unreadable': 'The controller could not check that one of its files is still there.',
  'files-gone': 'Another program has removed or emptied files of this controller. It writes their content again.',
  'files-written-again':
    'The content of the files that were gone is on disk again. Find the program that removed them.',
  'flush-stalled':
    'A flush took longer than `quorate.timers.flushBoundMs`. A leader then hands over leadership, if the other voters are faster.',
  'grpc-listening': 'The gRPC listener accepts connections at this address.',
  'hand-back-failed': 'The node cannot become a stand-in. It tries again, and its broker keeps running.',
  'hand-back-started':
    "The controller has stopped for a rolling hand-back, and its log is converted. The line names the metadata that Kafka's format could not hold.",
  'healing-waits':
    'Healing has found missing replicas or a new broker, and does not act yet, or lacks disk space. Logged once each time the reason changes.',
  'http-failed': 'A request to the HTTP listener failed because of a bug: path and stack. At most three a minute.',
  'http-listening': 'The console, metrics and probes are served at this address.',
  'kafka-broker-addition-missing':
    "The Kafka broker of this node runs without the TLS plug-in or an agent of Quorate's, usually because of its start script. The line says what to change.",
  'kafka-broker-copy-replaced':
    "The Kafka broker's copy of the metadata was damaged: the file, and where the node has moved the copy. The broker fetches a new one.",
  'kafka-broker-copy-unchecked':
    "The node could not read its Kafka broker's copy of the metadata, and starts the broker anyway.",
  'kafka-broker-not-started':
    'The node holds its Kafka broker back, because the start would lose messages, or its copy of the metadata is damaged: why, and what to do.',
  'kafka-broker-disks-changed':
    'The Kafka broker starts without a directory that it had, or with a cordon that it rejects. Nothing is lost, or the loss is accepted.',
  'kafka-broker-disks-unchecked':
    "The node could not read or write something that it needs to check or mend its Kafka broker's directories. It goes by what it knows.",
  'kafka-broker-starts-unclean':
    'The Kafka broker has lost replicas that count as complete. The node has renamed its mark of a clean shutdown, so that they are not elected.',
  'kafka-replica-copy-set-aside':
    'A move between disks has left a copy with which the Kafka broker would fail, or lose messages: its folder, its new name, and why.',
  'kafka-replica-copy-kept':
    'The source of a move between disks is gone, so the node has made the unfinished copy the replica: its folder, and its new name.',
  'kafka-broker-config-suspected':
    'The Kafka broker has failed to start with an error that points to a stored config: the command that deletes it.',
  'kafka-broker-configs-corrected':
    "Before a start, the node has put the present values of these configs into its Kafka broker's snapshot.",
  'kafka-broker-configs-unchecked':
    "After a failed start, the node could not compare the configs in its Kafka broker's snapshot with the stored ones.",
  'kafka-broker-dumping':
    'The Kafka broker of this node does not respond, but writes much data, as it does for a heap dump. The node does not kill it while it writes.',
  'kafka-broker-ended':
    'The Kafka broker of this node has exited: how, and the delay until its restart. If the line has no delay, the broker was stopped on purpose, or cannot start.',
  'kafka-broker-hung': 'The node kills its Kafka broker, because the active controller found that it hangs.',
  'kafka-broker-orphaned':
    'The last run of this node died, and its Kafka broker is still stopping. The next broker starts when it has ended.',
  'kafka-broker-killed':
    'The Kafka broker of this node did not stop within timers.brokerStopTimeoutMs, and was killed.',
  'kafka-broker-not-ready': 'The Kafka broker of this node was ready and is not any more.',
  'kafka-broker-not-watched':
    'The controllers cannot be asked about the Kafka broker of this node. Until they respond, it is ready as soon as its listeners are open.',
  'kafka-broker-ready': 'The Kafka broker of this node is registered and unfenced, and accepts connections.',
  'kafka-broker-started':
    'The Kafka broker of this node was started: its process id, its .properties file, and how the node can shut down its sockets.',
  'kafka-broker-status-failed':
    'The file from which `quorate ready` reads the state of the Kafka broker cannot be written.',
  'kafka-broker-stopped-from-outside': 'Another program has signalled the Kafka broker to stop, so its node stops too.',
  'kafka-broker-stop-waits':
    'The stopping Kafka broker waits for an active controller, for up to five minutes. `todo` says how to end the wait.',
  'kafka-broker-stuck':
    'The killed Kafka broker has not ended, because a thread waits for a disk. It is started again when that disk responds.',
  'kafka-broker-stops-alone':
    'The quorum has had no leader for a whole session timeout, so the stopping broker of this node closes its logs without handing over its partitions.',
  'kafka-broker-unregistered':
    'The Kafka broker of this node was unregistered while it ran, and still has replicas. The node restarts it, so that it registers again.',
  'kafka-clients-disconnected':
    'The node has disconnected the clients of its broker, which is sick or isolated by a network partition, so that they ask for the new leaders.',
  'kafka-clients-let-in': 'The node lets clients connect to its broker again.',
  'kafka-clients-not-disconnected':
    'The node could not disconnect the clients of its sick broker, so they wait for their timeouts.',
  'kafka-connections-reset':
    "The node resets its broker's connections to these `addresses`, which belong to a silent controller or to a replaced broker.",
  'kafka-controller-left-over':
    "A node still runs Kafka's controller, although Quorate has taken over. Logged once for each node.",
  'kafka-listening': 'A port only for Kafka brokers accepts connections at this address.',
  'kafka-log': 'A line that the Kafka broker of this node has logged.',
  'kafka-log-converted':
    "At the take-over, the stand-in has converted Kafka's log. The node never starts as a stand-in again.",
  'kafka-records-left-out': "Kafka brokers got empty records in place of some that Kafka's format cannot hold.",
  'kafka-request-refused':
    "A connection of Kafka's protocol was closed because a request was not valid, not supported or not complete in time. Logged once for each address and reason, at most ten times an hour for an address, and ten times a second in all.",
  'jmx-incomplete': "JMX or a reporter lacks the controller's metrics until the node is restarted.",
  'kafka-relay-failed':
    "The relay for the node's broker has a problem. Without it, the broker cannot find a new leader while `quorate server` is paused.",
  'kafka-socket-call-failed':
    "The node could not end its broker's connections to a sick broker, or another step of a lock-out has failed.",
  'kafka-sockets-closed':
    'Before it killed its broker, the node shut down the sockets, so clients turn to other brokers at once.',
  'kafka-sockets-not-closed':
    'The node killed its broker, but could not shut down the sockets. If a disk hangs, clients wait for their timeouts.',
  'leaders-moved': 'Partitions have new leaders, or none.',
  'leadership-transferred': 'Leadership was transferred on request.',
  'listener-memory-failed': 'This node cannot read or write the file that says which listeners have worked.',
  'setting-not-obeyed':
    "This controller does not enforce a setting, so it accepts clients that Kafka's controller would reject. Logged at each start.",
  'listener-open': 'A listener has no access control: every client may do everything. Logged at each start.',
  'log-ends-unavailable':
    'The controller cannot ask a broker for its log end offsets, because it has no credentials for that broker, or its principal lacks a permission.',
  'log-file-failed': 'Lines for the files in `LOG_DIR` are lost. At most once a minute.',
  'log-lines-dropped': 'Log lines were dropped because their reader was too slow.',
  'log-recovered': 'The log was read at the start: batches, bytes, and whether an incomplete end was truncated.',
  'log-trimmed': 'Old segments of the log were deleted, because a snapshot covers them: where the log begins now.',
  'log-truncated':
    'The end of the log was removed because the leader has other records there. `copy` names the file that keeps it.',
  'logs-not-read':
    "The node cannot read some of its broker's logs, so it does not know whether their producers are idempotent.",
  'logs-read':
    'The node has read the newest batches of its logs: how many topics have a producer without idempotence, whether all logs could be read, and the time.',
  'loop-stalled': 'The event loop was blocked for too long: the longest time.',
  'min-isr-unknown':
    'The controller has repeatedly failed to ask a broker for the min.insync.replicas in its server.properties. It keeps asking.',
  'move-job-ended':
    'A move job has ended: its outcome, how many moves were completed or skipped, and which partitions were left and why.',
  'move-job-started':
    'The controller has begun to move replicas: why, how many partitions and bytes, and with which throttle.',
  'no-space':
    'The disk is full. The controller rejects writes and hands over leadership until there is space. At the start, it waits for space.',
  'node-cut-off':
    'The node cannot reach the active controller, as in a network partition, and its broker is fenced or isolated. It disconnects the clients for a fixed time, so that they turn to other brokers.',
  'node-report-failed':
    'This node cannot report what its probes show, because its credentials, its permissions, its `node.id` or its cluster id are wrong. The controllers then notice fewer failures of its broker.',
  'node-restarting': 'The node stops for a rolling restart, and then starts again: what has changed on its machine.',
  'notify-failed': 'systemd could not be told that the controller is ready or alive.',
  'partitions-created': 'Partitions were added to topics.',
  'peer-reachable': 'Another controller can be reached again.',
  'peer-unreachable': 'Another controller cannot be reached.',
  'periodic-work-refused': 'A regular task of the active controller failed. It is tried again.',
  'plugin-failed': 'A Java plug-in of the controller does not start, has thrown an exception, or gives no response.',
  'plugin-jvm-ended': "The JVM of the controller's plug-ins has ended, and is started again.",
  'plugin-jvm-started': "The JVM of the controller's plug-ins has started: its process id.",
  'plugin-output': "A line that the JVM of the controller's plug-ins has printed.",
  'plugin-started': 'A Java plug-in of the controller is ready.',
  'probe-delay-ended': "A directory or a broker responds to this node's probes promptly again, or is no longer probed.",
  'probe-delayed':
    "This node's probes of one of its directories, or of a broker, have been unanswered or slow for a second. Logged once for each delay.",
  'probe-failed': 'This node cannot probe a directory or a broker, so it reports no delay of it.',
  'process-failed': 'The controller stops because of an error.',
  'process-started': 'The process has started: its id, the release of Node, the directory.',
  'process-stopped': 'The controller has stopped: exit code and figures.',
  'process-stopping': 'The controller is shutting down.',
  'quorum-stands-still':
    'No leader can be elected, for a reason that may not pass by itself. Logged once for each reason.',
  'quorum-timeouts-changed':
    'The timeouts between controllers are now `factor` times as long as configured. They grow while machines or links are slow, and when the cluster has become large.',
  'raft-stream-refused':
    'A stream from another controller was rejected. Logged once for each address and error code, and at most ten times a second.',
  'record-not-applicable':
    'Records could not be applied or encoded because of a bug. They were discarded, and this controller gave up leadership.',
  'records-lost':
    'A leader lacks records that this controller has committed. This controller neither votes nor leads until an operator acts.',
  'directory-is-back':
    "The controller's directory has its meta.properties again, as after its volume was mounted again.",
  'hold-ended':
    'Under release 0.7.0, this controller had stopped voting because a broker had metadata that the controllers lacked. It takes part in the quorum again.',
  'broker-history-differs':
    'A broker has metadata that the controllers lack, so they send it no metadata. The quorum keeps working.',
  'restart-check-failed': 'The node was asked whether it could start again, and could not. It keeps running.',
  'restart-job-changed':
    'A rolling restart has started, advanced or ended: its state, the nodes whose turn it is, and the reason if it has failed.',
  'role-changed':
    'The role in the quorum changed: from, to, and the cause as a name and in words. Repeats within an epoch are at level debug.',
  'snapshot-failed': 'A snapshot could not be written. It is tried again.',
  'snapshot-installed': "A snapshot from the leader has replaced this controller's log.",
  'snapshot-loaded': 'The state was loaded from a snapshot that was received.',
  'snapshot-not-removed': 'An old snapshot could not be deleted.',
  'snapshot-received': 'A snapshot from the leader is complete on disk: its size, and how long it took.',
  'snapshot-taken': 'This controller has written a snapshot: its size, and how long it took.',
  'snapshot-transfer-failed': 'Receiving a snapshot failed. It is tried again.',
  'snapshot-unreadable':
    'A snapshot on disk cannot be read. It is not sent to others; if it is the newest one, a new one is taken.',
  'stand-in-follows':
    "The stand-in has caught up with a leader of Kafka's quorum. Logged once for each epoch, and after each interruption.",
  'stand-in-has-no-leader': "The stand-in follows no leader of Kafka's quorum. Logged after 3 s, then every 30 s.",
  'stand-in-not-registered':
    "Kafka's leader has not registered the stand-in in a hand-back, so Kafka's tools cannot reach it. It tries again.",
  'stand-in-started': 'The node has started as a stand-in for its Kafka controller: cluster, directory, address.',
  'state-hash-taken': "A hash of this controller's state was taken, to compare it with the others.",
  'states-agree-again': 'Controllers whose states differed hold the same state again.',
  'states-differ':
    'Controllers hold different states at the same offset. This must never happen: see docs/disaster.md, "A controller whose state differs".',
  'stored-stores-refused':
    'A key store or trust store that was set with kafka-configs cannot be used: which configs, and why. The earlier stores stay in use.',
  'stored-stores-used':
    "A listener uses the key store or trust store of these configs, which were set with kafka-configs. If it names none, the stores of the node's file count again.",
  'stranger-refused':
    'A message from another process was rejected, because it is meant for another cluster or voter, or its content is not valid. Logged once for each.',
  'stop-marker-failed': '`kafka-server-stop.sh` will not find this node, so stop it with SIGTERM.',
  'tail-expired':
    'The node has deleted a file in which release 0.9 had saved the end of a log, because it was seven days old: the file.',
  'tail-scan-failed':
    'The node cannot list or delete the files in which release 0.9 has saved the ends of logs: the directory, and why.',
  'take-over-blocked': "The stand-in would not take over if Kafka's last controller stopped.",
  'take-over-started': "The stand-in has left Kafka's quorum, and becomes Quorate's controller.",
  'take-over-unblocked': 'Nothing prevents the take-over any more.',
  'tls-handshake-failed': 'The TLS handshake with a client failed. Logged once for each address and reason.',
  'topic-not-kept':
    'The node could not keep, read or remove the files of deleted topics: what it was doing, and why it failed.',
  'topics-kept': 'The node keeps the files of deleted topics: how many, the first names, and their size.',
  'topics-released':
    "The node removes the files of deleted topics that it had kept, because their time has run out, it needs the space, they were purged, or Kafka's controllers run the cluster.",
  'topics-created': 'Topics were created.',
  'topics-deleted': 'Topics were deleted.',
  'unclean-elections':
    'Partitions without in-sync replicas got leaders that may lack messages, which means possible data loss. Either all complete replicas had stopped uncleanly, or a config allowed it, or an operator requested it. Partitions with one replica are not counted.',
  'users-altered': "Users' passwords were set or removed.",
  'voters-changed': 'A controller became a voter, or is no longer one.',
} as const;

export type LogEventName = keyof typeof LOG_EVENTS;
