/**
 * The entry of the bundled program. It loads the other files together with V8's code cache, so that V8 does not compile
 * the same functions at each start. `tools/cache-code.mjs` writes the cache when the package is packed.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { Script } from 'node:vm';

interface Loaded {
  readonly script: Script;
  readonly module: { exports: unknown };
}

type Wrapper = (
  exports: unknown,
  require: (id: string) => unknown,
  module: object,
  file: string,
  folder: string,
) => void;

/** The cache of a file begins with its SHA-1. */
const CHECKSUM_BYTES = 20;
const FOLDER = dirname(fileURLToPath(import.meta.url));
const loadBuiltin = createRequire(import.meta.url);
const loaded = new Map<string, Loaded>();

/** Loads a file of the bundle, or a module of Node. */
function load(id: string): unknown {
  if (!id.startsWith('./')) return loadBuiltin(id);
  const known = loaded.get(id);
  if (known !== undefined) return known.module.exports;
  const file = join(FOLDER, id);
  const cachedData = readCache(id);
  const script = new Script(
    `(function (exports, require, module, __filename, __dirname) { ${readFileSync(file, 'utf8')}\n})`,
    {
      filename: file,
      ...(cachedData !== null && { cachedData }),
    },
  );
  const module = { exports: {} };
  loaded.set(id, { script, module });
  (script.runInThisContext() as Wrapper)(module.exports, load, module, file, FOLDER);
  return module.exports;
}

/**
 * Only the build of Node that wrote a cache may read it: another one with the same V8 would crash. The size of its
 * program distinguishes builds of the same version.
 */
const BUILD: string | null = buildOfNode();

function buildOfNode(): string | null {
  try {
    return `${process.version}-${process.arch}-${statSync(process.execPath).size}`;
  } catch {
    // This user may run Node's program but not see its size. The program starts without a cache.
    return null;
  }
}

function cacheOf(id: string): string {
  return join(FOLDER, `${id}.${BUILD}.cache`);
}

/** null: there is none, or it is damaged. V8 does not check it, and would crash. */
function readCache(id: string): Buffer | null {
  const file = cacheOf(id);
  if (BUILD === null || !existsSync(file)) return null;
  const bytes = readFileSync(file);
  const data = bytes.subarray(CHECKSUM_BYTES);
  return checksumOf(data).equals(bytes.subarray(0, CHECKSUM_BYTES)) ? data : null;
}

/** Writes the functions that this process has used, unless an earlier one has used more of the same file. */
function writeCache(): void {
  for (const [id, { script }] of loaded) {
    const data = script.createCachedData();
    if ((readCache(id)?.length ?? 0) < data.length) writeFileSync(cacheOf(id), Buffer.concat([checksumOf(data), data]));
  }
}

function checksumOf(data: Buffer): Buffer {
  return createHash('sha1').update(data).digest();
}

/**
 * Lets the heap double between two full garbage collections. After a quiet time V8 allows it to grow by only a fifth,
 * and a burst of commands then causes one collection after the other.
 */
function reduceGarbageCollection(): void {
  setFlagsFromString('--heap-growing-percent=100');
}

/**
 * V8 drops the bytecode of functions that have not run for a while, also that from the cache. On a quiet controller,
 * each rare write and each fail-over would then begin with compiling. Keeping it takes about 3 MiB.
 */
function keepBytecode(): void {
  setFlagsFromString('--no-flush-bytecode');
}

// V8 accepts a cache only with the flags that it was written with.
keepBytecode();
reduceGarbageCollection();
if (BUILD !== null && process.env.CACHE_CODE === 'true') process.once('exit', writeCache);
load('./cli.js');
