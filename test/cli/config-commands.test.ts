import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { freePorts } from '../e2e/cluster.ts';
import { scratchForAllTests } from '../fixtures/scratch.ts';
import { type Outcome, run } from './run-in-process.ts';

const dir = scratchForAllTests();

const [PORT] = await freePorts(1);
const CONTROLLER = `  - id: 1\n    dir: c1\n    listeners: { QUORATE: 127.0.0.1:${PORT} }\n`;

function file(name: string, text: string): string {
  const path = join(dir, name);
  writeFileSync(path, text);
  return path;
}

function validate(...args: readonly string[]): Promise<Outcome> {
  return run(['config', 'validate', ...args]);
}

describe('config validate', () => {
  const good = file('good.yaml', `controllers:\n${CONTROLLER}timers:\n  fetchTimeoutMs: 2000\n`);
  const bad = file('bad.yaml', `controllers:\n${CONTROLLER}timers:\n  fetchTimeoutMs: soon\n  flushBondMs: 3\n`);

  test('accepts a valid file, given as an argument or with -c', async () => {
    const expected = { exitCode: 0, out: `${good} is valid: controllers 1\n`, err: '' };
    expect([await validate(good), await validate('-c', good)]).toEqual([expected, expected]);
  });

  test('lists every problem of an invalid file with its position, and exits with 2', async () => {
    const { exitCode, out, err } = await validate(bad);
    expect([exitCode, err]).toEqual([2, '']);
    const lines = out.trimEnd().split('\n');
    expect(lines).toHaveLength(2);
    expect(lines[0]).toBe(
      `${bad}:6:19 timers.fetchTimeoutMs: is the text 'soon'; allowed: a whole number from 20 to 3600000 (milliseconds)`,
    );
    expect(lines[1]).toContain(`${bad}:7:3 timers.flushBondMs: unknown key (did you mean flushBoundMs?); allowed: `);
    const json = await validate(bad, '-o', 'json');
    expect([json.exitCode, json.err]).toEqual([2, '']);
    expect(JSON.parse(json.out)).toEqual({ file: bad, valid: false, problems: lines, warnings: [] });
  });

  test('refuses a number without a value, but not an empty section', async () => {
    const empty = file('empty.yaml', `controllers:\n${CONTROLLER}timers:\ndefaults:\n  minInsyncReplicas:\n`);
    const { exitCode, out } = await validate(empty);
    expect([exitCode, out]).toEqual([
      2,
      expect.stringMatching(/^\S+:7:\d+ defaults.minInsyncReplicas: is empty; .*\n$/),
    ]);
  });

  test("with --node-id, prints that controller's configuration including defaults", async () => {
    const { node, valid } = JSON.parse((await validate(good, '--node-id', '1', '-o', 'json')).out);
    expect(valid).toBe(true);
    expect(node).toMatchObject({
      nodeId: 1,
      dir: join(dir, 'c1'),
      timers: { fetchTimeoutMs: 2000, flushBoundMs: 2000 },
    });
    expect(parse((await validate(good, '--node-id', '1', '-o', 'yaml')).out)).toMatchObject({ node });
    expect((await validate(good, '--node-id', '1')).out).toContain('  fetchTimeoutMs: 2000\n');
    const unknown = await validate(good, '--node-id', '7');
    expect([unknown.exitCode, unknown.err]).toEqual([2, `error: ${good} has no controller with id 7; it has 1\n`]);
  });

  test('takes the node id from a Kafka .properties file, and accepts the file despite warnings', async () => {
    const lines = [
      'process.roles=controller',
      'node.id=5',
      `listeners=QUORATE://127.0.0.1:${PORT}`,
      `log.dirs=${dir}/q`,
    ];
    const kafka = file('server.properties', [...lines, 'num.network.threads=3', ''].join('\n'));
    const outcome = await validate(kafka, '-o', 'json');
    expect(outcome.exitCode).toBe(0);
    const { node, warnings } = JSON.parse(outcome.out);
    expect(node.nodeId).toBe(5);
    expect(warnings).toEqual([expect.stringContaining('server.properties:5:1 num.network.threads')]);
  });

  test('exits with 2 if the file does not exist', async () => {
    const { exitCode, out } = await validate(join(dir, 'nowhere.yaml'));
    expect(exitCode).toBe(2);
    expect(out).toContain('there is no such file');
  });
});

describe('config show', () => {
  const shown = file('shown.yaml', `controllers:\n${CONTROLLER}timers:\n  fetchTimeoutMs: 2000\n`);

  test('prints each setting with its value and source, and marks the defaults', async () => {
    const { exitCode, out, err } = await run(['config', 'show', shown, '--node-id', '1']);
    expect([exitCode, err]).toEqual([0, '']);
    expect(out).toMatch(/^Setting +Value +From\n/);
    expect(out.replace(/ +/g, ' ')).toContain(`timers.fetchTimeoutMs 2000 ${shown}:6\n`);
    expect(out.replace(/ +/g, ' ')).toContain('timers.fetchMaxWaitMs 100 default\n');
  });

  test('includes the environment variable of each setting in JSON', async () => {
    const { out } = await run(['config', 'show', '-c', shown, '--json']);
    expect(JSON.parse(out)).toMatchObject({ file: shown, nodeId: null });
    expect(JSON.parse(out).settings).toContainEqual({
      name: 'controllers.1.dir',
      value: 'c1',
      from: `${shown}:3`,
      variable: 'QUORATE_CONTROLLERS_1_DIR',
    });
  });

  test('rejects a node id that is not in the file', async () => {
    const { exitCode, err } = await run(['config', 'show', shown, '--node-id', '7']);
    expect([exitCode, err]).toEqual([2, `error: ${shown} has no controller with id 7; it has 1\n`]);
  });
});

test('config show lists the limits for connections of a Kafka file', async () => {
  const lines = [
    'max.connections.per.ip=1000',
    'process.roles=controller',
    'node.id=1',
    `controller.quorum.voters=1@127.0.0.1:${PORT}`,
    'controller.listener.names=CONTROLLER',
    `listeners=CONTROLLER://127.0.0.1:${PORT}`,
    'log.dirs=data',
  ];
  const path = file('limits.properties', lines.join('\n'));
  expect(JSON.parse((await run(['config', 'show', path, '--json'])).out).settings).toContainEqual({
    name: 'max.connections.per.ip',
    value: '1000',
    from: `${path}:1`,
    variable: 'KAFKA_MAX_CONNECTIONS_PER_IP',
  });
});
