import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { yamlText } from '../../src/cli/yaml-text.ts';

test('yamlText quotes strings that a YAML 1.1 parser would read as another type', () => {
  const names = [
    'on',
    'no',
    'y',
    'N',
    'true',
    '2026-01-01',
    '0o17',
    '017',
    '1_000',
    '0x1f',
    '1e3',
    '.5',
    '.inf',
    '-',
    '~',
  ];
  for (const version of ['1.1', '1.2'] as const) expect(parse(yamlText(names), { version })).toEqual(names);
});
