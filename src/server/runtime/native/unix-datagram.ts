/** Sends datagrams to a Unix socket, which Node cannot do by itself. This needs no new process or thread. */
import { closeSync } from 'node:fs';
import { IS_LINUX } from '../../../base/platform.ts';
import { loadKoffi } from './koffi.ts';

const AF_UNIX = 1;
const SOCK_DGRAM = 2;
const SOCK_NONBLOCK = 0o4000;
const SOCK_CLOEXEC = 0o2000000;

/** `address`: a path, or an abstract name after `@`. Returns whether the text was sent. Never waits. */
export type DatagramSender = (address: string, text: string) => boolean;

/** null: this is not Linux, or koffi is missing. */
export function loadDatagramSender(): DatagramSender | null {
  if (!IS_LINUX) return null;
  try {
    const libc = loadKoffi().load(null);
    const openSocket = libc.func('int socket(int, int, int)');
    const sendTo = libc.func('long sendto(int, void *, size_t, int, void *, int)');
    return (address, text) => {
      const socket = openSocket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
      if (socket < 0) return false;
      const family = new Uint8Array(Uint16Array.of(AF_UNIX).buffer);
      const target = Buffer.concat([family, Buffer.from(address.replace(/^@/, '\0'))]);
      const bytes = Buffer.from(text);
      const sentBytes = sendTo(socket, bytes, bytes.length, 0, target, target.length);
      closeSync(socket);
      return sentBytes >= 0;
    };
  } catch {
    // koffi is optional, and the caller has another way.
    return null;
  }
}
