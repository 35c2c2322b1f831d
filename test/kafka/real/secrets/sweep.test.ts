/**
 * Every kind of user calls every command, route and request, on a cluster that is full of marked secrets. No mark may
 * reach a user who could not get it from Kafka. The lists of commands, routes and requests come from the code.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { SeededRandom } from '../../../../src/base/random.ts';
import { ZERO_UUID } from '../../../../src/base/uuid.ts';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { MetadataState } from '../../../../src/metadata/metadata-state.ts';
import { COMMANDS, type Command } from '../../../../src/schema/commands/commands.ts';
import { allow } from '../../../controller/access/clients.ts';
import { Program } from '../../../e2e/program.ts';
import { routes } from '../../../golden-data/surface.ts';
import { drawRequest } from '../../../sim/access/requests.ts';
import { CLUSTER_ID, STEP_MS } from '../migrating-cluster.ts';
import { commandLines } from './command-lines.ts';
import {
  IN_FILES,
  IN_METADATA,
  MarkedCluster,
  passwordOf,
  SUPER_USER,
  TOPIC,
  USERS,
  type User,
} from './marked-cluster.ts';

const TIMEOUT = { timeout: 1_200_000 };
/** `watch` goes on until it is stopped. Any other command must end by itself, or it would not be swept. */
const WATCH_MS = 15_000;
const USAGE_ERROR = 2;
const MARK = /.{0,80}MARKin(File|Metadata).{0,40}/g;

/** The super user may fetch the metadata log from Kafka. */
function leaks(user: User, what: string, text: string): readonly string[] {
  const found = (text.match(MARK) ?? []).filter((mark) => user !== SUPER_USER || mark.includes(IN_FILES));
  return found.slice(0, 1).map((mark) => `${user ?? 'no login'}, ${what}: ${mark}`);
}

describe.skipIf(kafkaProblem() !== null)('no secret reaches a user who could not get it from Kafka', () => {
  let cluster: MarkedCluster;
  let restart: Program | undefined;
  const plan = (): string => join(cluster.nodes.dir, 'plan.json');
  const outFile = (user: User): string => join(cluster.nodes.dir, `out-of-${user}.tar.gz`);

  beforeAll(async () => {
    cluster = await MarkedCluster.format();
    await cluster.startAndPlant();
    writeFileSync(plan(), JSON.stringify({ partitions: [{ topic: TOPIC, partition: 0, replicas: [1, 2, 3] }] }));
    await cluster.beginIncident();
    await cluster.run(`partitions reassign execute --reassignment-json-file ${plan()} --yes`);
    restart = Program.quorate(['cluster', 'restart', '--id', '1', '--yes', ...cluster.as(SUPER_USER)]);
    await restart.prints(/wait/i, STEP_MS);
  }, TIMEOUT.timeout);
  afterAll(async () => {
    restart?.signal('SIGKILL');
    await cluster?.nodes.destroy();
  });

  /** Returns the exit code, and all that the command has printed or written. */
  async function outputOf(words: readonly string[], user: User): Promise<readonly [number | null, string]> {
    const out = outFile(user);
    const args = words.map((word) => ({ OUT: out, PLAN: plan() })[word] ?? word);
    const program = Program.quorate(args, { wrapper: ['env', `KAFKA_HOME=${cluster.nodes.environment.KAFKA_HOME}`] });
    const timer = words[0] === 'watch' ? setTimeout(() => program.signal('SIGINT'), WATCH_MS) : undefined;
    const { code } = await program.ended;
    clearTimeout(timer);
    const isArchive = words.includes('--archive');
    // The backup stays for `snapshot status`, and is no output of the later commands.
    const file =
      words.includes('OUT') && existsSync(out)
        ? isArchive
          ? execFileSync('tar', ['-xzOf', out], { maxBuffer: 2 ** 30 })
          : readFileSync(out)
        : '';
    if (isArchive) rmSync(out, { force: true });
    return [code, `${program.stdout}${program.stderr}${file}`];
  }

  async function routeLeaks(nodeIds: readonly number[]): Promise<readonly string[]> {
    const filled = (path: string): string[] =>
      [TOPIC, '1', '3'].map((first) => path.replace(':', first).replace(':', '0'));
    const paths = new Set([...routes().flatMap(filled), '/readyz?verbose', '/api/log?limit=500']);
    const found: string[] = [];
    for (const id of nodeIds)
      await Promise.all(
        USERS.map(async (user) => {
          for (const path of paths) found.push(...leaks(user, `node ${id} ${path}`, await ask(id, user, path)));
        }),
      );
    return found;
  }

  async function ask(id: number, user: User, path: string, change?: object): Promise<string> {
    const login = user === null ? {} : { Authorization: `Basic ${btoa(`${user}:${passwordOf(user)}`)}` };
    const headers = { ...login, 'Content-Type': 'application/json' };
    const sent = change === undefined ? {} : { method: 'POST', body: JSON.stringify(change) };
    const response = await fetch(`http://${cluster.nodes.address(id, 'http')}${path}`, { headers, ...sent });
    if (!response.headers.get('Content-Type')?.includes('event-stream')) return response.text();
    const reader = response.body?.getReader();
    return Buffer.from((await reader?.read().finally(() => reader.cancel()))?.value ?? []).toString();
  }

  test("and the search finds the marks in a node's file and in a backup", TIMEOUT, async () => {
    expect(leaks(SUPER_USER, 'the file', readFileSync(cluster.nodes.file(1), 'utf8'))).toHaveLength(1);
    const [, backup] = await outputOf(['snapshot', 'save', 'OUT', ...cluster.as(SUPER_USER)], SUPER_USER);
    rmSync(outFile(SUPER_USER));
    expect(leaks('viewer', 'the backup', backup)).toHaveLength(1);
    for (const place of ['topic-password', 'topic-url', 'plug-in', 'url', 'key'])
      expect(backup).toContain(`${IN_METADATA}-${place}`);
  });

  test('by a route or a page of the console', TIMEOUT, async () => {
    expect(await ask(1, 'viewer', '/api/settings/brokers/1')).toContain('com.example.sink');
    expect(await ask(1, 'viewer', `/api/settings/topics/${TOPIC}`)).toContain('app.db.password');
    expect(await routeLeaks([1, 2, 3])).toEqual([]);
    for (const user of USERS)
      for (const [resourceType, resourceName, name] of [
        ['BROKER', '1', 'listener.name.other.ssl.key.password'],
        ['BROKER', '1', 'com.example.sink'],
        ['TOPIC', TOPIC, 'app.db.password'],
      ]) {
        const change = { kind: 'set-setting', resourceType, resourceName, name, value: 'other', dryRun: true };
        expect(leaks(user, `a change of ${name}`, await ask(1, user, '/api/changes', change))).toEqual([]);
      }
  });

  test('by a command', TIMEOUT, async () => {
    const [found, misused, withStoredMarks]: [string[], string[], string[]] = [[], [], []];
    for (const { words, reads } of await commandLines())
      await Promise.all(
        (reads === 'cluster' ? USERS : ([SUPER_USER] as const)).map(async (user) => {
          const isLocal = reads === 'files' || (user === SUPER_USER && words[0] === 'doctor');
          const where = isLocal ? ['-c', cluster.nodes.file(1)] : cluster.as(user);
          const [code, text] = await outputOf(reads === 'nothing' ? words : [...words, ...where], user);
          found.push(...leaks(user, words.join(' '), text));
          if (user === SUPER_USER && code === USAGE_ERROR) misused.push(`${words.join(' ')}: ${text}`);
          if (text.includes(IN_METADATA)) withStoredMarks.push(words.slice(0, 2).join(' '));
        }),
      );
    expect({ found, misused }, 'command-lines.ts has the arguments of the commands').toEqual({
      found: [],
      misused: [],
    });
    // A backup needs the secrets.
    expect([...new Set(withStoredMarks)]).toEqual(['snapshot save', 'snapshot status']);
    expect(JSON.parse(await cluster.run('brokers describe 3 --json')), 'it is still sick').toHaveProperty('sickness');
  });

  test('by the exception of a broker that cannot start', TIMEOUT, async () => {
    await cluster.breakBroker();
    expect(cluster.nodes.log(3)).toContain(`${IN_FILES}-exception`);
    // The node ends after three failed starts, so it is only asked for the routes that say why it is not ready.
    const asked = USERS.flatMap((user) =>
      ['/readyz?verbose', '/health', '/api/overview'].map(async (path) => leaks(user, path, await ask(3, user, path))),
    );
    expect((await Promise.all(asked)).flat()).toEqual([]);
    expect(await routeLeaks([1])).toEqual([]);
    const [, health] = await outputOf(['cluster', 'health', ...cluster.as('viewer')], 'viewer');
    expect(leaks('viewer', 'cluster health', health)).toEqual([]);
  });

  test('by a request of the library', TIMEOUT, async () => {
    const source = {
      ...{ random: new SeededRandom(1), clusterId: CLUSTER_ID, acls: [allow('READ', TOPIC)] },
      ...{ state: new MetadataState({}), voterChange: { kind: 'remove', id: 3, directoryId: ZERO_UUID } as const },
    };
    const found: string[] = [];
    for (const user of USERS) {
      const admin = cluster.connect(user, 3_000);
      // The topics must stay for the next users.
      const kinds = (Object.keys(COMMANDS) as Command['kind'][]).filter((kind) => kind !== 'DeleteTopics');
      for (const kind of kinds.flatMap((each) => (COMMANDS[each].isQuery ? [each, each, each, each] : [each]))) {
        const reply = await admin.execute(drawRequest(kind, source) as Command).catch((thrown: unknown) => thrown);
        found.push(...leaks(user, kind, inspect(reply, { depth: null, maxArrayLength: null, maxStringLength: null })));
      }
      await admin.close();
    }
    expect(found).toEqual([]);
  });

  test("by a line that Quorate writes to a node's log", () => {
    const lines = cluster.nodes.ids.flatMap((id) => cluster.nodes.log(id).split('\n'));
    const own = lines.filter((line) => !line.includes('"kafka-log"'));
    expect(own.length).toBeGreaterThan(100);
    expect(own.flatMap((line) => leaks(null, 'the log', line))).toEqual([]);
  });
});
