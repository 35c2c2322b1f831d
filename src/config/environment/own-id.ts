/** Finds the id of this process's controller in its environment. */
import { type ConfigProblem, problem, shown } from '../config-problem.ts';
import type { HostEnvironment } from '../host-environment.ts';
import { NODE_ID, NODE_ID_BASE } from './environment-names.ts';

export interface OwnId {
  readonly variable: string;
  readonly id: number;
}

const MAX_ID = 2_147_483_647;
const ALLOWED = `a whole number from 0 to ${MAX_ID}`;

/** null: the environment does not contain an id. */
export function ownId({ environment, hostname }: HostEnvironment): OwnId | ConfigProblem | null {
  const written = environment[NODE_ID] ?? '';
  const base = environment[NODE_ID_BASE] ?? '';
  if (written !== '' && base !== '')
    return problem([NODE_ID_BASE], `is set together with ${NODE_ID}; allowed: one of the two`);
  if (written !== '') return idOrProblem(NODE_ID, written, 0);
  if (base === '') return null;
  // The name of a StatefulSet's pod, with or without a domain.
  const ordinal = /^[^.]*-(\d{1,10})(?:\.|$)/.exec(hostname)?.[1];
  if (ordinal !== undefined) return idOrProblem(NODE_ID_BASE, base, Number(ordinal));
  const what = `the host name ${shown(hostname)} does not end with a number, as quorate-0 does`;
  return problem([NODE_ID_BASE], `${what}; allowed: ${NODE_ID} instead`);
}

function idOrProblem(variable: string, text: string, ordinal: number): OwnId | ConfigProblem {
  const id = /^\d{1,10}$/.test(text) ? Number(text) + ordinal : Number.NaN;
  return id <= MAX_ID ? { variable, id } : problem([variable], `is ${shown(text)}; allowed: ${ALLOWED}`);
}
