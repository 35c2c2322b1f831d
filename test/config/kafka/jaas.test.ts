/** Login modules in Java's notation. */
import { expect, test } from 'vitest';
import { readJaas, readJaasSections } from '../../../src/config/kafka/jaas.ts';

const options = (text: string): unknown => {
  const module = readJaas(text);
  return typeof module === 'string' ? module : Object.fromEntries(module.options);
};

test('parses the name and options of a login module, with quotes, bare words, comments and escapes', () => {
  const text = `a.b.Module required // who
    username="admin" password='it"s' /* all */ user_a-b=x.1 user_ü="q\\"\\\\;=\\t\\101" ;`;
  expect(readJaas(text)).toMatchObject({ name: 'a.b.Module' });
  expect(options(text)).toEqual({ username: 'admin', password: 'it"s', 'user_a-b': 'x.1', user_ü: 'q"\\;=\tA' });
});

test.each([
  ['', 'names no login module'],
  ['a.B', "lacks the word 'required' after the login module"],
  ['a.B username="x";', "lacks the word 'required' after the login module"],
  ['a.B required', 'does not end with a semicolon'],
  ['a.B required x="secret"', 'does not end with a semicolon'],
])('rejects %j with "%s"', (text, problem) => {
  expect(readJaas(text)).toBe(problem);
});

test('says where parsing failed without showing a value', () => {
  for (const text of [
    'a.B required user="x" password=;',
    'a.B required user="x" "hunter2" password;',
    'a.B required user="x" password="hun"ter2";',
  ]) {
    expect(options(text)).toMatch(/^cannot be read after (user|password)=…/);
    expect(options(text)).not.toMatch(/ter2/);
  }
});

test('reads the sections of a file, with comments anywhere', () => {
  const text = `// logins
    KafkaServer { a.Plain required username=x; /* } */ a.Scram optional; };
    "inner.KafkaServer" {
    };
    // the end`;
  expect(readJaasSections(text)).toEqual(
    new Map([
      [
        'KafkaServer',
        [
          { name: 'a.Plain', options: new Map([['username', 'x']]) },
          { name: 'a.Scram', options: new Map() },
        ],
      ],
      ['inner.KafkaServer', []],
    ]),
  );
});

test.each([
  ['A {\n a.B required x="secret"\n};', 'line 3: an entry of A does not end with a semicolon'],
  ['A {\n a.B required;\n}\nB {};', 'line 3: the section A does not end with };'],
  ['A {', 'line 1: the section A does not end with };'],
  ['A {};\nA {};', 'line 2: the section A appears twice'],
  ['\n# a comment\nA {};', 'line 2: a section must begin with its name and {'],
])('rejects the file %j with its line', (text, problem) => {
  expect(readJaasSections(text)).toBe(problem);
});
