/** Finds the commands of `quorate` in a text, and checks that they and their flags exist. */
import { run } from '../cli/run-in-process.ts';

/** `quorate topics create --topic t`, in backquotes, in a shell, or in a comment. */
const COMMAND = /(?<![\w/.-])quorate((?: [a-z][a-z-]*)+)((?: +-[^\s`|)"#]+(?: [^\s`|)"#-][^\s`|)"#]*)?)*)/g;

/** The problems of the commands in the text. The first word that is not a command ends the search for subcommands. */
export async function wrongCommands(text: string): Promise<readonly string[]> {
  const wrong: string[] = [];
  for (const [whole, words = '', flags = ''] of text.matchAll(COMMAND)) {
    const help = await helpOf(words.trim().split(' '));
    if (help === null) wrong.push(whole);
    for (const [flag] of flags.matchAll(/(?<= )--?[a-z][a-z-]*/g)) {
      if (help !== null && !new RegExp(`(^|[ ,])${flag}[ ,=\n]`, 'm').test(help)) wrong.push(`${whole}: ${flag}`);
    }
  }
  return wrong;
}

/** The help of the command that the first words name; null: the first word is not a command. */
async function helpOf(words: readonly string[]): Promise<string | null> {
  let help: string | null = null;
  for (let count = 1; count <= words.length; count++) {
    const { exitCode, out } = await run([...words.slice(0, count), '--help']);
    if (exitCode !== 0 || !out.startsWith(`Usage: quorate ${words.slice(0, count).join(' ')} `)) return help;
    help = out;
  }
  return help;
}
