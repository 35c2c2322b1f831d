/** Shows on the cluster of docs/production.md that the ACLs of a broker are enough, and what they do not allow. */
import { expect } from 'vitest';
import { until } from '../e2e/until.ts';
import { FILE, kafkaTool, quorate } from './live-cluster.ts';
import { type ManualCluster, type Node, OWN_MACHINE } from './manual-cluster.ts';

const BROKER = 'kafka-4:9094';

/** Makes brokers forward requests, end a transaction, copy a trimmed log and restore a topic. */
export async function useEveryPermission(cluster: ManualCluster): Promise<void> {
  const login = ['security.protocol=SSL', 'ssl.keystore.type=PEM', 'ssl.keystore.location=admin.pem'];
  const settings = [...login, 'ssl.truststore.type=PEM', 'ssl.truststore.location=ca.crt'];
  await cluster.shell(OWN_MACHINE, `cat certs/admin.{key,crt} | ssh root@prometheus 'cat >admin.pem'`);
  await cluster.shell('clients', `printf '%s\\n' ${settings.join(' ')} >admin.properties`);
  const asAdmin = (tool: string, args: string): Promise<string> =>
    cluster.shell('clients', `${kafkaTool(tool, 'admin')} --bootstrap-server ${BROKER} ${args}`);

  await asAdmin('TopicCommand', '--create --topic refunds --replica-assignment 4:5:6');
  const load = '--num-records 10 --record-size 10 --throughput -1 --transaction-duration-ms 60000';
  expect(await asAdmin('ProducerPerformance', `--topic refunds ${load}`)).toContain('10 records sent');

  await cluster.shell(1, quorate('topics delete --topic refunds --yes'));
  const isKept = async (): Promise<boolean> => (await cluster.shell(1, quorate('topics kept'))).includes('1 of 1');
  await until(isKept, 'the nodes to keep the topic');
  expect(await cluster.shell(1, quorate('topics restore --topic refunds'))).toContain('is restored as refunds');
  const read = '--topic refunds --from-beginning --max-messages 10 --isolation-level read_committed --timeout-ms 60000';
  expect((await asAdmin('consumer.ConsoleConsumer', read)).match(/^[A-Z]{10}$/gm)).toHaveLength(10);

  const trim = JSON.stringify({ version: 1, partitions: [{ topic: 'refunds', partition: 0, offset: 4 }] });
  await cluster.shell('clients', `echo '${trim}' >trim.json`);
  expect(await asAdmin('DeleteRecordsCommand', '--offset-json-file trim.json')).toContain('low_watermark: 4');
  const move = JSON.stringify({ version: 1, partitions: [{ topic: 'refunds', partition: 0, replicas: [7, 5, 6] }] });
  await cluster.shell('clients', `echo '${move}' >move.json`);
  await asAdmin('reassign.ReassignPartitionsCommand', '--execute --reassignment-json-file move.json');
  const isMoved = async (): Promise<boolean> =>
    /Replicas: 7,5,6\s/.test(await cluster.shell(1, quorate('topics describe --topic refunds')));
  await until(isMoved, 'the new replica to catch up');
}

/** Nothing was denied to a broker, nor to the commands with which an operator checks one on its machine. */
export async function expectNoRefusals(cluster: ManualCluster, nodes: readonly Node[]): Promise<void> {
  await cluster.shell(4, quorate('cluster ok-to-stop --id 4 --wait 120'));
  expect((await cluster.tryShell(4, quorate('doctor'))).stdout).toContain('the broker is ready');
  const logs = 'journalctl -u quorate -o cat; find /var/log/quorate -type f -exec cat {} +';
  for (const { id } of nodes) {
    const lines = (await cluster.shell(id, logs)).split('\n');
    expect
      .soft(lines.filter((line) => /CN=broker.*(is Denied|not allowed)|AUTHORIZATION_FAILED/.test(line)))
      .toEqual([]);
  }
}

/** With its own certificate, broker 4 can neither add an ACL, nor run a controller that asks for votes. */
export async function expectNoSuperUser(cluster: ManualCluster): Promise<void> {
  const acl = '--allow-principal User:CN=broker-4 --operation All --cluster';
  expect(await cluster.tryShell(4, quorate(`acls add ${acl}`))).toMatchObject({
    stderr: expect.stringMatching(/User:CN=broker-4 at \S+ is not allowed the operation ALTER/),
  });
  await cluster.shell(4, `{ echo security.protocol=SSL; grep '^ssl.*store' ${FILE}; } >broker.properties`);
  const atBroker = await cluster.tryShell(
    4,
    `${kafkaTool('AclCommand', 'broker')} --bootstrap-server kafka-5:9094 --add ${acl}`,
  );
  expect(atBroker.stdout + atBroker.stderr).toContain('ClusterAuthorizationException');

  const edits = 's/^controller.quorum.voters=.*/&,4@kafka-4:9093/; s|^log.dirs=.*|log.dirs=/root/voter|; /^quorate/d';
  const asVoter = `${edits}; s/^process.roles=.*/process.roles=controller/; s|^listeners=.*|listeners=CONTROLLER://:9093|; /^advertised/d`;
  const clusterId = `$(sed -n s/^cluster.id=//p /var/lib/quorate/data/meta.properties)`;
  await cluster.shell(
    4,
    `sed '${asVoter}' ${FILE} >voter.properties; quorate storage format -t ${clusterId} -c voter.properties`,
  );
  await cluster.shell(4, 'systemd-run --unit=voter quorate controller -c /root/voter.properties');
  const isRefusedByAll = async (): Promise<boolean> => {
    const log = await cluster.shell(4, 'journalctl -u voter -o cat');
    const refusals = log.matchAll(/"to":(\d).*User:CN=broker-4 has no role, but \w+ needs controller/g);
    return new Set(Array.from(refusals, ([, id]) => id)).size === 3 && log.includes('pre-vote-lost');
  };
  await until(isRefusedByAll, 'all voters to refuse the candidate');
  await cluster.shell(4, 'systemctl stop voter');
}
