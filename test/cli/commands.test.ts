/** Runs commands against a fake cluster, and checks their requests, output and exit codes. */
import { describe, expect, test } from 'vitest';
import { runOn } from './fake-admin.ts';
import { goldenTranscripts } from './golden-transcripts.ts';
import { madeUpCluster } from './made-up-cluster.ts';

describe('commands', () => {
  goldenTranscripts(
    'test/cli/golden/commands.txt',
    () => '{none}',
    () => {
      const admin = madeUpCluster();
      return { openAdmin: async () => admin, asked: admin.asked };
    },
    ['--bootstrap-server', 'c:9090'],
  );
});

/** Command lines, and the usage errors that they cause. */
const MISTAKES = `
partitions elect --type preferred => give --topic, with or without --partition
partitions elect --all => give --type preferred or --type unclean
partitions elect --type dirty --all => Allowed choices are preferred, unclean
partitions elect --type unclean --topic a => an unclean election may lose data
partitions elect --type preferred --partition 1 => --partition needs --topic
partitions elect --type preferred --all --topic a --partition 1 => give --topic, with or without --partition
partitions elect --type preferred --path-to-json-file /nowhere.json => cannot read /nowhere.json
topics create --topic t --partitions 0 => allowed: a whole number from 1 to 2147483647
topics create --topic t --partitions six => allowed: a whole number from 1 to 2147483647
topics create --topic t --replica-assignment 1:1 => may not contain duplicate entries
topics create --topic t --replica-assignment 1:2,3 => give each the same number
topics create --topic t --replica-assignment x => 'x' is not a replica assignment
topics create --topic t --replica-assignment 1:2 --partitions 1 => cannot be used with --partitions
topics describe t => Use --topic t
topics list --consistency strong => 'strong' is invalid. Allowed choices are linearizable, local
brokers list --timeout 0 => allowed: seconds from 0.001 to 86400
brokers list --timeout 0.0001 => allowed: seconds from 0.001 to 86400
brokers list --timeout 86401 => allowed: seconds from 0.001 to 86400
brokers list --timeout soon => allowed: seconds from 0.001 to 86400
quorum describe --status --replication => give --status or --replication, not both
quorum add-controller => required option '--controller-id <id>' not specified
quorum add-controller --controller-id x => allowed: a whole number from 0 to 2147483647
quorum remove-controller --controller-id 1 --controller-directory-id short => 'short' is not a directory id
quorum transfer-leader --to -1 => allowed: a whole number from 0 to 2147483647
tokens renew => give the id of the token
acls add --topic t => give --allow-principal
acls add --allow-principal User:a => name a resource
acls add --allow-principal User:a --topic t --operation fly => no operation 'fly
acls add --allow-principal User:a --group g --operation write => WRITE is not an operation on a GROUP
acls add --allow-principal User:a --topic t --resource-pattern-type match => literal or prefixed
acls add --allow-host h --topic t => needs --allow-principal
acls add --allow-principal User:a --producer => needs --topic
acls add --allow-principal User:a --consumer --topic t => needs --topic and --group
acls add --allow-principal User:a --idempotent --topic t => needs --producer
acls add --allow-principal User:a --broker --topic t => give only principals and hosts
acls remove --broker => needs the broker's principal
acls remove => name a resource
configs alter --topic t => give --add-config
configs alter --add-config a=1 => give one of --topic
configs alter --topic t --broker 1 --add-config a=1 => give one of --topic
configs alter --entity-name t --add-config a=1 => give --entity-type
configs alter --entity-type topics --add-config a=1 => --entity-name is missing
configs alter --entity-type topics --entity-default --add-config a=1 => only works with --entity-type brokers
configs alter --topic t --add-config cleanup.policy=compact,delete => in brackets
configs alter --topic t --add-config-file /nowhere/x => cannot be read
configs describe --entity-type users => topics
quotas alter --user a => give --add-config
quotas alter --add-config a=1 => give --user
quotas alter --user a --add-config producer_byte_rate=fast => must be a number
quotas alter --user a --user-defaults --add-config a=1 => not both
features upgrade => give --feature name=level
features upgrade --feature group.version=1 --min-insync-replicas 2 => only works together with turning on eligible
features upgrade --feature group.version=1 --release-version 4.0 => not both
features upgrade --feature group.version => write name=level
features upgrade --release-version 9.9 => Unknown metadata.version 9.9
`;

test.each(
  MISTAKES.trim()
    .split('\n')
    .map((line) => line.split(' => ')),
)('rejects %s with the usage error "%s"', async (typed = '', problem = '') => {
  const admin = madeUpCluster();
  expect(await runOn(admin, typed)).toEqual({ exitCode: 2, out: '', err: expect.stringContaining(problem) });
  expect(admin.asked).toEqual([]);
});
