/** What a node reports about its own process, for rolling restarts and for health. */
import { absentAs, bool, nodeId, optional, repeated, string, uint32, uint64, wrappedList } from '../fields.ts';
import { message } from '../message.ts';

/** What a node needs to know when it compares its old settings with the new ones. */
export interface CheckTerms {
  /** The operator accepts a risky change of these settings. */
  readonly acceptedKeys: readonly string[];
  /** The number of registered brokers. */
  readonly brokerCount: number;
  /** The stored `cordoned.log.dirs` of the node's broker. Left out: it has none. */
  readonly cordonedLogDirs?: string | undefined;
}

/** Whether a node could start with the file and the installation that it has now. */
export interface StartCheck {
  /** From the reply that asked for it. */
  readonly checkId: number;
  /** null: it could. */
  readonly problem: string | null;
  /** The highest metadata.version of the installed Kafka; 0: it is not known. */
  readonly maxMetadataVersion: number;
  /** The settings and variables that would change, without secrets. Left out: they were not compared. */
  readonly differences?: readonly string[] | undefined;
  readonly warnings?: readonly string[] | undefined;
  /** True: `problem` is about a change that cannot be rolled. */
  readonly isRefused?: boolean | undefined;
}

/** A node from one start to its end. */
export interface NodeRun {
  /** Each start has another one. */
  readonly runId: string;
  /** What has changed on the machine since the start, as clauses. */
  readonly changes: readonly string[];
  /** Why the node is not ready, as a clause; null: it is ready. */
  readonly problem: string | null;
  readonly isStopping: boolean;
  /** Its broker has ended before it served for the first time, or keeps crashing. */
  readonly hasFailedStart: boolean;
  /** null: none has ended since the last request or change. */
  readonly check: StartCheck | null;
  /** An error that its broker keeps logging about its connections to other nodes. */
  readonly peerError?: string | undefined;
}

/** A node whose file or installation has changed since its start. */
export interface OutdatedNode {
  readonly nodeId: number;
  /** Clauses. */
  readonly changes: readonly string[];
}

/** A running node whose broker fails to start, or keeps crashing. */
export interface FailedStart {
  readonly nodeId: number;
  /** A clause with the broker's error. */
  readonly problem: string;
}

const MAX_TEXT_LENGTH = 2_000;
const MAX_LINES = 50;

export function limitedText(text: string): string {
  return text.slice(0, MAX_TEXT_LENGTH);
}

/** Each report of a node repeats its check. */
export function limitedCheck({ problem, differences, warnings, ...rest }: StartCheck): StartCheck {
  const limited = (lines: readonly string[]): readonly string[] =>
    (lines.length <= MAX_LINES
      ? lines
      : [...lines.slice(0, MAX_LINES - 1), `and ${lines.length - MAX_LINES + 1} more`]
    ).map(limitedText);
  return {
    ...rest,
    problem: problem && limitedText(problem),
    differences: differences && limited(differences),
    warnings: warnings && limited(warnings),
  };
}

export const checkTerms = message<CheckTerms>({
  acceptedKeys: [1, repeated(string)],
  brokerCount: [2, uint32],
  cordonedLogDirs: [3, absentAs(undefined, string)],
});

/** A list that release 0.4.0 does not send. */
export const optionalTexts = absentAs(undefined, wrappedList(string));

const startCheck = message<StartCheck>({
  checkId: [1, uint64],
  problem: [2, optional(string)],
  maxMetadataVersion: [3, uint32],
  differences: [4, optionalTexts],
  warnings: [5, optionalTexts],
  isRefused: [6, absentAs(undefined, bool)],
});

export const nodeRun = message<NodeRun>({
  runId: [1, string],
  changes: [2, repeated(string)],
  problem: [3, optional(string)],
  isStopping: [4, bool],
  hasFailedStart: [5, bool],
  check: [6, optional(startCheck)],
  peerError: [7, absentAs(undefined, string)],
});

export const outdatedNode = message<OutdatedNode>({ nodeId: [1, nodeId], changes: [2, repeated(string)] });

export const failedStart = message<FailedStart>({ nodeId: [1, nodeId], problem: [2, string] });
