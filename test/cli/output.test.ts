import { assert, constantFrom, jsonValue, property, string } from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { CliContext } from '../../src/cli/cli-context.ts';
import type { CliIo } from '../../src/cli/cli-io.ts';
import { processIo } from '../../src/cli/process-io.ts';
import { yamlPieces, yamlText } from '../../src/cli/yaml-text.ts';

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

test('yamlText keeps any text, also as a key, and shows its invisible characters', () => {
  const unit = constantFrom('a', ' ', '\n', '\t', '#', ':', '-', '\u001b', '\u0085', '\u202e');
  assert(
    property(string({ unit }), (text) => {
      const printed = yamlText({ [text]: [text] });
      expect(parse(printed)).toEqual({ [text]: [text] });
      expect(printed).toMatch(/^[ -~\n]*$/);
    }),
  );
});

test('a long YAML document comes in short pieces, which together have the same data', () => {
  const many = (value: unknown): readonly unknown[] => Array.from({ length: 6000 }, (_, at) => (at % 997 ? at : value));
  assert(
    property(jsonValue({ maxDepth: 2, stringUnit: 'binary' }), string({ unit: 'binary' }), (value, key) => {
      const text = `first\n\n  ${key}\n\n`;
      const data = [value, { before: text, [`k${key}`]: many(value), after: { deep: [many(text), value] } }, text];
      const pieces = [...yamlPieces(data)];
      expect(pieces.length).toBeGreaterThan(6);
      expect(parse(pieces.join(''))).toEqual(parse(yamlText(data)));
    }),
    { numRuns: 3 },
  );
});

function printed(): { readonly context: CliContext; readonly out: string[] } {
  const out: string[] = [];
  const own: Partial<CliIo> = { out: (text) => out.push(text), columns: () => null };
  const context = new CliContext(Object.assign(Object.create(processIo()) as CliIo, own));
  return { context, out };
}

describe.each(['text', 'json', 'yaml'] as const)('a list that is printed in parts as %s', (format) => {
  test.each([[[]], [[[], []]], [[['a', 'on'], [], ['\u001b[2J']]]])('is the same as the whole: %j', async (parts) => {
    const [whole, inParts] = [printed(), printed()];
    await Promise.all([whole, inParts].map(({ context }) => context.useFormat(format)));
    const names: readonly string[] = parts.flat();
    whole.context.print(
      names.map((name) => ({ name })),
      () => names,
    );
    await inParts.context.printList<string>(
      ReadableStream.from(parts),
      (name) => ({ name }),
      (name) => [name],
    );
    const read = format === 'yaml' ? parse : String;
    expect(read(inParts.out.join(''))).toEqual(read(whole.out.join('')));
  });

  test('has its first part before the second is read', async () => {
    const { context, out } = printed();
    await context.useFormat(format);
    async function* parts(): AsyncGenerator<readonly string[]> {
      yield ['first'];
      throw new Error(`printed: ${out.join('')}`);
    }
    await expect(context.printList(parts(), String, (name) => [name])).rejects.toThrow(/printed: .*first/);
    expect(out.join('')).not.toContain(']');
  });
});
