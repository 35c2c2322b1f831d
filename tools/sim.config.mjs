// Bundles the simulator for `npm run sim`. That takes seconds, and compiling all tests would take half a minute.
import { defineConfig } from 'vite';

export default defineConfig({
  logLevel: 'error',
  build: {
    ssr: 'test/sim/main.ts',
    // Must be two levels deep, as src/base is, because the code finds other files by relative paths.
    outDir: 'dist-test/sim',
    target: 'node26',
    sourcemap: true,
    rolldownOptions: { output: { entryFileNames: 'main.js', codeSplitting: false } },
  },
});
