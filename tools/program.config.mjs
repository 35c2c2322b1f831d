// Bundles the program behind bin/quorate, and the processes and threads that it starts: a few files replace the
// hundreds of modules that Node would find, read and compile one by one.
// Dynamic imports stay separate files, which only the commands that need them load.
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

export default defineConfig({
  root: fileURLToPath(new URL('..', import.meta.url)),
  logLevel: 'warn',
  publicDir: false,
  plugins: [
    {
      name: 'files-are-commonjs',
      generateBundle() {
        this.emitFile({ type: 'asset', fileName: 'package.json', source: '{"type": "commonjs"}\n' });
      },
    },
  ],
  ssr: { noExternal: true, target: 'node' },
  // The same WebAssembly, but in a script and not in a separate file.
  resolve: { alias: [{ find: /^@platformatic\/wasm-utils$/, replacement: '@platformatic/wasm-utils/bundled' }] },
  build: {
    ssr: true,
    // Must be as deep in the package as dist/cli, because the code finds other files by relative paths.
    outDir: 'dist/program',
    emptyOutDir: true,
    target: 'node26',
    // Stack traces in the log of a controller must have the names of functions.
    minify: false,
    license: { fileName: 'LICENSES.md' },
    rollupOptions: {
      // Leave out its unused parts. Otherwise, they would compile schemas at each start.
      treeshake: { moduleSideEffects: (id) => !id.includes('/@platformatic/kafka/') },
      // grpc-js needs it only to serve channelz and load reports, which Quorate does not.
      external: ['@grpc/proto-loader'],
      input: {
        main: 'src/cli/program-loader.ts',
        cli: 'src/cli/main.ts',
        'backup-worker': 'src/node/maintenance/backup/scheduled/backup-worker.ts',
        'log-reader-worker': 'src/node/broker-data/logs/log-reader-worker.ts',
        'kept-worker': 'src/node/broker-data/kept/kept-worker.ts',
        'broker-worker': 'src/brokers/console/broker-worker.ts',
        'relay-worker': 'src/node/supervisor/broker/relay/relay-worker.ts',
      },
      output: {
        format: 'cjs',
        // V8 keeps the source in memory, with two bytes for each character unless all of a file's fit in one.
        charset: 'ascii',
        comments: false,
        entryFileNames: '[name].js',
        chunkFileNames: '[name].js',
        // What every command needs, and what it needs to ask a controller: one file each, with all that these modules
        // import.
        codeSplitting: {
          groups: [
            { name: 'base', test: /src\/base\//, priority: 4 },
            // The relay's process needs this, and nothing else of the client.
            { name: 'channel-tls', test: /src\/net\/channel\/channel-tls\.ts$/, priority: 3 },
            { name: 'commands', test: /src\/cli\/(run-cli|process-io|consistency)\.ts$/, priority: 2 },
            { name: 'client', test: /src\/client\/admin-client\.ts$/, priority: 1 },
          ],
        },
      },
    },
  },
});
