/** What a client sends in one protocol, and how it repeats, reorders, pipelines and cuts that. */
import type { Described } from '../generate/bytes.ts';
import type { Draw } from '../generate/draw.ts';
import { BROKEN_WAIT_MS, SOUND_WAIT_MS, type Wire } from '../wire.ts';

/** How long a client that does not pipeline lets the server work between two steps. */
const GAP_MS = 15;
/** A large message has hundreds of frames, which would take seconds one by one. */
const MAX_SINGLE_STEPS = 30;

export interface Step extends Described {
  /** The HTTP request in it, if it has a clear end. */
  readonly target?: string;
}

/** What a client may get without any permission. */
export interface Standing {
  /** Whether it may have a principal: that of the user without permissions. */
  readonly mayBeUser: boolean;
  /** With roles, a user without one gets nothing. With ACLs, some requests need only a principal. */
  readonly access: 'roles' | 'acls';
}

export interface Script {
  readonly steps: readonly Step[];
  readonly requestCount: number;
  countResponses(received: Buffer): number;
  /** The requests that have succeeded although they need a permission. */
  grantsIn(received: Buffer, standing: Standing, sent: readonly Step[]): readonly string[];
}

export interface ScriptContext {
  readonly draw: Draw;
  /** The only port that messages may name. */
  readonly port: number;
  /** In how many places the script breaks its grammar. */
  readonly breaks: number;
  /** The header Authorization, for HTTP. */
  readonly authorization: string | null;
}

/** How many of the breaks each of `count` parts gets. */
export function spread(draw: Draw, breaks: number, count: number): readonly number[] {
  const places = Array.from({ length: breaks }, () => draw.below(count));
  return Array.from({ length: count }, (_, index) => places.filter((place) => place === index).length);
}

/** The steps, with one of them repeated, moved, left out or cut. */
export function disordered(draw: Draw, steps: readonly Step[]): readonly Step[] {
  const at = draw.below(steps.length);
  const step = steps[at];
  if (step === undefined) return steps;
  const others = steps.toSpliced(at, 1);
  const length = draw.below(step.bytes.length);
  const cut = { text: `the first ${length} bytes of: ${step.text}`, bytes: step.bytes.subarray(0, length) };
  const count = step.bytes.length > 10_000 ? 2 : draw.pick([2, 20, 200]);
  const many = { text: `${count} times: ${step.text}`, bytes: Buffer.concat(Array(count).fill(step.bytes)) };
  return draw.pick([
    steps.with(at, many),
    [...steps, step],
    others.toSpliced(draw.below(steps.length), 0, step),
    others,
    [...steps.slice(0, at), cut],
  ]);
}

export const PACES = ['in one write', 'in one write', 'step by step', 'in pieces'] as const;
export type Pace = (typeof PACES)[number];

export async function deliver(wire: Wire, steps: readonly Step[], pace: Pace): Promise<void> {
  const all = Buffer.concat(steps.map(({ bytes }) => bytes));
  const edges = [0, 1, 3, 7, Math.max(8, all.length >> 1), Math.max(8, all.length - 1)];
  const pieces = edges.map((edge, index) => all.subarray(edge, edges[index + 1]));
  const single = steps.length > MAX_SINGLE_STEPS ? pieces : steps.map(({ bytes }) => bytes);
  const writes = { 'in one write': [all], 'step by step': single, 'in pieces': pieces }[pace];
  for (const [index, bytes] of writes.entries()) {
    const before = wire.bytes.length;
    if (index > 0) await wire.until(() => wire.bytes.length > before, GAP_MS);
    wire.send(bytes);
  }
}

/** With `isSound`, the server owes a response or the end of the connection. */
export async function awaitResponses(wire: Wire, script: Script, isSound: boolean): Promise<void> {
  if (isSound && script.requestCount > 0) await wire.until(() => script.countResponses(wire.bytes) > 0, SOUND_WAIT_MS);
  await wire.until(() => script.countResponses(wire.bytes) >= Math.max(1, script.requestCount), BROKEN_WAIT_MS);
}
