/** What the run needs from a set-up. */
import type { Draw } from './generate/draw.ts';

export const PROTOCOLS = ['TLS', 'SASL', 'Kafka', 'gRPC', 'frames', 'HTTP'] as const;
export type Protocol = (typeof PROTOCOLS)[number];

export const DEPTHS = ['cases', 'handshake passed', 'logged in', 'got a response'] as const;
export type Depth = (typeof DEPTHS)[number];

export interface Problem {
  /** The same for all problems with one cause. */
  readonly title: string;
  readonly detail: string;
  /** It builds up over many cases, so that no single one shows it. */
  readonly isOfAllCases?: true;
}

export interface Outcome {
  /** The protocol that the case has broken. */
  readonly protocol: Protocol;
  readonly steps: readonly string[];
  readonly depths: readonly Depth[];
  readonly problems: readonly Problem[];
  /** The longest that the node's main thread has worked without a break, in processor time. Left out: not measured. */
  readonly stallMs?: number;
}

/** A running program under test. */
export interface Subject {
  run(draw: Draw): Promise<Outcome>;
  /** The problems that have shown in the program since the last check. After one, it is stopped. */
  check(): Promise<readonly Problem[]>;
  /** It has given up in a way that is no finding, and must be started again for further cases. */
  readonly isSpent?: boolean;
  lastLines(): string;
  stop(): Promise<void>;
}

export interface Place {
  /** The built checkout with the program under test. */
  readonly checkout: string;
  /** An empty directory. */
  readonly dir: string;
}

export interface Setup {
  readonly help: string;
  readonly protocols: readonly Protocol[];
  /** How many cases run at the same time, between two checks. */
  readonly batch: number;
  /** The part of `--cases` that it runs, because its cases take longer. Default: all. */
  readonly share?: number;
  start(place: Place): Promise<Subject>;
}
