/**
 * The URL of a file in this package, given its path from the package's root. This module is as deep below the root as
 * the bundled program (`tools/program.config.mjs`), so the result is the same in both.
 */
export function packageFile(path: string): URL {
  return new URL(`../../${path}`, import.meta.url);
}
