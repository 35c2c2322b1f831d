/**
 * A process that makes one call of a checkout's AdminClient for each order, and reports how that has ended.
 * An exception that the library lets escape ends it, as it would end a user's program.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Library from '../../../src/index.ts';
import { CALLS, type CallName } from './library-calls.ts';

export interface Order {
  readonly id: number;
  readonly call: CallName;
  readonly options: Library.AdminClientOptions;
}

export interface Result {
  readonly id: number;
  /** That of an error without a code; null: the call has succeeded, or failed with a QuorateError. */
  readonly stack: string | null;
}

const library: typeof Library = await import(pathToFileURL(join(process.argv[2] ?? '', 'dist', 'index.js')).href);

async function carryOut({ id, call, options }: Order): Promise<void> {
  const admin = library.AdminClient.connect(options);
  const stack = await CALLS[call](admin, options.bootstrap[0] ?? '').then(
    () => null,
    (thrown: unknown) => (thrown instanceof library.QuorateError ? null : String((thrown as Error).stack ?? thrown)),
  );
  await admin.close();
  process.send?.({ id, stack } satisfies Result);
}

process.on('message', (order: Order) => void carryOut(order));
