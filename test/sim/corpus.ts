/**
 * The corpus: scenarios that once broke an invariant, each with the reason for keeping it. Every change must pass them.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { parseScenarioFile, type ScenarioFile } from './scenario-file.ts';

const FOLDER = 'test/sim/corpus';

export interface CorpusEntry {
  readonly path: string;
  readonly file: ScenarioFile;
}

/** Sorted by name. Relative to the repository, where all commands of the project run. */
export function readCorpus(): CorpusEntry[] {
  return readdirSync(FOLDER)
    .filter((name) => name.endsWith('.json'))
    .sort()
    .map((name) => {
      const path = `${FOLDER}/${name}`;
      return { path, file: parseScenarioFile(readFileSync(path, 'utf8')) };
    });
}
