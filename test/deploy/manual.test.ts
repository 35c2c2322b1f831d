/** The commands and the example file in the manual work with this release. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseConfig } from '../../src/config/load-config.ts';
import { KAFKA_VERSION } from '../../src/jvm/kafka-release.ts';
import { CASES } from '../machines/twin-runs/cases.ts';
import { LARGE_CASES } from '../machines/twin-runs/large-cases.ts';
import { RESTART_CASES } from '../machines/twin-runs/restart-cases.ts';
import { wrongCommands } from './named-commands.ts';

/** The reference of commands is generated from their declarations. */
const WRITTEN = readdirSync('docs').filter((name) => name.endsWith('.md') && name !== 'commands.md');
const PAGES = ['README.md', ...WRITTEN.map((name) => `docs/${name}`)];

test.each(PAGES)('%s names only commands and options that exist', async (page) => {
  expect(await wrongCommands(readFileSync(page, 'utf8'))).toEqual([]);
});

test('notices an unknown command and an unknown option', async () => {
  expect(await wrongCommands('`quorate controller --wrong`, quorate nothing')).toHaveLength(2);
});

test('the server.properties for a new cluster is accepted without warnings', () => {
  const [, text = ''] = /```properties\n(.*?)```/s.exec(readFileSync('docs/operate.md', 'utf8')) ?? [];
  const { config, warnings } = parseConfig('server.properties', text, { environment: {}, hostname: 'kafka-1' });
  expect([config.controllers.map(({ id }) => id), warnings]).toEqual([[1, 2, 3], []]);
});

test.each(['README.md', 'docs/benchmarks.md'])('%s runs the tools of the release that dev fetches', (page) => {
  expect(readFileSync(page, 'utf8')).toContain(`/.cache/quorate/kafka/${KAFKA_VERSION}/*`);
});

test('each decision that differs from Kafka names twin cases and tests that exist', () => {
  const page = readFileSync('src/controller/KAFKA-BROKERS.md', 'utf8');
  const events = (text: string) => text.replaceAll('../../docs/', '').match(/^\| [^|]+/gm);
  const [aboutBrokers = ''] = readFileSync('docs/decisions.md', 'utf8').split('## The controllers themselves');
  expect(events(page)).toEqual(events(aboutBrokers));
  const cases = [...CASES, ...LARGE_CASES, ...RESTART_CASES].map(({ name }) => name);
  expect(page.match(/(?<=twin `)[^`]+/g)?.filter((name) => !cases.includes(name))).toEqual([]);
  expect(page.match(/[\w/.-]+\.(ts|txt)\b/g)?.filter((path) => !existsSync(`test/${path}`))).toEqual([]);
});

test('each guarantee names tests that exist', () => {
  const page = readFileSync('docs/guarantees.md', 'utf8');
  const promises = page.match(/^\| .*\..*/gm);
  expect(promises?.filter((row) => !row.includes('`test/'))).toEqual([]);
  expect(page.match(/(?<=`)test\/[^`]+/g)?.filter((path) => !existsSync(path))).toEqual([]);
});

test('the commands that install Quorate have the options that npm 12 and pnpm need', () => {
  const commands = PAGES.flatMap(
    (page) => readFileSync(page, 'utf8').match(/\bp?npm (install|add|pack)\b[^`\n]*/g) ?? [],
  );
  expect(commands.filter((each) => each.includes('git+'))).toEqual(['npm install --allow-git=root git+URL']);
  expect(commands.filter((each) => each.startsWith('pnpm'))).toEqual([expect.stringContaining('--ignore-scripts')]);
});
