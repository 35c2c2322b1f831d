/** Removes from a tool's output what differs between any two clusters. */

export interface Names {
  readonly clusterId: string;
  readonly dir: string;
  /** The ports of processes, and their names. */
  readonly ports: readonly (readonly [number, string])[];
}

const BY_NATURE: readonly (readonly [RegExp, string])[] = [
  [/^\s+at .*\n|^\s+\.\.\. \d+ more\n/gm, ''],
  [/\b[\w+/]{86}==/g, 'HMAC'],
  [/\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d(?::\d\d[.,\d]*\w*)?/g, 'TIME'],
  [/\b\d{13}\b/g, 'TIME'],
  [/(?<![\w.-])[\w-]{22}(?![\w(-])/g, 'ID'],
  [/\bcoordinator=[^)]*\)/g, 'coordinator=BROKER'],
  [/\bEpoch: \d+/g, 'Epoch: N'],
  [/\badminclient-\d+/g, 'adminclient-N'],
  [/[ \t]+/g, ' '],
  [/ $/gm, ''],
];

export function normalizeOutput(printed: string, names: Names): string {
  let text = printed.replaceAll(names.clusterId, 'CLUSTER').replaceAll(names.dir, 'DIR');
  for (const [port, name] of names.ports) text = text.replaceAll(new RegExp(`\\b${port}\\b`, 'g'), name);
  for (const [pattern, instead] of BY_NATURE) text = text.replaceAll(pattern, instead);
  return text
    .replaceAll(/\[([^[\]]*, [^[\]]*)\]/g, (_, list: string) => `[${list.split(', ').sort().join(', ')}]`)
    .trim();
}

/** Sorts the lines, if their order is random. */
export function sorted(plain: string): string {
  return plain.split('\n').sort().join('\n');
}

/** Removes the reason from errors: each kind of controller has its own words. */
export function withoutReasons(plain: string): string {
  return plain
    .replaceAll(/(errors\.\w+Exception): .*/g, '$1')
    .replaceAll(/(Error while executing [\w ]+ :|for broker ID \d+ failed:|Could not \w+ \S+ to \d+\.) .*/g, '$1');
}

/** Removes the leader, offsets and the order of the voters, which are random. */
export function plainQuorum(plain: string): string {
  return sorted(plain.replaceAll(/\b\d+\b/g, 'N'));
}
