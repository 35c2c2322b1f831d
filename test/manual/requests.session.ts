/**
 * The examples of requests that are refused or undone, on the cluster of docs/production.md. The tests share that
 * cluster, and run in this order.
 */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { until } from '../e2e/until.ts';
import { ProductionNodes } from '../kafka/real/production/production-nodes.ts';
import { runExample, type Shell } from './examples.ts';
import { shellOn } from './production-shell.ts';

const ACL_LINES = /^(?=authorizer\.class\.name|super\.users)/gm;
/** Longer than the session of a consumer that was killed, and than the node's interval for counting open files. */
const WAIT_MS = 120_000;
let nodes: ProductionNodes;
let shell: Shell;

beforeAll(async () => {
  nodes = await ProductionNodes.install();
  shell = shellOn(nodes, 1);
  nodes.edit('server.properties', (text) => text.replace(ACL_LINES, '#OFF '));
  await nodes.startAll();
});

afterAll(() => nodes?.destroy());

function untilPrints(command: string, expected: RegExp): Promise<unknown> {
  return until(async () => expected.test(await shell(command)), `${command} to print ${expected}`, WAIT_MS);
}

function untilAllKeep(): Promise<unknown> {
  return untilPrints('quorate topics kept -c server.properties', /^orders .* 1,2,3$/m);
}

/** Runs a command at a terminal, and types "n" at its question. */
async function declining(command: string): Promise<string> {
  const typing = "until grep -qs 'y/N' terminal.txt; do sleep 0.1; done; echo n";
  const output = await shell(`(${typing}) | NO_COLOR=1 script -qfc 'stty cols 116; ${command}' terminal.txt`);
  return output.replaceAll('\r', '').replace(/\p{Cc}\[\d*[GJK]/gu, '');
}

test('the page on security turns ACLs on while an application runs', async () => {
  const load = await nodes.startLoad();
  nodes.edit('server.properties', (text) => text.replaceAll('#OFF ', ''));
  await runExample('docs/security.md', 'turn on ACLs', shell);
  await nodes.untilHealthy();
  expect(await load.execute('audit')).toMatchObject({ lost: 0, failed: 0 });
  load.stop();
  await shell('quorate certs issue admin --name alice --dir certs -c server.properties');
  const login = '--tls-ca certs/ca.crt --tls-cert certs/alice.crt --tls-key certs/alice.key';
  const denied = await shell(`quorate topics delete --topic orders --bootstrap-server kafka-1:9093 ${login}`);
  expect(denied).toContain('AUTHORIZATION_FAILED');
});

test('the page on the console lets a person only look', async () => {
  const page = 'docs/console.md';
  const asBob = (path: string): Promise<string> =>
    shell(
      `curl -s --cacert certs/ca.crt --cert-type P12 --cert bob.p12:change-me -w ' %{http_code}' https://kafka-1:9190/api/${path}`,
    );
  await runExample(page, 'read-only', shell);
  expect(await asBob('topics')).toMatch(/"orders".* 200$/s);
  expect(await asBob('audit')).toMatch(/ 403$/);
  expect(await asBob('kafka/messages/orders/0')).toContain('not allowed');
  expect(await asBob('kafka/groups')).not.toContain('"app"');
  await runExample(page, 'messages', shell);
  expect(await asBob('kafka/messages/orders/0')).toMatch(/"offset".* 200$/s);
  expect(await asBob('kafka/groups')).toContain('"app"');
});

test('the pages on configs show a value that is rejected, and a question', async () => {
  expect(await runExample('docs/topic-settings.md', 'rejected', shell)).toContain('INVALID_CONFIG');
  expect(await runExample('docs/audit.md', 'question', declining)).toContain('43 minutes');
});

test('the page on deleted topics restores one, and purges it', async () => {
  const page = 'docs/deleted-topics.md';
  await runExample(page, 'delete', shell);
  await untilAllKeep();
  await runExample(page, 'kept', shell);
  await untilPrints('quorate topics restore --topic orders --dry-run -c server.properties', /will get its offsets/);
  expect(await runExample(page, 'restore', shell)).toContain('is restored as orders');
  await nodes.untilHealthy();

  await nodes.quorate('topics delete --topic orders');
  await untilAllKeep();
  await nodes.stop(3, 'SIGTERM');
  expect(await runExample(page, 'node down', shell)).toContain('broker 3 is down');
  expect(await runExample(page, 'purge', shell)).toContain('Removed the kept files');
});

test('the page on plug-ins compiles a policy, and starts the nodes with it', async () => {
  const page = 'docs/plugins.md';
  const text = readFileSync(page, 'utf8');
  writeFileSync(nodes.path(1, '/root/TeamPolicy.java'), must(/```java\n(.*?)```/s.exec(text)?.[1], 'it has Java'));
  const lines = `\n${must(/^ {4}create\.topic\.policy.*\n.*\n/m.exec(text)?.[0], 'it names the policy')}`;
  appendFileSync(nodes.path(1, '/root/server.properties'), lines);
  expect(await runExample(page, 'doctor', shell)).toMatch(/ClassNotFoundException.*TeamPolicy starts/s);

  await Promise.all([1, 2].map((id) => nodes.stop(id, 'SIGKILL')));
  nodes.edit('server.properties', (file) => file + lines);
  nodes.edit('environment', (file) => `${file}\nCLASSPATH=${nodes.path(1, '/root/policy')}\n`, [2, 3]);
  // The next test needs this limit. Setting it here saves a restart.
  nodes.openFiles = 1024;
  for (const id of nodes.ids) nodes.startByQuorate(id);
  await nodes.untilHealthy();
  expect(await runExample(page, 'policy', shell)).toMatch(/POLICY_VIOLATION.*Created topic/s);
});

test('the page on refusals asks for more partitions than the brokers have open files', async () => {
  await untilPrints(
    'quorate topics create --topic shop-events --partitions 1200 --dry-run -c server.properties',
    /open files/,
  );
  expect(await runExample('docs/refusals.md', 'open files', shell)).toContain('has open files for only');
});

test('the page on plug-ins shows a frozen JVM in the health', async () => {
  const started = [...nodes.log(1).matchAll(/"plugin-jvm-started".*?"jvmPid":(\d+)/g)].at(-1);
  const pid = Number(must(started, 'the JVM has started')[1]);
  process.kill(pid, 'SIGSTOP');
  await untilPrints('quorate cluster health -c server.properties', /TeamPolicy/);
  expect(await runExample('docs/plugins.md', 'frozen', shell)).toContain('TeamPolicy is unavailable');
});
