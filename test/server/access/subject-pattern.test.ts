import { expect, test } from 'vitest';
import { subjectRule } from '../../../src/server/access/subject-pattern.ts';

const ACME = 'CN=one,O=Acme\\, Inc.,C=DE';

test.each([
  ['(.*)', ACME, '$1', ACME],
  ['CN=(.*?),O=Acme\\\\, Inc\\..*', ACME, '$1', 'one'],
  ['CN=(.*?),O=(.*),C=DE', ACME, '$2/$1', 'Acme\\, Inc./one'],
  ['CN=([^,]*),O=([^,]*),.*', ACME, '$2', 'Acme\\, Inc.'],
  ['CN=one,O=((?:[^\\\\,]|\\\\.)*),C=DE', ACME, '$1', 'Acme\\, Inc.'],
  ['CN=(\\w+)\\\\\\+b', 'CN=a\\+b', '$1', 'a'],
  ['CN=a\\\\\\\\b', 'CN=a\\\\b', 'x', 'x'],
  ['CN=(.)(.)(.*)', 'CN=\u{1f400}\\,', '$1$2$3', '\u{1f400}\\,'],
])('the pattern %s matches %s', (pattern, subject, replacement, name) => {
  expect(subjectRule(pattern, replacement)(subject)).toBe(name);
});

test.each([
  ['CN=[^,]*,OU=ops', 'CN=x\\,OU\\=ops'],
  ['CN=(.*),OU=ops', 'CN=x\\,OU\\=ops'],
  ['CN=one,O=Acme, Inc\\.,C=DE', ACME],
  ['CN=one,O=[^\\\\]*,C=DE', ACME],
  ['CN=one', ACME],
])('the pattern %s does not match %s', (pattern, subject) => {
  expect(subjectRule(pattern, 'ops')(subject)).toBeNull();
});
