import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { referenceToStore, referenceToText } from '../../../src/base/file-reference.ts';
import type { Environment } from '../../../src/config/environment/placeholders.ts';
import { reloadingKafkaProgram } from '../../../src/node/broker/reload-plugin.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { writeFakeRelease } from './fake-release.ts';

const READS_CLASSPATH = 'echo $CLASSPATH $BROKER_TLS_FILES "$@"';
const dir = scratchForEachTest();

/** Returns the warnings and the output of the start script. */
async function start(script: string, env: Environment): Promise<readonly string[]> {
  writeFakeRelease(dir, script);
  const stores = Object.entries({
    CLIENTS: referenceToStore('/node.p12', 'secret'),
    INLINE: referenceToText('key'),
  }).map(([listener, file]) => ({
    listener,
    files: { certificateFile: file, keyFile: file, keyPassword: null, caFile: null },
  }));
  const warnings: string[] = [];
  const io = { err: (text: string): void => void warnings.push(text) };
  const [program = '', ...args] = (await reloadingKafkaProgram(io, { KAFKA_HOME: dir, ...env }, null, stores))('file');
  return [...warnings, execFileSync(program, args, { encoding: 'utf8', env: { PATH: process.env.PATH } }).trim()];
}

test('gives the plug-in to listeners with files, and puts no secret on the command line', async () => {
  const factory = 'listener.name.clients.ssl.engine.factory.class=quorate.ReloadingSslEngineFactory';
  expect(await start(READS_CLASSPATH, { CLASSPATH: '/own.jar' })).toEqual([
    `/own.jar:${resolve('bin/tls-reload.jar')} /node.p12 file --override ${factory}`,
  ]);
});

test('starts without the plug-in if it is turned off, or if the script would not find it', async () => {
  expect(await start(READS_CLASSPATH, { BROKER_TLS_RELOAD: 'false' })).toEqual(['file']);
  expect(await start('echo "$@"', {})).toEqual([expect.stringContaining('does not read CLASSPATH'), 'file']);
});
