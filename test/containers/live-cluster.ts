/** What an operator and an application do with the cluster of docs/production.md. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { shellWord } from '../../src/base/text/shell-word.ts';
import type { Finding } from '../../src/node/checks/doctor-finding.ts';
import { GOOD_OPEN_FILES_OF_BROKER } from '../../src/schema/machine-limits.ts';
import { until } from '../e2e/until.ts';
import type { NodeId } from '../machines/addresses.ts';
import { type ManualCluster, stepsOf } from './manual-cluster.ts';

export const FILE = '/etc/quorate/server.properties';
/** Every password of the tests begins like this. */
export const SECRET = 'xyzzy';

export const quorate = (args: string): string => `KAFKA_HOME=/opt/kafka quorate ${args} -c ${FILE}`;

/** One of Kafka's tools, as the application that {@link addFirstClient} has set up. */
export const application = (tool: string): string => kafkaTool(tool, 'app');

/** One of Kafka's tools, with the settings in `USER.properties`. */
export function kafkaTool(tool: string, user: string): string {
  const java = 'java -Xmx128m -XX:TieredStopAtLevel=1 -cp "/opt/kafka/libs/*"';
  return `${java} org.apache.kafka.tools.${tool} --command-config ${user}.properties`;
}

/** The application gets the settings that the page prints. */
export async function addFirstClient(cluster: ManualCluster): Promise<void> {
  await cluster.shell(1, `echo ${SECRET}-app >app.txt`);
  await cluster.follow(stepsOf('The first client'), []);
  const [, settings] = /^```properties\n(.*?)^```/ms.exec(readFileSync('docs/production.md', 'utf8')) ?? [];
  const file = must(settings, 'the page has settings for clients').replace('…', `${SECRET}-app`);
  await cluster.shell('clients', `printf %s ${shellWord(file)} >app.properties`);
}

export async function findings(cluster: ManualCluster): Promise<readonly string[]> {
  const { stdout } = await cluster.tryShell(1, quorate('doctor --cluster --json'));
  const report: { readonly findings: readonly Finding[] } = JSON.parse(stdout);
  return report.findings.map(({ check, message }) => `${check} ${message}`);
}

/** No container gets more open files than its host allows. If those are too few for the brokers, doctor must say so. */
export async function expectSound(cluster: ManualCluster, brokers: readonly NodeId[]): Promise<void> {
  const limits = await cluster.shell(1, 'cat /proc/$(systemctl show --value --property=MainPID quorate)/limits');
  const files = Number(/open files +(\d+)/.exec(limits)?.[1]);
  const ofHost = expect.stringContaining(`open-files nodes ${brokers.join(', ')}: ${files} open files`);
  expect.soft(await findings(cluster)).toEqual(files < GOOD_OPEN_FILES_OF_BROKER ? [ofHost] : []);
}

export function untilScraped(cluster: ManualCluster): Promise<void> {
  const areUp = async (): Promise<boolean> => (await cluster.queryPrometheus('sum(up)')).includes('=> 3 ');
  return until(areUp, 'Prometheus to scrape the three controllers');
}
