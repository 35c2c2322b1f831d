/** Turns the calls of the transport into events of consensus. */
import type { RaftEvent } from '../../raft/events.ts';
import type { RaftInbox } from '../../raft/transport.ts';

export function raftInbox(post: (event: RaftEvent) => void): RaftInbox {
  return {
    request: (replyTo, request) => post({ kind: 'request', replyTo, request }),
    requestCancelled: (replyTo) => post({ kind: 'requestCancelled', replyTo }),
    response: (from, correlationId, response) => post({ kind: 'response', from, correlationId, response }),
    responseArriving: (from) => post({ kind: 'responseArriving', from }),
    responseInTransit: (fetch) => post({ kind: 'responseInTransit', fetch }),
    requestFailed: (to, correlationId) => post({ kind: 'requestFailed', to, correlationId }),
    connectionLost: (to) => post({ kind: 'connectionLost', to }),
  };
}
