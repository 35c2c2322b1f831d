/** Compares one run of a drawn case on Quorate with one on Kafka. */
import type { Figures, Outcome } from './figures.ts';
import type { Complaints } from './known-failures.ts';
import type { Load } from './loads.ts';
import { harmLimit } from './verdict.ts';

export interface DrawnRuns {
  readonly kafka: Outcome;
  readonly quorate: Outcome;
  readonly namesAllTopics: boolean;
}

/** `marginMs`: an application may wait this much longer than on Kafka. */
export function evaluateDrawn(loads: readonly Load[], marginMs: number, runs: DrawnRuns): Complaints {
  const { kafka, quorate } = runs;
  const twins = { ...runs, kafka: [kafka], quorate: [quorate] };
  const waits: string[] = [];
  const others: string[] = [];
  for (const load of loads) {
    const { name } = load;
    const theirs = figuresFor(load, kafka);
    const ours = figuresFor(load, quorate);
    // This form also catches an application without a wait, which has sent nothing.
    if (!(ours.longestMs <= theirs.longestMs + marginMs))
      waits.push(`${name} waited ${ours.longestMs} ms, and ${theirs.longestMs} ms on Kafka`);
    if (quorate.stuck?.includes(name) && !kafka.stuck?.includes(name))
      waits.push(`${name} was stuck until the hidden fault was mended, and went on with Kafka`);
    if (ours.torn > 0) others.push(`${name} has ${ours.torn} torn transactions`);
    if (ours.lost > harmLimit('lost', load, twins))
      others.push(
        `${name} lost ${ours.lost} messages, ${ours.lostAtReturn} of them at the return, and ${theirs.lost} on Kafka`,
      );
    if (ours.storedTwice > harmLimit('storedTwice', load, twins))
      others.push(`${name} stored ${ours.storedTwice} messages twice, and ${theirs.storedTwice} on Kafka`);
  }
  return { waits, others };
}

function figuresFor({ name }: Load, { figures }: Outcome): Figures {
  const found = figures[name];
  if (found === undefined) throw new Error(`the run has no figures for ${name}`);
  return found;
}
