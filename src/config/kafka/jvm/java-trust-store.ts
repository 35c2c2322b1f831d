/** Finds the trust store that Kafka's Java uses if its file names none. */
import { accessSync, constants, realpathSync, statSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { systemCodeOf } from '../../../base/error.ts';
import { referenceToStore } from '../../../base/file-reference.ts';
import type { Environment } from '../../environment/placeholders.ts';
import { javaProperties } from './java-properties.ts';

export const TRUST_STORE_PROPERTY = 'javax.net.ssl.trustStore';
/** With this value, Java reads a store that is no file, such as that of Windows. */
export const NO_FILE = 'NONE';

/** Returns a reference to the file, or {@link NO_FILE}; null: no property names one, and there is no Java. */
export function javaTrustStore(environment: Environment): string | null {
  const properties = javaProperties(environment);
  const named = properties.get(TRUST_STORE_PROPERTY);
  if (named === NO_FILE) return NO_FILE;
  const home = javaHome(environment);
  const inHome = (name: string): readonly string[] => (home === null ? [] : [join(home, 'lib', 'security', name)]);
  // Java falls back to cacerts also if the named file is missing.
  const path = [...(named ? [resolve(named)] : inHome('jssecacerts')), ...inHome('cacerts')].find(isReadableFile);
  const password = properties.get(`${TRUST_STORE_PROPERTY}Password`);
  if (path === undefined) return null;
  return password ? referenceToStore(path, password) : path;
}

/** That of the program which Kafka's scripts would start. */
function javaHome({ JAVA_HOME, PATH = '' }: Environment): string | null {
  const dirs = JAVA_HOME ? [join(JAVA_HOME, 'bin')] : PATH.split(delimiter);
  const program = dirs.map((dir) => join(dir, 'java')).find(isReadableFile);
  return program === undefined ? null : dirname(dirname(realpathSync(program)));
}

function isReadableFile(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return statSync(path).isFile();
  } catch (thrown) {
    if (systemCodeOf(thrown) === null) throw thrown;
    return false;
  }
}
