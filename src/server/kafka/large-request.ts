/** Decodes a request that is not small, if the permissions of its client allow its size. */
import { type Failure, isFailure } from '../../base/error.ts';
import { decodeRequest, decodeRequestUpTo, type Request } from '../../net/kafka/wire/frames.ts';
import { type Caller, consulted } from '../access/caller.ts';
import { pluginsFor } from './consult-plugins.ts';
import type { Context } from './serving.ts';

interface Outcomes {
  serve(whole: Request): void;
  refuse(why: Failure): void;
  /** A step has thrown after Java plug-ins were consulted. Without them, the exception reaches the caller. */
  disconnect(): void;
}

/** `beginning`: as much of the request in `frame` as is small. */
export function decodeLargeRequest(beginning: Request, frame: Uint8Array, context: Context, then: Outcomes): void {
  const decodeFor = (caller: Caller | null): void => {
    const allowance = caller?.allowanceFor(beginning.api) ?? null;
    if (allowance === null) then.serve(decodeRequest(frame));
    else if (isFailure(allowance)) then.refuse(allowance);
    else {
      const { request, isWhole } = decodeRequestUpTo(frame, allowance.limit);
      if (isWhole) then.serve(request);
      else then.refuse(allowance.refuse());
    }
  };
  const { caller } = context;
  if (caller?.consult === undefined) {
    decodeFor(caller);
    return;
  }
  const { head, after } = pluginsFor(beginning, context, then.disconnect);
  after(
    consulted(caller, head, (client) => client.allowanceFor(beginning.api)),
    decodeFor,
  );
}
