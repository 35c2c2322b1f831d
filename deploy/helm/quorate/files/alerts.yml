# Alerts for Quorate. Targets with the same job, and in Kubernetes the same namespace, count as one cluster. "quorate" must be in the name of the job.
# Each `runbook` is a place in the manual. The last line of `quorate --help` says where that is installed.
groups:
  - name: quorate-quorum
    rules:
      - alert: QuorateControllerDown
        expr: up{job=~".*quorate.*"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Prometheus has not reached controller {{ $labels.instance }} of {{ $labels.job }} for 5 minutes.'
          description: Check whether the controller runs, and read the end of its log. `quorate cluster health` says how many more controllers may fail.
          runbook: docs/runbooks.md#quoratecontrollerdown
      - alert: QuorateMajorityDown
        expr: sum by (namespace, job) (up{job=~".*quorate.*"}) <= count by (namespace, job) (up{job=~".*quorate.*"}) / 2
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Only {{ $value }} controllers of {{ $labels.job }} can be reached, which is no majority.'
          description: Without a majority of the voters, the metadata cannot change, and partitions get no new leaders. Start the other controllers. If they are permanently lost, see the disaster recovery in docs/disaster.md.
          runbook: docs/runbooks.md#quoratemajoritydown
      - alert: QuorateVoterSilent
        expr: max by (namespace, job, voter) (quorate_voter_silent) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Voter {{ $labels.voter }} of {{ $labels.job }} takes no part in the quorum.'
          description: The voter does not fetch from the leader. Its process may be down, or it may run on a new disk or lack permissions. `quorate cluster health` says why.
          runbook: docs/runbooks.md#quoratevotersilent
      - alert: QuorateNoLeader
        expr: quorate_leader_id == -1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'Controller {{ $labels.instance }} of {{ $labels.job }} knows no leader.'
          description: Run `quorate cluster health`. If the other controllers have a leader, this one cannot reach it, as in a network partition.
          runbook: docs/runbooks.md#quoratenoleader
      - alert: QuorateActiveControllers
        expr: sum by (namespace, job) (quorate_active_controller) != 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.job }} has {{ $value }} active controllers, not one.'
          description: Without an active controller, the metadata cannot change. If there are several, two clusters share one Prometheus job, or one cluster id (split brain).
          runbook: docs/runbooks.md#quorateactivecontrollers
      - alert: QuorateLeaderChanges
        expr: max by (namespace, job) (increase(quorate_leader_changes_total[15m])) >= 4
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The leader of {{ $labels.job }} has changed {{ $value | printf "%.0f" }} times within 15 minutes.'
          description: '`quorate quorum history` says why: slow disks, an overloaded machine or a bad network.'
          runbook: docs/runbooks.md#quorateleaderchanges
      - alert: QuorateStatesDiffer
        expr: max by (namespace, job) (quorate_states_differ) > 0
        labels: {severity: critical}
        annotations:
          summary: 'Controllers of {{ $labels.job }} hold different states.'
          description: See docs/disaster.md, "A controller whose state differs".
          runbook: docs/runbooks.md#quoratestatesdiffer
      - alert: QuorateControllerBehind
        expr: max by (namespace, job) (quorate_high_watermark) - on (namespace, job) group_right () quorate_applied_offset > 10000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Controller {{ $labels.instance }} of {{ $labels.job }} is {{ $value }} records behind.'
          description: If it does not catch up, check its disk, its CPU load and its network.
          runbook: docs/runbooks.md#quoratecontrollerbehind

  - name: quorate-speed
    rules:
      - alert: QuorateFlushSlow
        expr: histogram_quantile(0.99, rate(quorate_log_flush_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} for one flush in a hundred.'
          description: The 99th percentile of the flush time is high. If a flush takes longer than quorate.timers.flushBoundMs, a leader hands over its leadership. `quorate doctor` measures the disk.
          runbook: docs/runbooks.md#quorateflushslow
      - alert: QuorateCommitSlow
        expr: histogram_quantile(0.99, rate(quorate_commit_latency_seconds_bucket[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'One command in a hundred takes {{ $value | humanizeDuration }} at {{ $labels.instance }}.'
          description: The 99th percentile of the commit latency is high. A commit waits for the disks of a majority of the voters, so check their flush times, and how busy the active controller is.
          runbook: docs/runbooks.md#quoratecommitslow
      - alert: QuorateControllerBusy
        expr: rate(quorate_event_loop_busy_seconds_total[5m]) > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Controller {{ $labels.instance }} of {{ $labels.job }} is busy {{ $value | humanizePercentage }} of the time.'
          description: The controller responds slowly, and may lose its leadership. Find the clients that send so many requests, or give it a faster processor.
          runbook: docs/runbooks.md#quoratecontrollerbusy
      - alert: QuorateBoundReached
        expr: increase(quorate_bound_refused_total[5m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Controller {{ $labels.instance }} of {{ $labels.job }} refuses requests: {{ $labels.bound }} is at its limit.'
          description: docs/settings.md, "Queues and connections", says what this limit counts.
          runbook: docs/runbooks.md#quorateboundreached

  - name: quorate-partitions
    rules:
      - alert: QuorateOfflinePartitions
        expr: max by (namespace, job) (quorate_partitions_offline) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} partitions of {{ $labels.job }} have no leader.'
          description: Clients can neither read nor write these partitions. Start the brokers that were in sync last. `quorate topics describe` names them.
          runbook: docs/runbooks.md#quorateofflinepartitions
      - alert: QuorateUnderMinIsrPartitions
        expr: max by (namespace, job) (quorate_partitions_under_min_isr) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} partitions of {{ $labels.job }} have too few replicas in sync to take writes.'
          description: These partitions have fewer in-sync replicas than min.insync.replicas, so writes with acks=all fail. Check which brokers are fenced or slow.
          runbook: docs/runbooks.md#quorateunderminisrpartitions
      - alert: QuorateUnderReplicatedPartitions
        expr: max by (namespace, job) (quorate_partitions_under_replicated) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} partitions of {{ $labels.job }} have replicas that are not in sync.'
          description: These partitions are under-replicated, so they survive fewer failures. Check which brokers are fenced or slow.
          runbook: docs/runbooks.md#quorateunderreplicatedpartitions
      - alert: QuorateBrokersFenced
        expr: max by (namespace, job) (quorate_brokers{state="fenced"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} brokers of {{ $labels.job }} are fenced.'
          description: 'Clients are not sent to a fenced broker. `quorate brokers explain` says why it is fenced. If it will never return, remove it with `quorate cluster remove-node`.'
          runbook: docs/runbooks.md#quoratebrokersfenced
      - alert: QuorateSickBrokerNotSidelined
        expr: sum by (namespace, job, symptom) (quorate_brokers_sick{stage="reported"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value }} brokers of {{ $labels.job }} are sick ({{ $labels.symptom }}), and their clients may be stuck.'
          description: 'A sick broker runs but does not work. The controller has not moved its leaderships away. `quorate cluster health` says why, and what to fix.'
          runbook: docs/runbooks.md#quoratesickbrokernotsidelined
      - alert: QuorateBrokerSidelined
        expr: sum by (namespace, job, symptom) (quorate_brokers_sick{stage="sidelined"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value }} brokers of {{ $labels.job }} are sick ({{ $labels.symptom }}) and sidelined.'
          description: A sick broker runs but does not work. The controller has moved its leaderships to other brokers where that is possible. `quorate cluster health` says what to fix.
          runbook: docs/runbooks.md#quoratebrokersidelined
      - alert: QuorateFrequentSidelinings
        expr: sum by (namespace, job) (increase(quorate_broker_sidelinings_total[1h])) >= 3
        labels: {severity: warning}
        annotations:
          summary: 'Brokers of {{ $labels.job }} were sidelined {{ $value | printf "%.0f" }} times within an hour.'
          description: The controller keeps moving leaderships away from brokers that run but do not work. Its log event broker-sick names each broker and its symptom.
          runbook: docs/runbooks.md#quoratefrequentsidelinings
      - alert: QuorateUncleanElections
        expr: sum by (namespace, job) (increase(quorate_unclean_elections_total[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: 'Partitions of {{ $labels.job }} have got leaders that may lack records.'
          description: Messages may have been lost, because no replica was known to be complete. Either all complete replicas have stopped uncleanly, or unclean.leader.election.enable allows it, or an operator has requested the election.
          runbook: docs/runbooks.md#quorateuncleanelections

  - name: quorate-listeners
    rules:
      - alert: QuorateListenerFailing
        expr: max by (namespace, job, node_id, listener) (quorate_listener_failing) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'New connections to listener {{ $labels.listener }} of node {{ $labels.node_id }} of {{ $labels.job }} fail.'
          description: '`quorate cluster health` names the address and the cause.'
          runbook: docs/runbooks.md#quoratelistenerfailing
      - alert: QuorateBrokerCertificateExpires
        expr: min by (namespace, job, node_id, listener, subject) (quorate_listener_certificate_expiry_timestamp_seconds{role="broker"}) - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: 'The certificate {{ $labels.subject }} in the chain of broker {{ $labels.node_id }} of {{ $labels.job }} ({{ $labels.listener }}) is valid for {{ $value | humanizeDuration }} more.'
          description: Renew the certificate. The alert ends only when the broker presents the new one to new connections.
          runbook: docs/runbooks.md#quoratebrokercertificateexpires

  - name: quorate-broker-disks
    rules:
      - alert: QuorateBrokerDiskNearlyFull
        expr: max by (namespace, job, broker, path) (quorate_broker_disk_nearly_full) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'The disk of {{ $labels.path }} on broker {{ $labels.broker }} of {{ $labels.job }} is nearly full.'
          description: A broker stops when its disk is full. Lower the retention of large topics, enlarge the disk, or add a broker.
          runbook: docs/runbooks.md#quoratebrokerdisknearlyfull
      - alert: QuorateBrokerDiskFillsUp
        expr: min by (namespace, job, broker, path) (quorate_broker_disk_until_full_seconds) <= 24 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'The disk of {{ $labels.path }} on broker {{ $labels.broker }} of {{ $labels.job }} will be full in about {{ $value | humanizeDuration }}.'
          description: Lower the retention of large topics, enlarge the disk, or add a broker.
          runbook: docs/runbooks.md#quoratebrokerdiskfillsup
      - alert: QuorateBrokerDiskUnknown
        expr: max by (namespace, job, broker) (quorate_broker_disk_unknown) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: 'Broker {{ $labels.broker }} of {{ $labels.job }} does not report its free space.'
          description: '`quorate brokers describe` says why. Its disks can fill up without an alert.'
          runbook: docs/runbooks.md#quoratebrokerdiskunknown

  - name: quorate-machine
    rules:
      - alert: QuorateDiskFull
        expr: quorate_disk_full == 1
        labels: {severity: critical}
        annotations:
          summary: 'The disk of controller {{ $labels.instance }} of {{ $labels.job }} is full.'
          description: The controller neither leads nor votes until you free some space.
          runbook: docs/runbooks.md#quoratediskfull
      - alert: QuorateDiskSpaceLow
        expr: quorate_disk_free_bytes / quorate_disk_size_bytes < 0.15
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The disk of {{ $labels.instance }} has {{ $value | humanizePercentage }} of its space left.'
          description: Free some space, or enlarge the disk. quorate.log.retentionBytes sets how much of the metadata log is kept.
          runbook: docs/runbooks.md#quoratediskspacelow
      - alert: QuorateSnapshotsFail
        expr: increase(quorate_snapshot_failures_total[1h]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Controller {{ $labels.instance }} of {{ $labels.job }} could not write a snapshot.'
          description: The log event snapshot-failed says why. Until a snapshot succeeds, the metadata log grows, and a restart takes longer.
          runbook: docs/runbooks.md#quoratesnapshotsfail
      - alert: QuoratePluginFailing
        expr: quorate_failing_plugins > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: 'A Java plug-in of controller {{ $labels.instance }} of {{ $labels.job }} fails.'
          description: Requests that need the plug-in fail too. `quorate cluster health` names the plug-in.
          runbook: docs/runbooks.md#quoratepluginfailing
      - alert: QuorateBackupOld
        expr: quorate_backup_age_seconds > 2 * quorate_backup_interval_seconds
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Controller {{ $labels.instance }} of {{ $labels.job }} has no recent backup.'
          description: The log event backup-failed says why. See docs/disaster.md, "Back up on a schedule".
          runbook: docs/runbooks.md#quoratebackupold
      - alert: QuorateMetadataErrors
        expr: increase(quorate_metadata_errors_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: 'Controller {{ $labels.instance }} of {{ $labels.job }} could not apply a record of its own.'
          description: That is a bug. Keep its log lines (record-not-applicable) and report them.
          runbook: docs/runbooks.md#quoratemetadataerrors
      - alert: QuorateCertificateExpires
        expr: quorate_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: 'The certificate {{ $labels.subject }} in the chain of {{ $labels.instance }} ({{ $labels.listener }}) is valid for {{ $value | humanizeDuration }} more.'
          description: Renew the certificate, and replace its files. The controller reads them at once.
          runbook: docs/runbooks.md#quoratecertificateexpires
      - alert: QuorateOpenFiles
        expr: process_open_fds{job=~".*quorate.*"} / process_max_fds{job=~".*quorate.*"} > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Controller {{ $labels.instance }} of {{ $labels.job }} has used {{ $value | humanizePercentage }} of its open files.'
          description: Raise the limit for open files (LimitNOFILE, ulimit -n). At the limit, the controller accepts no more connections.
          runbook: docs/runbooks.md#quorateopenfiles
