import { lstatSync, rmSync } from 'node:fs';

const ATTEMPTS = 5;

/**
 * Removes a file, or a folder with its content. It is no error if there is none. If a file vanishes meanwhile, `rmSync`
 * of Node 24 can return and leave the folder, so the result is checked.
 */
export function removeTree(path: string): void {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    rmSync(path, { recursive: true, force: true, maxRetries: ATTEMPTS });
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) return;
  }
  throw new Error(`${path} still exists after its removal: stop the program that writes there`);
}
