/**
 * Finds out which client has caused which records, because the log does not say. Each request carries a mark, which the
 * product copies along without seeing it. The two methods that turn a request into records are watched for that mark.
 * They run unchanged, and lie behind all checks of rights.
 */
import { ControllerCore } from '../../../src/controller/controller.ts';
import { Raft } from '../../../src/raft/raft.ts';
import type { Call } from './calls.ts';
import type { WriteOracle } from './write-oracle.ts';

const AUTHOR = Symbol('author');

interface Author {
  readonly call: Call;
  /** The present epoch of the controller that has got the request. */
  readonly epoch: () => number;
}

export function withAuthor<T extends object>(request: T, author: Author): T {
  return { ...request, [AUTHOR]: author };
}

function authorOf(request: object): Author {
  if (!(AUTHOR in request)) throw new Error(`a request has lost its mark: ${JSON.stringify(request)}`);
  return request[AUTHOR] as Author;
}

/** Reports the authors of all writes to the oracle while `run` runs. */
export function watchAuthors(oracle: WriteOracle, run: () => void): void {
  const { execute } = ControllerCore.prototype;
  const { changeVoters } = Raft.prototype;
  ControllerCore.prototype.execute = function (command, now, nextOffset, client) {
    const outcome = execute.call(this, command, now, nextOffset, client);
    const { call, epoch } = authorOf(command);
    oracle.decided(call, epoch(), nextOffset, outcome);
    return outcome;
  };
  Raft.prototype.changeVoters = function (change, dryRun, nowMs) {
    const result = changeVoters.call(this, change, dryRun, nowMs);
    const { call, epoch } = authorOf(change);
    if (result.kind === 'appended') oracle.changedVoters(call, epoch(), result.baseOffset);
    return result;
  };
  try {
    run();
  } finally {
    ControllerCore.prototype.execute = execute;
    Raft.prototype.changeVoters = changeVoters;
  }
}
