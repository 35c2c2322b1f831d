import { lstatSync, rmSync } from 'node:fs';

const ATTEMPTS = 5;

/**
 * Removes a file, or a folder with its content. A missing path is no error. The result is checked, because `rmSync` of
 * Node can leave the folder if another process deletes one of its files at the same time.
 */
export function removeTree(path: string): void {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    rmSync(path, { recursive: true, force: true, maxRetries: ATTEMPTS });
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) return;
  }
  throw new Error(`${path} still exists after its removal: stop the program that writes there`);
}
