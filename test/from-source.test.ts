/** Node runs the TypeScript files without a build. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';

function sourcesIn(folder: string): string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return names.filter((name) => /(?<!\.d)\.ts$/.test(name)).map((name) => join(folder, name));
}

function node(...args: readonly string[]): string {
  return execFileSync(process.execPath, args, { encoding: 'utf8' });
}

describe('running from source', () => {
  test('Node can strip the types of every file', () => {
    const files = ['src', 'test', 'bench', 'examples'].flatMap(sourcesIn);
    expect(files).toContain('src/cli/main.ts');
    for (const file of files) {
      expect.soft(() => stripTypeScriptTypes(readFileSync(file, 'utf8')), file).not.toThrow();
    }
  });

  test('the command line runs', () => {
    expect(node('src/cli/main.ts', 'storage', 'random-uuid')).toMatch(/^[\w-]{22}\n$/);
  });

  test('the simulator runs', () => {
    expect(node('test/sim/main.ts', '--seeds', '2', '--jobs', '1')).toContain('2 lite seeds from 1: 0 failed');
  });
});
