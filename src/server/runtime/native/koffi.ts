/** Loads koffi, the optional dependency through which Quorate makes the system calls that Node lacks. */
import { createRequire } from 'node:module';

type NativeFunction = (...args: readonly (number | string | object | null)[]) => number;

/** What is used of koffi. Its own types are missing where it is not installed. */
export interface Koffi {
  load(path: null): {
    func(declaration: string): NativeFunction;
    func(name: string, result: string, parameters: readonly unknown[]): NativeFunction;
  };
  struct(fields: Readonly<Record<string, string>>): unknown;
  pointer(type: unknown): unknown;
  sizeof(type: unknown): number;
  /** Any later call into Node may overwrite it. */
  errno(): number;
}

/** Throws if koffi is not installed, or does not run on this machine. */
export function loadKoffi(): Koffi {
  return createRequire(import.meta.url)('koffi') as Koffi;
}
