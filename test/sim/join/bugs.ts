import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Mutant, readMutant } from '../mutants/mutant.ts';

const FOLDER = join('test', 'sim', 'join', 'bugs');

/** The bugs that this world must find. */
export function readBugs(): Mutant[] {
  return readdirSync(FOLDER).map((name) => readMutant(join(FOLDER, name)));
}
