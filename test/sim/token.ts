/** The name of a run: `sim:v1:<commit>:<profile>:<seed>[:<path>]`. The path describes the steps of shrinking. */
import { generate } from './generate/generate.ts';
import { isProfile, type Profile, type Scenario } from './scenario.ts';
import { followPath } from './shrink/scenario-tree.ts';

export interface Token {
  /** The commit of the generators. */
  readonly commit: string;
  readonly profile: Profile;
  readonly seed: number;
  /** Numbers separated by colons; '': the scenario as generated. */
  readonly path: string;
}

const TOKEN = /^sim:v1:([0-9a-z]+):([a-z]+):(\d+)(?::([\d:]+))?$/;

export function formatToken({ commit, profile, seed, path }: Token): string {
  return `sim:v1:${commit}:${profile}:${seed}${path === '' ? '' : `:${path}`}`;
}

/** null: not a token. */
export function parseToken(text: string): Token | null {
  const match = TOKEN.exec(text);
  if (match === null) return null;
  const [, commit = '', profile = '', seed, path = ''] = match;
  return isProfile(profile) ? { commit, profile, seed: Number(seed), path } : null;
}

/** The scenario of a token, if the generators have not changed since. */
export function scenarioOf({ profile, seed, path }: Token): Scenario {
  return followPath(generate(profile, seed), path);
}
