/** The few differences between the commands that check a node. */

export interface CheckRules {
  /** The directories must be formatted already. */
  readonly needsFormat: boolean;
  /** Whose controller the directories must belong to. */
  readonly runBy: 'quorate' | 'kafka' | 'either';
  /** A missing Kafka release is fetched, so that it can check the broker's settings. */
  readonly fetchesKafka: boolean;
  /** The node starts right afterwards. Files that it reads anyway, and has started with before, are not read twice. */
  readonly starts: boolean;
  /** The parent process is the node, which stops if the checks pass. So Kafka must have accepted the settings. */
  readonly isRestart?: boolean;
}

export const PURPOSES = {
  doctor: { needsFormat: true, runBy: 'quorate', fetchesKafka: false, starts: false },
  validate: { needsFormat: false, runBy: 'either', fetchesKafka: false, starts: false },
  adopt: { needsFormat: true, runBy: 'kafka', fetchesKafka: true, starts: false },
  start: { needsFormat: true, runBy: 'quorate', fetchesKafka: true, starts: true },
  formatAndStart: { needsFormat: false, runBy: 'quorate', fetchesKafka: true, starts: true },
  restart: { needsFormat: true, runBy: 'quorate', fetchesKafka: true, starts: true, isRestart: true },
  formatAndRestart: { needsFormat: false, runBy: 'quorate', fetchesKafka: true, starts: true, isRestart: true },
} as const satisfies Record<string, CheckRules>;
export type Purpose = keyof typeof PURPOSES;

/** A node that is down gains nothing from a refusal, and must not depend on the others. */
export function isDown({ starts, isRestart = false }: CheckRules): boolean {
  return starts && !isRestart;
}
