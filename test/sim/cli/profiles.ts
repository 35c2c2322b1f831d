/** The values of `--profile`. Most draw a scenario for the main world. The others have a world of their own. */
import { PROFILES, type Profile } from '../scenario.ts';

export const ALL_PROFILES = [
  ...PROFILES,
  'comparison',
  'zones',
  'restart',
  'sickness',
  'rolling-migration',
  'hand-back',
  'formation',
  'access',
  'kept',
  'forgetting',
  'disks',
] as const;

export type AnyProfile = (typeof ALL_PROFILES)[number];
export type SeparateProfile = Exclude<AnyProfile, Profile>;

export function byAnyProfile<T>(valueFor: (profile: AnyProfile) => T): Record<AnyProfile, T> {
  return Object.fromEntries(ALL_PROFILES.map((profile) => [profile, valueFor(profile)])) as Record<AnyProfile, T>;
}
