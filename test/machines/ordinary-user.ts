/** Lets the nodes run without root, as they do in production. */
import { cpSync, realpathSync, unlinkSync } from 'node:fs';
import { type Command, runCommand, tryCommand } from './command.ts';

/** The user `nobody`. */
const ID = 65534;

export interface OrdinaryUser {
  /** The processes have CAP_SYS_PTRACE. */
  readonly canTrace: boolean;
}

/** Put this before a command. */
export function asOrdinaryUser({ canTrace }: OrdinaryUser): Command {
  const capabilities = canTrace ? ['--inh-caps=+sys_ptrace', '--ambient-caps=+sys_ptrace'] : [];
  return ['setpriv', `--reuid=${ID}`, `--regid=${ID}`, '--clear-groups', ...capabilities];
}

/** Why that user cannot run Java or the program `quorate`, as in a checkout in root's home; null: it can. */
export function ordinaryUserProblem(user: OrdinaryUser, program: string): string | null {
  const commands = [
    ['java', '-version'],
    [program, '--version'],
  ];
  const failed = commands.find((command) => !tryCommand([...asOrdinaryUser(user), ...command]).isOk);
  return failed === undefined ? null : `an ordinary user cannot run ${failed[0]}`;
}

/** `libs`: a link in `dir` to Kafka's libraries. They are in root's cache, so a copy replaces the link. */
export function giveToOrdinaryUser(dir: string, libs: string): void {
  const cached = realpathSync(libs);
  unlinkSync(libs);
  cpSync(cached, libs, { recursive: true });
  runCommand(['chown', '--recursive', `${ID}:${ID}`, dir]);
}
