/** Checks the options that benchmarks share. Each function throws a TypeError for a bad value. */

export const CONTROLLERS = ['quorate', 'kafka'] as const;
export type Controllers = (typeof CONTROLLERS)[number];

/** The members of `all` that a list with commas names, or all of them if there is no list. */
export function select<T>(
  option: string,
  list: string | undefined,
  all: readonly T[],
  nameOf: (one: T) => string,
): readonly T[] {
  const names = list?.split(',') ?? all.map(nameOf);
  const unknown = names.find((name) => !all.map(nameOf).includes(name));
  if (unknown !== undefined) throw new TypeError(`${option} does not know "${unknown}"`);
  return all.filter((one) => names.includes(nameOf(one)));
}

export function positiveInteger(option: string, text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 1)
    throw new TypeError(`${option} needs a whole number above 0, not ${text}`);
  return value;
}

/** How long idle processes settle, and how long they are then measured. */
export function idleMs(defaultSeconds: number): number {
  const variable = 'QUORATE_BENCH_IDLE_SECONDS';
  return 1000 * positiveInteger(variable, process.env[variable] ?? `${defaultSeconds}`);
}

export function keyValues(option: string, settings: readonly string[]): readonly string[] {
  if (settings.some((setting) => !setting.includes('='))) throw new TypeError(`${option} needs KEY=VALUE`);
  return settings;
}
