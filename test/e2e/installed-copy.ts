/** Installs copies of this build as the manual installs the archive: each in its folder, behind one link. */
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** Returns the program, which has the same path for every version. */
export function installQuorate(dir: string, version: string): string {
  const folder = join(dir, `quorate-${version}`);
  for (const part of ['bin', 'dist/program', 'proto']) cpSync(part, join(folder, part), { recursive: true });
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
  const manifest = { ...JSON.parse(readFileSync('package.json', 'utf8')), version };
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  rmSync(join(dir, 'quorate'), { force: true });
  symlinkSync(folder, join(dir, 'quorate'));
  return join(dir, 'quorate', 'bin', 'quorate');
}
