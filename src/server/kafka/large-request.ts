/** Decodes a request that is not small in steps, if the permissions of its client allow its size. */
import { type Failure, isFailure } from '../../base/error.ts';
import { decodeRequestInSteps, type Request } from '../../net/kafka/wire/frames.ts';
import { orWireError, WireError } from '../../net/kafka/wire/wire-error.ts';
import { type Caller, consulted } from '../access/caller.ts';
import { pluginsFor } from './consult-plugins.ts';
import { type Context, inTurns } from './serving.ts';

interface Outcomes {
  serve(whole: Request): void;
  refuse(why: Failure): void;
  malformed(error: WireError): void;
  /** A step has thrown after Java plug-ins were consulted. Without them, the exception reaches the caller. */
  disconnect(): void;
}

/** `beginning`: as much of the request in `frame` as is small. */
export function decodeLargeRequest(beginning: Request, frame: Uint8Array, context: Context, then: Outcomes): void {
  const decodeFor = (caller: Caller | null): void => {
    const allowance = caller?.allowanceFor(beginning.api) ?? null;
    if (allowance !== null && isFailure(allowance)) {
      then.refuse(allowance);
      return;
    }
    inTurns(context, orWireError(decodeRequestInSteps(frame, allowance?.limit ?? null)), (result) => {
      if (result instanceof WireError) then.malformed(result);
      else if (result.isWhole || allowance === null) then.serve(result.request);
      else then.refuse(allowance.refuse());
    });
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
