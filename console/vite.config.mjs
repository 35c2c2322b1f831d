// Builds the page into dist/console/page, from where the controllers serve it (src/server/http/console-page.ts).
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

export default defineConfig({
  root: fileURLToPath(new URL('.//', import.meta.url)),
  logLevel: 'warn',
  build: {
    outDir: '../dist/console/page',
    emptyOutDir: true,
    target: 'es2022',
    license: { fileName: 'LICENSES.md' },
    // The page may load nothing from data: addresses.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
  },
  worker: { format: 'es' },
});
