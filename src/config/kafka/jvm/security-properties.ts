/** Reads the security properties in the file that `-Djava.security.properties` names, and in those that it includes. */
import { realpathSync } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { QuorateError, systemCodeOf } from '../../../base/error.ts';
import { readUserFile } from '../../../base/io/user-file.ts';
import { SECURITY_FILE_PROPERTY } from '../../../base/settings/kafka/java-table.ts';
import type { Environment } from '../../environment/placeholders.ts';
import { readProperties } from '../properties-text.ts';

/** The key by which Java 25 reads another file in its place. */
export const INCLUDE = 'include';
/** Java's own file has the defaults, which are no restriction of the operator's. */
const JAVAS_OWN = /^\$\{java\.home\}\/conf\/security\/java\.security$/;

export interface SecurityProperties {
  /** The last value of each property, and the file that has it. */
  readonly values: ReadonlyMap<string, { readonly value: string; readonly file: string }>;
  /** The includes that cannot be read from here, as they are written. */
  readonly unread: readonly { readonly include: string; readonly file: string }[];
}

/** Java starts without a first file that it cannot read, so such a file restricts nothing. */
export function securityProperties(system: ReadonlyMap<string, string>, environment: Environment): SecurityProperties {
  const values = new Map<string, { readonly value: string; readonly file: string }>();
  const unread: SecurityProperties['unread'][number][] = [];
  const ofJava: Environment = { '/': sep, 'java.home': environment.JAVA_HOME, 'user.home': environment.HOME };
  const expanded = (text: string): string =>
    text.replace(/\$\{([^}]*)\}/g, (_, name: string) => system.get(name) ?? ofJava[name] ?? '');

  /** `including`: the files that lead to this one. Java does not start if they form a circle. */
  const tryLoad = (location: string, including: readonly string[]): boolean => {
    const found = readFile(location);
    if (found === null || including.includes(found.file)) return false;
    const { file, text } = found;
    for (const { key, value } of readProperties(text)) {
      if (key !== INCLUDE) values.set(key, { value: value.trim(), file });
      else if (!JAVAS_OWN.test(value) && !tryLoad(resolve(dirname(file), expanded(value)), [...including, file]))
        unread.push({ include: value, file });
    }
    return true;
  };
  // With a second equals sign, the file replaces Java's own.
  const first = expanded(system.get(SECURITY_FILE_PROPERTY)?.replace(/^=/, '') ?? '');
  if (first !== '') tryLoad(first, []);
  return { values, unread };
}

/** Java resolves a relative include from the real place of a file, and not from a link to it. */
function readFile(location: string): { readonly file: string; readonly text: string } | null {
  try {
    const file = realpathSync(location.startsWith('file:') ? fileURLToPath(location) : location);
    return { file, text: readUserFile(file, 'config').toString('latin1') };
  } catch (thrown) {
    // Java would obey a file that is too large for Quorate, so it must not be ignored.
    if (thrown instanceof QuorateError || systemCodeOf(thrown) === null) throw thrown;
    return null;
  }
}
