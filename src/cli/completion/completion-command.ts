/**
 * `quorate completion bash` prints the completion script of a shell. The script calls the hidden command `complete`.
 */
import type { Command } from '@commander-js/extra-typings';
import type { CliContext } from '../cli-context.ts';
import { argument } from '../options.ts';
import { COMPLETION_SCRIPTS, SHELLS } from './completion-scripts.ts';

export function addCompletionCommands(program: Command, { io }: CliContext): void {
  program
    .command('completion')
    .description('print a completion script for your shell: source <(quorate completion bash)')
    .addArgument(argument('<shell>').choices(SHELLS))
    .action((shell) => io.out(COMPLETION_SCRIPTS[shell]));
  program
    .command('complete', { hidden: true })
    .argument('[words...]')
    .action(async (words) => {
      const { complete } = await import('./completion.ts');
      for (const line of await complete(io, program, words)) io.out(`${line}\n`);
    });
}
