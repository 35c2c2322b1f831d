/** Standard output and standard error for a process that must not wait for their readers. */

import { constants, fstatSync, openSync, writeSync } from 'node:fs';
import { systemCodeOf } from '../../base/error.ts';
import { NonBlockingOutput, type WriteSome } from './non-blocking-output.ts';

/** One per stream and process. Two would mix their lines. */
const OUTPUTS = new Map<number, NonBlockingOutput>();

/** When the process ends, buffered lines are written as far as the reader accepts them. */
export function standardStream(fd: 1 | 2): NonBlockingOutput {
  const open = OUTPUTS.get(fd);
  if (open !== undefined) return open;
  const output = new NonBlockingOutput(withoutWaiting(fd));
  OUTPUTS.set(fd, output);
  process.on('exit', () => output.finish());
  return output;
}

function withoutWaiting(fd: 1 | 2): WriteSome {
  const own = ownDescription(fd);
  return (bytes) => {
    try {
      return writeSync(own, bytes);
    } catch (thrown) {
      if (systemCodeOf(thrown) === 'EAGAIN') return 0;
      throw thrown;
    }
  };
}

/**
 * Whether writes block is a property of the open file. This process shares that with its parent, and other programs can
 * change it. So pipes and terminals are opened again, for this process alone. Where that is impossible, rely on Node,
 * which makes pipes and sockets non-blocking.
 */
function ownDescription(fd: 1 | 2): number {
  const stream = fd === 1 ? process.stdout : process.stderr;
  const { O_WRONLY, O_NONBLOCK, O_NOCTTY } = constants;
  try {
    if (stream.isTTY || fstatSync(fd).isFIFO())
      return openSync(`/proc/self/fd/${fd}`, O_WRONLY | O_NONBLOCK | O_NOCTTY);
  } catch {
    // There is no /proc, or the stream belongs to another user.
  }
  return fd;
}
