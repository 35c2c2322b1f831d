/** The option `--consistency`, for all commands that read metadata. */

import type { Admin } from '../../client/admin.ts';
import type { QueryReply, ReadCommand, Replies } from '../../schema/commands/commands.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import type { CliIo } from '../cli-io.ts';
import type { OptionsOf } from '../command.ts';
import { option } from '../options.ts';
import { withAdmin } from './cluster-access.ts';

export const CONSISTENCY = option(
  '--consistency <which>',
  'linearizable (the default): the answer is up to date; local: any controller answers from its own copy of the ' +
    'metadata, which may be out of date, but this works even if the quorum has no leader',
).choices(['linearizable', 'local']);

/** The options of commands that read metadata. */
export type ReadOptions = OptionsOf<[typeof CONSISTENCY]>;

/** Connects for one read. */
export function ask<C extends ReadCommand>(io: CliIo, options: ReadOptions, query: C): Promise<Replies[C['kind']]> {
  return withAdmin(io, options, (admin) => askOn(io, admin, options, query));
}

/** Sends a read, and says which controller responded if it was not the leader. */
export async function askOn<C extends ReadCommand>(
  io: CliIo,
  admin: Admin,
  options: ReadOptions,
  query: C,
): Promise<Replies[C['kind']]> {
  const reply = await admin.execute({ ...query, ...queryOptionsOf(options) });
  printReadFrom(io, options, reply);
  return reply;
}

/** Passes on the pages of a long read, and says which controller has sent the first. */
export async function* notingReadFrom<R extends QueryReply>(
  io: CliIo,
  options: ReadOptions,
  pages: AsyncIterable<R>,
): AsyncGenerator<R, void> {
  let isFirst = true;
  for await (const page of pages) {
    if (isFirst) printReadFrom(io, options, page);
    isFirst = false;
    yield page;
  }
}

/** For a local read, prints on standard error which controller answered and how old its state is. */
export function printReadFrom(io: CliIo, { consistency }: ReadOptions, { readFrom }: QueryReply): void {
  if (consistency !== 'local') return;
  if (readFrom === undefined) {
    io.err("note: the active controller answered, because it does not support '--consistency local'\n");
    return;
  }
  const { nodeId, endOffset, msSinceLeader } = readFrom;
  const heard =
    msSinceLeader === null
      ? 'it has found no leader since it started'
      : msSinceLeader === 0
        ? 'it leads'
        : `it last heard from the leader ${msSinceLeader} ms ago`;
  io.err(`note: state of controller ${nodeId} at offset ${endOffset}; ${heard}\n`);
}
