// Runs the bundled program, so that it writes V8's code cache beside its files (src/cli/program-loader.ts). The cache
// has only the functions that have run. So a small cluster does what has to be fast the first time: it starts, serves a
// broker, and changes its leader.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { AdminClient, BrokerClient, QuorateError } from '../dist/index.js';
import { tryPort } from '../dist/node/bind-error.js';

const PROGRAM = fileURLToPath(new URL('../dist/program/main.js', import.meta.url));
const TIMEOUT_MS = 120_000;
const folder = mkdtempSync(join(tmpdir(), 'quorate-build-'));
const options = { cwd: folder, env: { ...process.env, CACHE_CODE: 'true' } };

/** @param {readonly string[]} args */
function run(...args) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [PROGRAM, ...args], { ...options, encoding: 'utf8' });
  if (status !== 0) throw new Error(`quorate ${args.join(' ')} ended with ${status}: ${stderr}`);
  return stdout.trim();
}

/**
 * Starts a controller, and returns the function that stops it. A controller writes the cache when it ends. @param
 * {number} id
 */
function start(id) {
  const args = [PROGRAM, 'controller', '--node-id', `${id}`];
  const child = spawn(process.execPath, args, { ...options, stdio: ['ignore', 'ignore', 'inherit'] });
  process.once('exit', () => child.kill('SIGKILL'));
  const ended = once(child, 'exit').then(([code]) => {
    if (code !== 0) throw new Error(`controller ${id} ended with ${code}`);
  });
  return () => {
    child.kill('SIGTERM');
    return ended;
  };
}

process.once('exit', () => rmSync(folder, { recursive: true, maxRetries: 3 }));
const ports = await Promise.all([1, 2, 3].map(() => tryPort('127.0.0.1', 0)));
const bootstrap = ports.map((port) => `127.0.0.1:${port}`);
const controllers = bootstrap.map((QUORATE, at) => ({ id: at + 1, dir: `data-${at + 1}`, listeners: { QUORATE } }));
writeFileSync(join(folder, 'cluster.yaml'), JSON.stringify({ controllers }));
const clusterId = run('storage', 'random-uuid');
for (const { id } of controllers) run('storage', 'format', '-t', clusterId, '--node-id', `${id}`);
const stops = new Map(controllers.map(({ id }) => [id, start(id)]));

const admin = AdminClient.connect({ bootstrap, timeoutMs: TIMEOUT_MS, unreachableAfterMs: TIMEOUT_MS });
const { leaderId } = await admin.describeQuorum();
/** @type {import('../dist/index.js').BrokerClientOptions['listeners']} */
const listeners = [{ name: 'PLAINTEXT', host: 'localhost', port: 0, securityProtocol: 'PLAINTEXT' }];
const broker = new BrokerClient({ brokerId: 101, bootstrap, listeners });
await broker.start();
await broker.ready();
await createTopic('before');
const stopLeader = leaderId === null ? undefined : stops.get(leaderId);
if (stopLeader === undefined) throw new Error(`the leader ${leaderId} is not one of the controllers`);
await stopLeader();
await createTopic('after');
await broker.shutdown();
await admin.close();
run('topics', 'list');
run('quorum', 'describe');
for (const stop of stops.values()) await stop();

/** A busy machine may elect another leader at any time. The code has run all the same. @param {string} name */
async function createTopic(name) {
  try {
    await admin.createTopic({ name, partitions: 3, replicationFactor: 1 });
  } catch (error) {
    if (!(error instanceof QuorateError && error.code === 'OUTCOME_UNKNOWN')) throw error;
  }
}
