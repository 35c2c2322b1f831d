/** Compares the setup with which a node runs with the one that it would start with. */
import { shownName, shownValue } from '../../../../base/settings/shown-value.ts';
import type { Environment } from '../../../../config/environment/placeholders.ts';
import { addressObjections } from './address-rules.ts';
import { certificateObjections } from './certificate-rules.ts';
import { dataObjections, identityObjections } from './data-rules.ts';
import type { Circumstances, NodeSetup, Objection } from './node-setup.ts';
import { trustObjections } from './trust-rules.ts';

export interface Comparison {
  readonly differences: readonly string[];
  readonly warnings: readonly string[];
  /** Why the node must not restart, each with its way out. */
  readonly refusals: readonly string[];
}

/** `ofUpgrade`: what speaks against the new release itself. */
export async function compareSetups(
  old: NodeSetup,
  next: NodeSetup,
  around: Circumstances,
  acceptedKeys: readonly string[],
  ofUpgrade: readonly Objection[] = [],
): Promise<Comparison> {
  const [warnings, refusals] = [new Set<string>(), new Set<string>()];
  for (const { kind, key, text } of [...(await objectionsTo(old, next, around)), ...ofUpgrade]) {
    if (kind === 'never') refusals.add(`${key}: ${text}`);
    else if (kind === 'warning') warnings.add(`${key}: ${text}`);
    else if (acceptedKeys.includes(key)) warnings.add(`${key} (accepted): ${text}`);
    else refusals.add(`${key}: ${text}. If you mean it, add --accept-change ${key}`);
  }
  return { differences: differencesOf(old.written, next.written), warnings: [...warnings], refusals: [...refusals] };
}

/** One line for each setting or variable that differs, without secrets. */
export function differencesOf(old: Environment, next: Environment): readonly string[] {
  const [before, after] = [new Map(Object.entries(old)), new Map(Object.entries(next))];
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => before.get(name) !== after.get(name))
    .map((name) => {
      const shown = (value: string | undefined): string =>
        value === undefined ? '(not set)' : shownValue(name, value) || '(empty)';
      return `${shownName(name)}: ${shown(before.get(name))} -> ${shown(after.get(name))}`;
    });
}

async function objectionsTo(old: NodeSetup, next: NodeSetup, around: Circumstances): Promise<readonly Objection[]> {
  // Another node differs in everything, which would hide the cause.
  const identity = [...identityObjections(old, next)];
  if (identity.length > 0) return identity;
  return [
    ...dataObjections(old, next, around),
    ...addressObjections(old, next, around),
    ...(await certificateObjections(old, next)),
    ...trustObjections(old, next),
  ];
}
