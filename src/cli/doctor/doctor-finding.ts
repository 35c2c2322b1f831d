/** The result of one check of `quorate doctor`. */

export interface Finding {
  /** Stable name of the check. */
  readonly check: string;
  readonly status: 'ok' | 'warning' | 'problem';
  /** The result, and what to do if there is a problem. */
  readonly message: string;
}

export function ok(check: string, message: string): Finding {
  return { check, status: 'ok', message };
}

/** The controller works, but this may be a mistake. */
export function warning(check: string, message: string): Finding {
  return { check, status: 'warning', message };
}

/** The controller will not start, or not work well. */
export function problem(check: string, message: string): Finding {
  return { check, status: 'problem', message };
}
