import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isProfile, type Profile } from '../scenario.ts';

export interface Mutant {
  /** The file name without its extension. */
  readonly name: string;
  readonly path: string;
  readonly area: string;
  readonly plants: string;
  /** Ids of oracles. One of them must be the first to report the bug. */
  readonly killers: readonly string[];
  /** The profile whose seeds are tried before those of `swarm`. */
  readonly profile: Profile;
  /** A published bug, with a link; null: none. */
  readonly after: string | null;
}

export const MUTANTS_DIRECTORY: string = join('test', 'sim', 'mutants');

/** All mutants of the repository, by area and name. */
export function readMutants(): Mutant[] {
  const files = readdirSync(MUTANTS_DIRECTORY).filter((file) => file.endsWith('.patch'));
  const mutants = files.map((file) => {
    const mutant = readMutant(join(MUTANTS_DIRECTORY, file));
    const missing = ['area', 'plants'].filter((field) => mutant[field as 'area' | 'plants'] === '');
    if (mutant.killers.length === 0) missing.push('killed by');
    if (missing.length > 0) throw new TypeError(`${mutant.path}: its header lacks: ${missing.join(', ')}`);
    return mutant;
  });
  return mutants.sort((a, b) => a.area.localeCompare(b.area, 'en') || a.name.localeCompare(b.name, 'en'));
}

/** Patches from outside this folder need no header. */
export function readMutant(path: string): Mutant {
  const text = readFileSync(path, 'utf8');
  const header = text.slice(0, Math.max(0, text.search(/^(--- |diff )/m)));
  const field = (name: string): string => {
    const found = new RegExp(`^${name}: ([^]*?)(?=^[A-Z][a-z ]*: |$(?![^]))`, 'm').exec(header);
    return (found?.[1] ?? '').replace(/\s+/g, ' ').trim();
  };
  const after = field('After');
  const profile = field('Profile') || 'lite';
  if (!isProfile(profile)) throw new TypeError(`${path}: there is no profile ${profile}`);
  return {
    profile,
    name: basename(path, '.patch'),
    path,
    area: field('Area'),
    plants: field('Plants'),
    killers: field('Killed by')
      .split(/[\s,]+/)
      .filter((id) => id !== ''),
    after: after === '' ? null : after,
  };
}
