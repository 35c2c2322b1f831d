/** Installs builds as the manual installs the archive: each in its folder, behind one link. */
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buildLastRelease } from './last-release.ts';

/** Installs a copy of this build. Returns the program, which has the same path for every version. */
export function installQuorate(dir: string, version: string): string {
  const folder = join(dir, `quorate-${version}`);
  for (const part of ['bin', 'dist/program', 'proto']) cpSync(part, join(folder, part), { recursive: true });
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
  const manifest = { ...JSON.parse(readFileSync('package.json', 'utf8')), version };
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  return link(dir, folder);
}

export async function installLastRelease(dir: string): Promise<string> {
  const folder = join(dir, 'quorate-released');
  mkdirSync(folder);
  await buildLastRelease(folder);
  return link(dir, folder);
}

function link(dir: string, folder: string): string {
  rmSync(join(dir, 'quorate'), { force: true });
  symlinkSync(folder, join(dir, 'quorate'));
  return join(dir, 'quorate', 'bin', 'quorate');
}
