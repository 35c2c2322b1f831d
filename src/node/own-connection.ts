/** How a command on a node connects to the controllers: as the node itself does. */
import type { OpenAdminOptions } from '../client/admin.ts';
import { clientCredentials } from '../client/credentials.ts';
import { addressText } from '../config/address.ts';
import { quorateAddresses } from '../config/listeners.ts';
import type { ConfiguredNode } from './configured-node.ts';

const TIMEOUT_MS = 10_000;

export async function connectionOf({ controller, broker }: ConfiguredNode): Promise<OpenAdminOptions> {
  if (controller === null)
    return { bootstrap: broker.controllers.map(addressText), timeoutMs: TIMEOUT_MS, ...broker.controllerLogin() };
  const voters = controller.controllers.flatMap(({ endpoints }) => quorateAddresses(endpoints));
  const bootstrap = [...voters, ...controller.bootstrapServers.map(addressText)];
  return { bootstrap, timeoutMs: TIMEOUT_MS, ...(await clientCredentials({}, controller)) };
}
