/** A verdict of a Java authorizer can be outdated when its command is decided. Then it is asked again. */
import { UNDECIDED } from '../../../controller/access/plugin-rights.ts';
import type { ReplyParts, Sender, ServiceForClients } from '../../../engine/driver/ports.ts';
import type { Command } from '../../../schema/commands/commands.ts';
import type { CommandResult } from '../../../schema/descriptions.ts';

/** After so many attempts the client is told to try again. Each needs another change of the ACLs or the topics. */
const MAX_ATTEMPTS = 20;

export function submitAskingAgain(
  service: Pick<ServiceForClients, 'submit'>,
  command: Command,
  done: (result: CommandResult) => void,
  sender: Sender,
  parts?: ReplyParts,
): void {
  const rules = sender.client?.rules;
  if (rules?.kind !== 'plugin') {
    service.submit(command, done, sender, parts);
    return;
  }
  let attempts = 0;
  const attempt = (): void => {
    attempts++;
    service.submit(command, ended, sender, parts);
  };
  const ended = (result: CommandResult): void => {
    if (result.kind !== 'failed' || result.failure !== UNDECIDED || attempts >= MAX_ATTEMPTS) done(result);
    else rules.verdicts.askAgain((problem) => (problem === null ? attempt() : done({ ...result, failure: problem })));
  };
  attempt();
}
