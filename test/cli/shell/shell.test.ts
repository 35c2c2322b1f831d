import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Uuid } from '../../../src/base/uuid.ts';
import { completionsOf } from '../../../src/cli/shell/completions.ts';
import { metadataTree } from '../../../src/cli/shell/metadata-tree.ts';
import { nodesAt, partsOf, pathText, patternOf } from '../../../src/cli/shell/paths.ts';
import { MetadataShell } from '../../../src/cli/shell/shell.ts';
import { nodeName, type TreeDirectory, textOfName } from '../../../src/cli/shell/tree-node.ts';
import { literally, typed, wordsOf } from '../../../src/cli/shell/words.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { partitionRecord } from '../../fixtures/records.ts';

const TOPIC_ID = 'tbxQsAZZS_mF1CNrPQw4cA' as Uuid;
const NO_DIRECTORY = 'AAAAAAAAAAAAAAAAAAAAAA' as Uuid;

function treeOf(records: readonly MetadataRecord[]): TreeDirectory {
  const state = new MetadataState();
  for (const [offset, record] of records.entries()) state.apply(record, offset);
  return metadataTree({ state, offset: 41, epoch: 3, appendTimeMs: 1_700_000_000_000, voters: [] }, '1.2.3');
}

const partition = (number: number): MetadataRecord =>
  partitionRecord({
    topicId: TOPIC_ID,
    partition: number,
    replicas: [1, 2],
    isr: [2],
    leader: 2,
    leaderEpoch: 4,
    partitionEpoch: 5,
    directories: [NO_DIRECTORY, NO_DIRECTORY],
  });
const setting = (name: string, value: string): MetadataRecord => ({
  ...{ kind: 'Config', resourceType: 'BROKER', resourceName: '', name, value },
});
const key = Uint8Array.of(115, 101, 99, 114, 101, 116);
const ROOT = treeOf([
  { kind: 'FeatureLevel', name: 'metadata.version', level: 21 },
  { kind: 'Topic', name: 'foo', topicId: TOPIC_ID },
  ...Array.from({ length: 11 }, (_, number) => partition(number)),
  setting('ssl.key.password', 'geheim'),
  setting('log.cleaner.threads', '2'),
  { kind: 'ClientQuota', entity: [{ type: 'user', name: null }], key: 'producer_byte_rate', value: 1.5 },
  {
    kind: 'UserScramCredential',
    name: 'al/ice\u001b b*',
    mechanism: 'SCRAM-SHA-256',
    salt: key,
    storedKey: key,
    serverKey: key,
    iterations: 4096,
  },
]);

const newShell = (columns: number | null = null): MetadataShell =>
  new MetadataShell({ root: () => ROOT, columns: () => columns });

function report(shell: MetadataShell, text: string): string {
  const said = shell.run(wordsOf(text).words.map((word) => word.text));
  return Array.from(said, (each) => {
    return each.kind === 'line'
      ? [each.text()].flat().join('\n')
      : each.kind === 'exit'
        ? '(exit)'
        : `! ${each.message}`;
  }).join('\n');
}

describe('the metadata shell', () => {
  test.each([
    ['ls', 'image\nlocal'],
    ['ls /image/topics', 'byId\nbyName'],
    ['ls /topics/byName/foo', '0\n1\n2\n3\n4\n5\n6\n7\n8\n9\n10\nid\nname'],
    ['ls /image/topics/byName /local', '/image/topics/byName:\nfoo\n\n/local:\nversion'],
    ['ls /local/version', '/local/version'],
    ['cat /image/provenance', 'offset 41, epoch 3, time 2023-11-14T22:13:20.000Z'],
    ['cat /image/features/metadataVersion /local/version', '3.9-IV0\n1.2.3'],
    ['cat /image/topics/byName/f*/{id,name}', `${TOPIC_ID}\nfoo`],
    ['tree /image/configs', 'BROKER:\n  log.cleaner.threads: 2\n  ssl.key.password: (hidden)'],
    ['cat /image/clientQuotas', 'user(<default>):\n  producer_byte_rate: 1.5'],
    ['find /image/producerIds', '/image/producerIds\n/image/producerIds/nextProducerId'],
    [
      'cat /image/topics/byName/fooo/1',
      '! cat: /image/topics/byName/fooo/1: no such file or directory (did you mean foo?)',
    ],
    ['cat /local/version/x', '! cat: /local/version/x: no such file or directory: /local/version is a file'],
    ['cat', '! cat: usage: cat <path>…'],
    [
      'LS',
      '! there is no command LS (did you mean ls?): choose from cat, cd, exit, find, help, history, ls, man, pwd, tree',
    ],
    [
      'constructor',
      '! there is no command constructor: choose from cat, cd, exit, find, help, history, ls, man, pwd, tree',
    ],
    ['ls /constructor', '! ls: /constructor: no such file or directory'],
    ['exit', '(exit)'],
    ['', ''],
  ])('runs the command %s', (text, expected) => {
    expect(report(newShell(), text)).toBe(expected);
  });

  test('omits the empty lists of a partition in text, but not in structured output', () => {
    const [said] = newShell().run(['cat', '/topics/byName/foo/3']);
    if (said?.kind !== 'line') throw new Error('no line');
    expect(said.text()).toContain('replicas=[1,2] isr=[2] leader=2 leaderEpoch=4 partitionEpoch=5');
    expect(said.data?.()).toMatchObject({ path: '/topics/byName/foo/3', value: { isr: [2], elr: [] } });
  });

  test('cd follows relative paths and patterns, and stays in place on an error', () => {
    const shell = newShell();
    expect(report(shell, 'cd image/to*/byName')).toBe('');
    expect(report(shell, 'pwd')).toBe('/image/topics/byName');
    expect(report(shell, 'cat foo/name ../byName/foo/id')).toBe(`foo\n${TOPIC_ID}`);
    expect(report(shell, 'cd foo/0')).toBe('! cd: /image/topics/byName/foo/0 is a file, not a directory');
    expect(report(shell, 'cd nope')).toBe('! cd: /image/topics/byName/nope: no such file or directory');
    expect(report(shell, 'cd /image/*')).toBe('! cd: /image/* matches more than one directory');
    expect(report(shell, 'pwd')).toBe('/image/topics/byName');
    expect(report(shell, 'cd ../../../../..')).toBe('');
    expect(report(shell, 'pwd')).toBe('/');
  });

  test("escapes slashes and control characters in a user name, and hides the user's secrets", () => {
    const shell = newShell();
    const name = 'al%2Fice%1B b*';
    expect(report(shell, 'ls /image/scram/SCRAM-SHA-256')).toBe(name);
    expect(report(shell, `cat '/image/scram/SCRAM-SHA-256/${name}'`)).toBe(
      'salt=(hidden) storedKey=(hidden) serverKey=(hidden) iterations=4096',
    );
    const [[completed = ''] = []] = completionsOf('cat /image/scram/SCRAM-SHA-256/al', ROOT, []);
    expect(report(shell, `cat ${completed}`)).toContain('iterations=4096');
  });

  test('never shows a secret', () => {
    const shell = newShell();
    const [text, data] = [
      report(shell, 'tree /'),
      JSON.stringify(
        [...shell.run(['tree', '/'])].map((each) => {
          return each.kind === 'line' ? each.data?.() : null;
        }),
      ),
    ];
    expect(text).toContain('ssl.key.password: (hidden)');
    for (const shown of [text, data]) expect(shown).not.toMatch(/geheim|115|c2VjcmV0|secret/);
  });

  test('lists names in columns on a terminal', () => {
    expect(report(newShell(20), 'ls /topics/byName/foo')).toBe(
      '0     5     10\n1     6     id\n2     7     name\n3     8\n4     9',
    );
    expect(report(newShell(1), 'ls /image/topics')).toBe('byId\nbyName');
  });

  test('lists a million partitions lazily', () => {
    let made = 0;
    const big: TreeDirectory = {
      kind: 'directory',
      *names() {
        for (let n = 0; n < 1_000_000; n++) {
          made++;
          yield String(n);
        }
      },
      child: () => ({ kind: 'file', text: () => '', data: () => '' }),
    };
    for (const command of ['ls', 'tree', 'find']) {
      made = 0;
      const said = new MetadataShell({ root: () => big, columns: () => null }).run([command]);
      for (let lines = 0; lines < 10; lines++) said.next();
      said.return();
      expect(made).toBeLessThanOrEqual(10);
    }
    expect(completionsOf('cat 9', big, [])[0]).toHaveLength(201);
  });
});

describe('completion', () => {
  test.each([
    ['', 'cat cd exit find help history ls man pwd tree'],
    ['c', 'cat cd'],
    ['man f', 'find'],
    ['ls ', 'image/ local/'],
    ['ls /im', '/image/'],
    ['cat image/topics/byName/foo/1', 'image/topics/byName/foo/1 image/topics/byName/foo/10'],
    ['cat nowhere/x', ''],
    ["cat 'im", ''],
  ])('completes the line %j', (line, expected) => {
    const [fitting] = completionsOf(line, ROOT, []);
    expect(fitting.map((each) => each.trim()).join(' ')).toBe(expected);
  });
});

describe('words and paths', () => {
  const text = fc.string({ unit: 'grapheme', minLength: 1 });

  test('any quoted text is one word and, as a pattern, matches only itself', async () => {
    await fc.assert(
      fc.property(text, (any) => {
        const { words, open } = wordsOf(typed(any));
        expect([words.length, open]).toEqual([1, null]);
        expect(patternOf(words[0]?.text ?? '')).toBe(any);
        expect(patternOf(literally(any))).toBe(any);
      }),
    );
  });

  test('any text converts to a node name without a slash, and back', async () => {
    await fc.assert(
      fc.property(text, (any) => {
        expect(nodeName(any)).not.toMatch(/[/\p{Cc}]/u);
        expect(textOfName(nodeName(any))).toBe(any);
      }),
    );
  });

  test('no line or pattern causes an exception', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: fc.constantFrom(...'ab/*?{},\\\'" .') }), (line) => {
        report(newShell(), `ls ${line}`);
        completionsOf(`ls ${line}`, ROOT, []);
      }),
    );
  });

  test('patterns support groups, and treat unclosed groups as literal text', () => {
    const names = (part: string): string[] =>
      Array.from(nodesAt(ROOT, partsOf(part, ['image'])), ({ path }) => pathText(path));
    expect(names('{acls,scram}')).toEqual(['/image/acls', '/image/scram']);
    expect(names('ac??')).toEqual(['/image/acls']);
    expect(patternOf('{a,b')).toBe('{a,b');
  });
});
