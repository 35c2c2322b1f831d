/** `quorate completion bash` prints the completion script of a shell. The script calls the hidden command `complete`. */

import type { Command } from '@commander-js/extra-typings';
import { QuorateError } from '../base/error.ts';
import type { CliContext } from './cli-context.ts';
import type { CliIo } from './cli-io.ts';
import { withAdmin } from './cluster-access.ts';
import type { Completion } from './completion.ts';
import { COMPLETION_SCRIPTS, FILES, SHELLS } from './completion-scripts.ts';
import { argument, type GlobalOptions } from './options.ts';

/** Short, because users wait for it after pressing Tab. */
const TOPICS_TIMEOUT_SECONDS = 1;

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
      for (const line of await linesOf(io, complete(program, words), words.at(-1) ?? '')) io.out(`${line}\n`);
    });
}

async function linesOf(io: CliIo, completion: Completion, typed: string): Promise<readonly string[]> {
  switch (completion.kind) {
    case 'files':
      return [FILES];
    case 'words':
      return completion.suggestions.map(({ value, description }) => `${value}\t${description}`);
    case 'topics': {
      const names = await topicNames(io, completion.options);
      return names
        .map((name) => completion.prefix + name)
        .filter((name) => name.startsWith(typed === '=' ? '' : typed));
    }
  }
}

async function topicNames(io: CliIo, options: GlobalOptions): Promise<readonly string[]> {
  try {
    const { topics } = await withAdmin(io, { ...options, timeout: TOPICS_TIMEOUT_SECONDS }, (admin) =>
      admin.execute({ kind: 'ListTopics', consistency: 'local' }),
    );
    return topics.map(({ name }) => name);
  } catch (thrown) {
    // Without a cluster, or with a wrong option, there are no suggestions. The command itself will report the problem.
    if (thrown instanceof QuorateError) return [];
    throw thrown;
  }
}
