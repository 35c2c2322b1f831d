/**
 * Checks whether a process could listen at an address: one clear line at the start is better than a server that fails.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';

/**
 * Opens and closes a listener. Returns its port, or the error. `host` empty: every interface; `port` 0: any that is
 * free.
 */
export async function tryPort(host: string, port: number): Promise<number | NodeJS.ErrnoException> {
  const server = createServer().listen({ ...(host === '' ? {} : { host }), port, exclusive: true });
  try {
    await once(server, 'listening');
    const { port: bound } = server.address() as AddressInfo;
    await once(server.close(), 'close');
    return bound;
  } catch (thrown) {
    return thrown as NodeJS.ErrnoException;
  }
}

/** Why the address cannot be bound now; null: it can. */
export async function bindError(host: string, port: number): Promise<string | null> {
  const found = await tryPort(host, port);
  if (typeof found === 'number') return null;
  return found.code === 'EADDRINUSE' ? `port ${port} is in use` : found.message;
}
