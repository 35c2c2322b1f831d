/** The operations that have no case, with the reasons. test/bench/sizes.test.ts fails for any other without one. */

/** Each key is a reason. Its operations are named as cases are, after their interface. */
export const UNTIMED: Readonly<Record<string, readonly string[]>> = {
  'It reads no topics, ACLs, users or brokers, so their number cannot matter.': [
    ...['command cluster id', 'command quorum history', 'command storage random-uuid', 'command storage format'],
    ...['command config validate', 'command config show', 'command ready', 'command completion', 'command complete'],
    ...['command certs init', 'command certs issue', 'command certs renew'],
    ...['command kubernetes prepare-pod', 'command kubernetes prepare-strimzi'],
    ...['library bounds', 'library close', 'library describeElectionHistory'],
    ...['kafka ApiVersions', 'kafka SaslHandshake', 'kafka SaslAuthenticate', 'kafka UnregisterController'],
    ...['kafka Vote', 'kafka BeginQuorumEpoch', 'kafka EndQuorumEpoch'],
    ...['console /api/elections', 'console /api/lab'],
  ],
  'It starts an empty cluster of its own.': ['command dev', 'command check-broker'],
  'Another case runs it.': [
    // The start after kill -9.
    'command controller',
    'kafka FetchSnapshot',
    ...['library execute', 'library createTopic', 'library describeUsers'],
  ],
  'It changes one voter. The benchmark `snapshots` times how a new controller copies a large cluster.': [
    ...['command quorum add-controller', 'command quorum remove-controller', 'command quorum replace-controller'],
    ...['library changeVoters', 'kafka AddRaftVoter', 'kafka RemoveRaftVoter'],
  ],
  "It starts from Kafka's own controllers. The benchmark `large-migration` times that.": [
    'command shadow',
    'command adopt',
    'console /api/migration',
    'console /api/move',
  ],
  'It needs nodes that run real brokers, with their processes and files. Mock brokers have neither.': [
    ...['command server', 'library ReportNode', 'command storage ok-to-remove', 'command partitions give-up'],
    ...['library StartRestart', 'library CancelRestart'],
    ...['command topics restore', 'library RestoreTopic', 'console /api/changes restore-topic'],
    ...['command topics purge', 'library PurgeTopic', 'console /api/changes purge-topic'],
    ...['console /api/kafka/groups', 'console /api/kafka/groups/:', 'console /api/kafka/messages/:/:'],
  ],
  'It needs Kubernetes. It asks the controllers what `cluster ok-to-stop` and `brokers list` ask.': [
    'command kubernetes pre-stop',
    'command kubernetes check-scale-down',
  ],
};
