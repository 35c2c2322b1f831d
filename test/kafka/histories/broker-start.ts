/** Starts a node with a broker, and finds out from its output whether it serves, refuses or fails. */
import { readFileSync } from 'node:fs';
import { eventually } from './cluster.ts';
import type { Nodes } from './nodes.ts';

/** Long enough for a busy machine. */
const START_TIMEOUT_MS = 180_000;
/** A node starts its broker again and again. After so many failures the operator gives up. */
const FAILED_STARTS = 2;

/** `why`: the node's error, or what else has happened. */
export type Start = { readonly kind: 'serves' } | { readonly kind: 'refused' | 'fails'; readonly why: string };

/** The node has run before, and the quorum works with it. It is stopped again unless it serves. */
export async function startBroker(nodes: Nodes, id: number): Promise<Start> {
  const from = readFileSync(nodes.logFile(id), 'utf8').length;
  const output = (): string => readFileSync(nodes.logFile(id), 'utf8').slice(from);
  const hasGivenUp = (): boolean => output().split('"event":"kafka-broker-ended"').length > FAILED_STARTS;
  // A combined node starts its controller, and refuses only to start its broker.
  const refusal = (): string | undefined => /"event":"kafka-broker-not-started","problem":(".*"),"/.exec(output())?.[1];
  const serves = (): boolean => output().includes('Kafka Server started');
  nodes.start(id);
  await eventually(() => !nodes.isRunning(id) || hasGivenUp() || refusal() !== undefined || serves(), START_TIMEOUT_MS);
  if (serves()) return { kind: 'serves' };
  const held = refusal();
  const hasEnded = !nodes.isRunning(id) && !hasGivenUp();
  await nodes.stop(id);
  if (held !== undefined) return { kind: 'refused', why: String(JSON.parse(held)) };
  if (hasEnded)
    return {
      kind: 'refused',
      why: output()
        .slice(Math.max(0, output().search(/^error/m)))
        .trim(),
    };
  const [why = 'it hangs'] = /(Encountered fatal fault|Exiting Kafka due to)[^"]*/.exec(output()) ?? [];
  return { kind: 'fails', why };
}

/** Adds the setting that a refusal names to the node's file. false: it names none. */
export function tryAcceptLosses(nodes: Nodes, id: number, refusal: string): boolean {
  const losses = [...refusal.matchAll(/To accept the loss, set quorate\.accepted\.losses=(\S+)$/gm)];
  if (losses.length > 0) nodes.configure(id, { 'quorate.accepted.losses': losses.map(([, items]) => items).join() });
  return losses.length > 0;
}
