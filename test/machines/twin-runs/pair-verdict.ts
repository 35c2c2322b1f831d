/** Compares one run of a pair of faults on Quorate with one on Kafka. */
import type { Figures, Outcome } from './figures.ts';
import { acksOf, type Load } from './loads.ts';

const MARGIN_MS = 3000;

export interface PairVerdict {
  /** Applications that waited too long. They fail the run, unless the pair is a known failure. */
  readonly waits: readonly string[];
  /** They always fail the run. */
  readonly problems: readonly string[];
  /** Losses with acks=1 that Kafka does not have. They do not fail the run. */
  readonly notes: readonly string[];
}

export function evaluatePair(loads: readonly Load[], kafka: Outcome, quorate: Outcome): PairVerdict {
  const waits: string[] = [];
  const problems: string[] = [];
  const notes: string[] = [];
  for (const load of loads) {
    const { name } = load;
    const theirs = figuresFor(load, kafka);
    const ours = figuresFor(load, quorate);
    // This form also catches an application without a wait, which has sent nothing.
    if (!(ours.longestMs <= theirs.longestMs + MARGIN_MS))
      waits.push(`${name} waited ${ours.longestMs} ms, and ${theirs.longestMs} ms on Kafka`);
    if (quorate.stuck?.includes(name) && !kafka.stuck?.includes(name))
      waits.push(`${name} was stuck until the hidden fault was mended, and went on with Kafka`);
    if (ours.torn > 0) problems.push(`${name} has ${ours.torn} torn transactions`);
    if (acksOf(load) === 'all' && ours.lost > 0) problems.push(`${name} lost ${ours.lost} messages with acks=all`);
    if (acksOf(load) === '1' && ours.lost > theirs.lost)
      notes.push(
        `${name} lost ${ours.lost} messages, ${ours.lostAtReturn} of them at the return; Kafka lost ${theirs.lost}`,
      );
  }
  return { waits, problems, notes };
}

function figuresFor({ name }: Load, { figures }: Outcome): Figures {
  const found = figures[name];
  if (found === undefined) throw new Error(`the run has no figures for ${name}`);
  return found;
}
