/** The examples of the simulator and of `check-broker`. Both start their own clusters. */
import { cpSync, symlinkSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { PYTHON } from '../faults/brokers.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';
import { runExample, type Shell } from './examples.ts';
import { openTab, savePicture } from './pictures.ts';
import { shellIn } from './shell.ts';

const cwd = scratchForEachTest();

test('the page on the simulator runs seeds, and finds a planted bug', async () => {
  const page = 'docs/simulator.md';
  // The bug is planted in a copy.
  cpSync('.', cwd, { recursive: true, filter: (path) => !/^(node_modules|dist|data)/.test(path) });
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'));
  const shell = shellIn(cwd, { ...process.env, npm_config_loglevel: 'silent' });
  expect(await runExample(page, 'some seeds', shell)).toContain(' 0 failed');
  expect(await runExample(page, 'one run', shell)).toContain('no invariant broken');
  expect(await runExample(page, 'planted bug', shell)).toContain('this step at controller 3 breaks');
  const tab = await openTab({});
  await tab.goto(pathToFileURL(join(cwd, 'run.html')).href);
  await savePicture(tab, 'simulator.png', 'controller 3', 480);
});

test('the page on checking a broker checks the store', async () => {
  const PATH = [resolve('bin'), dirname(PYTHON), process.env.PATH].join(delimiter);
  const shell = shellIn(join('examples', 'python-store'), { ...process.env, PATH });
  // Which errors the clients meet differs from run to run.
  const shortened: Shell = async (command) => (await shell(command)).replace(/^(errors of|longest time).*\n/gm, '');
  expect(await runExample('docs/check-a-broker.md', 'good store', shortened)).toContain('verdict: good');
});
