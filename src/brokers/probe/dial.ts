/** Opens a TCP connection, and says why that failed. Every probe of a port begins here. It sends no byte. */
import { connect, type Socket } from 'node:net';
import { systemCodeOf } from '../../base/error.ts';
import { PeerTimeout } from '../../base/io/peer-timeout.ts';
import type { Address } from '../../config/address.ts';
import { lookUpForSocket } from '../../net/channel/name-lookups.ts';

export type DialFailure =
  /** The machine responds, and nothing listens at the port. This shows that a process is gone. */
  | { readonly kind: 'refused'; readonly reason: string }
  /** The name is unknown, there is no route, or nothing responds. This shows nothing about the process. */
  | { readonly kind: 'unreachable'; readonly reason: string };

/** The caller must destroy the socket. Its errors are ignored, because each of them closes it. */
export type DialResult = { readonly kind: 'open'; readonly socket: Socket } | DialFailure;

/** Never rejects. `signal` ends the attempt, but not a connection that is open. */
export function dial({ host, port }: Address, timeoutMs: number, signal?: AbortSignal): Promise<DialResult> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, lookup: lookUpForSocket, autoSelectFamily: true });
    const finish = (result: DialResult): void => {
      timer.cancel();
      signal?.removeEventListener('abort', cancel);
      if (result.kind !== 'open') socket.destroy();
      resolve(result);
    };
    const cancel = (): void => finish({ kind: 'unreachable', reason: 'the attempt was cancelled' });
    const late = (): void => finish({ kind: 'unreachable', reason: `no response within ${timeoutMs} ms` });
    const timer = new PeerTimeout(timeoutMs, late);
    signal?.addEventListener('abort', cancel);
    socket.on('error', (error) => finish(failureOf(error)));
    socket.once('connect', () => {
      // The system may choose the very port that is dialled, which would keep the broker from binding it.
      const isLoop = socket.localPort === port && socket.localAddress === socket.remoteAddress;
      finish(isLoop ? { kind: 'refused', reason: 'ECONNREFUSED' } : { kind: 'open', socket });
    });
  });
}

/** Opens and closes a connection. null: that worked. */
export async function knock(address: Address, timeoutMs: number): Promise<DialFailure | null> {
  const result = await dial(address, timeoutMs);
  if (result.kind !== 'open') return result;
  result.socket.destroy();
  return null;
}

function failureOf(error: Error): DialFailure {
  const code = systemCodeOf(error);
  if (code === 'ECONNREFUSED' || code === 'ECONNRESET') return { kind: 'refused', reason: code };
  // A failed look-up has a code of Quorate, and a message that names the host.
  return { kind: 'unreachable', reason: 'syscall' in error || error.message === '' ? String(code) : error.message };
}
