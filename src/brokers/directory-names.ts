/**
 * The names of a broker's log directories. Kafka compares them as texts. It reports `/b/` as `/b`, and `./c` as
 * `/work/./c`, and accepts orders only under these names. Users may write any form.
 */
import { isAbsolute, resolve } from 'node:path/posix';

/** A relative path names no directory, because the broker's working directory is not known. */
export function isSameDirectory(one: string, other: string): boolean {
  return isAbsolute(one) && isAbsolute(other) && resolve(one) === resolve(other);
}

/** The name under which the broker reports this directory; `given` itself, if it reports no such directory. */
export function reportedPath(directories: readonly { readonly path: string }[], given: string): string {
  const paths = directories.map(({ path }) => path);
  return paths.includes(given) ? given : (paths.find((path) => isSameDirectory(path, given)) ?? given);
}
