interface Effects {
  readonly losses: readonly string[];
  readonly values: readonly { readonly name: string; readonly before: string | null; readonly after: string | null }[];
}

/** The effects of an entry of the audit log, for the command line and the console: the losses, then the values. */
export function effectLines({ losses, values }: Effects): readonly string[] {
  const shown = (value: string | null): string => (value === null ? '(not set)' : value || '(empty)');
  return [...losses, ...values.map(({ name, before, after }) => `${name}: ${shown(before)} to ${shown(after)}`)];
}
