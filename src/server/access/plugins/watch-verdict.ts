/** A Java authorizer can change its mind without any record in the log. So it is asked again about open streams. */
import type { Failure } from '../../../base/error.ts';
import { UNDECIDED } from '../../../controller/access/plugin-rights.ts';
import type { Containment } from '../../../net/budget/containment.ts';
import { failureOf } from '../../../schema/refuse.ts';
import { type Caller, decide } from '../caller.ts';

/** The pause between a verdict and the next request for one. */
export const VERDICT_INTERVAL_MS = 2_000;

/** Calls `ended` once if `check` refuses the client. `api` names the request. Returns a function that stops that. */
export function watchVerdict(
  caller: Caller | null,
  api: string,
  check: (caller: Caller) => Failure | null,
  ended: (why: Failure) => void,
  { fail }: Containment,
): () => void {
  if (caller?.consult === undefined) return () => {};
  let isStopped = false;
  const ask = async (): Promise<void> => {
    const refusal = await decide(caller, api, check).catch(failureOf);
    if (isStopped) return;
    if (refusal === null || refusal === UNDECIDED) timer.refresh();
    else ended(refusal);
  };
  const timer = setTimeout(() => ask().catch(fail), VERDICT_INTERVAL_MS).unref();
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
