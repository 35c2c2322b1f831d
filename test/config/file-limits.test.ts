import { execFile } from 'node:child_process';
import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { FILE_LIMITS, readUserFile } from '../../src/base/io/user-file.ts';
import { readConfigs } from '../../src/cli/topics/config-list.ts';
import { readReassignment } from '../../src/cli/topics/reassignment-file.ts';
import { readVariable } from '../../src/config/environment/environment-value.ts';
import { parseJson } from '../../src/config/json-source.ts';
import { securityProperties } from '../../src/config/kafka/jvm/security-properties.ts';
import { readKafkaClient } from '../../src/config/kafka/kafka-client.ts';
import { readProperties, trimLikeJava } from '../../src/config/kafka/properties-text.ts';
import { loadConfig, parseConfig } from '../../src/config/load-config.ts';
import { readYaml } from '../../src/config/yaml-source.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';

const dir = scratchForEachTest();

function lines(count: number, line: (index: number) => string): string {
  return Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('');
}

function fileOf(text: string, size: number = text.length): string {
  const file = join(dir, 'input');
  writeFileSync(file, text);
  truncateSync(file, size);
  return file;
}

describe('the size of a file', () => {
  const { maxBytes } = FILE_LIMITS.config;

  test('may reach the limit, but not exceed it', () => {
    expect(readUserFile(fileOf('', maxBytes), 'config').length).toBe(maxBytes);
    const file = fileOf('', maxBytes + 1);
    expect(() => readUserFile(file, 'config')).toThrow(`${file} is larger than 8 MiB`);
  });

  test('need not be known, as that of a pipe', async () => {
    const text = lines(50_000, String);
    const [file, pipe] = [fileOf(text), join(dir, 'pipe')];
    await promisify(execFile)('mkfifo', [pipe]);
    const written = promisify(execFile)('sh', ['-c', 'cat "$0" >"$1"', file, pipe]);
    expect(readUserFile(pipe, 'config').toString()).toBe(text);
    await written;
  });

  test.each<[string, (file: string) => unknown]>([
    ['a configuration', loadConfig],
    ["a client's properties", (file) => readKafkaClient(file, {})],
    ['the configs of a topic', (file) => readConfigs([], file)],
    ["Java's security properties", (file) => securityProperties(new Map([['java.security.properties', file]]), {})],
  ])('is limited for %s that never ends', (_, read) => {
    expect(() => read('/dev/zero')).toThrow('/dev/zero is larger than 8 MiB');
  });

  test('is limited for a reassignment', () => {
    const file = fileOf('', 2 ** 30);
    expect(() => readReassignment(file, {})).toThrow(`${file} is larger than 400 MiB`);
  });
});

describe('JSON', () => {
  const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth);

  test('may have 64 levels, and brackets in strings do not count', () => {
    expect(JSON.stringify(parseJson(nested(64)))).toBe(nested(64));
    expect(parseJson(`["\\\\", "\\"${nested(100)}"]`)).toHaveLength(2);
    expect(() => readReassignment(fileOf(nested(65)), {})).toThrow(/input: .* limit of 64 levels/);
  });

  test('has a limited number of values', () => {
    expect(parseJson('[1,2,[3]]', 4)).toEqual([1, 2, [3]]);
    expect(() => parseJson('[1,2,[3,4]]', 4)).toThrow('more values than the limit of 4');
  });

  test.each(['{}', '{"partitions":[]}', '{"partitions":{"length":1}}'])('is refused without a list: %s', (text) => {
    expect(() => readReassignment(fileOf(text), {})).toThrow(/input: partitions: .*array/);
  });

  test('is refused with the place of its first wrong item', () => {
    const partitions = [[1], [1, 'x', 'y'], []].map((replicas, partition) => ({ topic: 't', partition, replicas }));
    expect(() => readReassignment(fileOf(JSON.stringify({ partitions })), {})).toThrow('partitions[1].replicas[1]: ');
  });
});

describe('YAML', () => {
  const read = (text: string, environment = {}): unknown => readYaml('cluster.yaml', text, environment).data;
  const doubling = `a0: &a0 {}\n${lines(40, (n) => `a${n + 1}: &a${n + 1} { <<: [*a${n}, *a${n}] }`)}`;

  test('may have many aliases, each of the last anchor with its name', () => {
    const text = `a: &x 1\nb: &y [*x]\nc: &x 2\nlist:\n${lines(500, () => '  - [*y, *x]')}`;
    expect(read(text)).toEqual({ a: 1, b: [1], c: 2, list: Array(500).fill([[1], 2]) });
  });

  test('fills in the placeholder of an anchor only once', () => {
    const placeholder = (name: string): string => `\${${name}}`;
    const data = read(`a: &x "${placeholder('A')}"\nb: *x\n`, { A: placeholder('B') });
    expect(data).toEqual({ a: placeholder('B'), b: placeholder('B') });
  });

  test.each([
    ['aliases that double', doubling, /^cluster.yaml:\d+:\d+ with its aliases expanded, .* limit of 200000$/],
    ['an alias of itself', 'timers: &t { x: *t }', /^cluster.yaml:1:17 this alias is part of the value/],
    ['a chain of aliases', `a0: &a0 []\n${lines(70, (n) => `a${n + 1}: &a${n + 1} [*a${n}]`)}`, /limit of 64 levels/],
    ['deep lists', '['.repeat(1_000_000), /^cluster.yaml:1:\d+ .* limit of 64 levels$/],
    ['deep blocks', '- '.repeat(1_000_000), /^cluster.yaml:1:\d+ .* limit of 64 levels$/],
  ])('is refused with %s', (_, text, message) => {
    expect(() => read(text)).toThrow(message);
  });

  test('has the same limits in a variable', () => {
    expect(readVariable('security', 'map', doubling)).toEqual({ problem: expect.stringContaining('limit of 200000') });
  });

  test('shows only its first 50 problems', () => {
    const text = lines(1_000, (n) => `unknown${n}: 1`);
    expect(() => parseConfig('cluster.yaml', text)).toThrow(/^(.*\n){50}and 951 more problems$/);
  });
});

test('reads a property of very many lines, backslashes or blanks', () => {
  const [continued] = readProperties(`key=\\\n${lines(200_000, () => '  a\\\\\\')}  b`);
  expect(continued?.value).toBe(`${'a\\'.repeat(200_000)}b`);
  expect(readProperties(`key=${'\\'.repeat(1_000_000)}b`)[0]?.value).toHaveLength(500_001);
  expect(trimLikeJava(` a${' '.repeat(1_000_000)}b `)).toHaveLength(1_000_002);
});
