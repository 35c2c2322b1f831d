/** Says whose code has thrown an exception in the bundled program. */
import { readFileSync } from 'node:fs';

/**
 * Whether the innermost caller outside of Node is a package. A wrong argument that Quorate's own code passes to Node is
 * Quorate's bug.
 */
export function isThrownInLibrary(stack: string): boolean {
  const frames = [...stack.matchAll(/(?:file:\/\/)?([^\s(]+):(\d+):\d+\)?$/gm)];
  const [, file, line] = frames.find(([, path]) => !path?.startsWith('node:')) ?? [];
  if (file === undefined) return frames.length > 0;
  if (!file.endsWith('.js') || file.includes('node_modules')) return file.includes('node_modules');
  // The bundler wraps each module of CommonJS in a function. Quorate has no such modules.
  const before = readFileSync(file, 'utf8').split('\n', Number(line));
  return (
    before.findLast((text) => /^(var|let|const|class|async|function) /.test(text))?.includes('__commonJS') ?? false
  );
}
