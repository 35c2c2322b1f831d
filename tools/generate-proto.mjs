// Generates the messages of the example log broker from its .proto file, with protobufjs. The code is beside that file,
// as it would be in a separate project. `node tools/generate-proto.mjs --check` fails if the committed output is not
// current.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const EXAMPLE = join('examples', 'log-broker');
const check = process.argv.includes('--check');
const out = check ? mkdtempSync(join(tmpdir(), 'quorate-gen-')) : join(EXAMPLE, 'gen');

execFileSync(
  join('node_modules', '.bin', 'pbjs'),
  [
    ...['-t', 'static-module', '-w', 'esm', '--dts', '--force-long', '--null-semantics', '--no-verify', '--no-convert'],
    ...['--no-delimited', '--no-typeurl', '-r', 'logbroker', '-o', join(out, 'log-broker.js')],
    join(EXAMPLE, 'proto', 'log_broker.proto'),
  ],
  { stdio: 'inherit' },
);

if (check) {
  const stale = ['log-broker.js', 'log-broker.d.ts'].filter(
    (name) => !readFileSync(join(out, name)).equals(readFileSync(join(EXAMPLE, 'gen', name))),
  );
  rmSync(out, { recursive: true });
  if (stale.length > 0) {
    console.error(
      `${stale.join(', ')}: not what log_broker.proto generates; run npm run generate and commit the result`,
    );
    process.exit(1);
  }
}
