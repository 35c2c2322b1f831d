/** A request that the console of another controller forwards is decided with the rights of that console's user. */
import { errorOf } from '../../base/error.ts';
import { onCluster } from '../../schema/commands/needs.ts';
import type { ConsoleUser } from '../../schema/request-context.ts';
import { type Caller, decide } from './caller.ts';

const CLUSTER_ACTION = onCluster('CLUSTER_ACTION');

/** The user that `sender` names. Throws unless the sender may name one, which takes the same right as an Envelope. */
export async function consoleUserOf(
  sender: Caller,
  { principal, address, serializedPrincipal }: ConsoleUser,
): Promise<Caller> {
  // Without logins, a voter needs no ACL. It then has the same principal as its users, and its own rights count.
  const refusal = await decide(sender, 'Envelope', (caller) =>
    caller.isAnonymous && !caller.aclsAllow(CLUSTER_ACTION)
      ? 'own rights'
      : caller.authorizeRequest('Envelope', 'controller'),
  );
  if (refusal === 'own rights') return sender;
  if (refusal !== null) throw errorOf(refusal);
  const host = address.slice(0, address.lastIndexOf(':'));
  return sender.onBehalfOf(principal, host, serializedPrincipal || null).atConsole();
}
