import { readFileSync } from 'node:fs';
import { packageFile } from '../../base/package-files.ts';

/** The version in package.json. */
export function ownVersion(): string {
  const data: unknown = JSON.parse(readFileSync(packageFile('package.json'), 'utf8'));
  return typeof data === 'object' && data !== null && 'version' in data ? String(data.version) : 'unknown';
}
