// Bundles the library's own modules into one file. Node needs over a second to load them one by one, in every program
// and test that imports Quorate. The dependencies stay packages of their own.
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

export default defineConfig({
  root: fileURLToPath(new URL('..', import.meta.url)),
  logLevel: 'error',
  publicDir: false,
  build: {
    ssr: 'src/index.ts',
    // Must be as deep in the package as dist/base, because the code finds other files by relative paths.
    outDir: 'dist/library',
    emptyOutDir: true,
    target: 'node26',
    minify: false,
    rolldownOptions: { output: { entryFileNames: '[name].js', chunkFileNames: '[name].js' } },
  },
});
