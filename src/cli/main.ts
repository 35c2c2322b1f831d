/** The main program, which bin/quorate runs. */
import { standardFilesWritten } from '../server/runtime/standard-stream.ts';
import { EXIT_CODES } from './exit-codes.ts';
import { processIo } from './process-io.ts';
import { runCli } from './run-cli.ts';

// Node also exits when nothing keeps it alive. A command that has not finished by then must not look successful.
process.exitCode = EXIT_CODES.failed;
void runCli(process.argv.slice(2), processIo()).then(async (code) => {
  await standardFilesWritten();
  process.exit(code);
});
