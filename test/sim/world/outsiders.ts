/** Processes that send messages to controllers without being one of them. */

import { epoch, offset } from '../../../src/base/ids.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import type { CorrelationId } from '../../../src/raft/events.ts';
import type { RaftRequest } from '../../../src/raft/messages.ts';
import type { RegisterBrokerCommand } from '../../../src/schema/commands/commands.ts';
import { fetchRequest } from '../../fixtures/raft-messages.ts';
import { registerCommand } from '../../fixtures/records.ts';
import { durableQuorumState } from '../oracles/quorum-state-on-disk.ts';
import { type ClientOp, OUTSIDER_ID } from '../scenario.ts';
import { Client } from './actor.ts';
import { simEndpoint } from './network.ts';

/** An id that no broker of the cluster has. */
const FOREIGN_BROKER_ID = 999;

export type UnknownNodeOp = Extract<ClientOp, { kind: 'stranger' }>;

/** Sends requests of the quorum's protocol. It does not listen, so all answers are ignored. */
abstract class Outsider extends Client {
  readonly #transport = this.world.network.open(this.process);
  #correlationId = 1;

  protected send(node: number, request: RaftRequest): void {
    this.#transport.request(node, [this.world.addresses.of(node)], this.#correlationId++ as CorrelationId, request);
  }
}

/**
 * A client that does not belong to the cluster: a controller of another cluster, a controller that takes a node for
 * another voter (with another disk), or a broker of another cluster. Or an observer of this cluster that starts an
 * epoch. It sends one message when told to, and ignores all answers.
 */
export class UnknownNode extends Outsider {
  readonly #foreignClusterId = randomUuid(this.random);

  /** `nowEpoch` is the quorum's present epoch, so that the message can have a later one. */
  speak(op: UnknownNodeOp, nowEpoch: number): void {
    if (op.guise === 'broker') {
      this.world.rpc.connect(this.process, op.node, () => {}).call(this.#registration(), () => {});
      return;
    }
    this.send(op.node, this.#request(op, nowEpoch + op.epochsAhead));
  }

  #request({ node, guise: disguise, message }: UnknownNodeOp, inEpoch: number): RaftRequest {
    const head = {
      clusterId: disguise === 'otherCluster' ? this.#foreignClusterId : this.world.clusterId,
      // The id may belong to a node of this cluster, even to the receiver.
      replica: {
        id: disguise === 'withoutVote' ? OUTSIDER_ID : node + this.random.nextInt(2),
        directoryId: randomUuid(this.random),
      },
      incarnationId: randomUuid(this.random),
      epoch: epoch(inEpoch),
    };
    // A message from another cluster may be valid in all other respects.
    const voter = { id: node, directoryId: disguise !== 'otherVoter' ? null : randomUuid(this.random) };
    const endpoints = [simEndpoint(node + 1)];
    switch (message) {
      case 'Vote':
      case 'PreVote':
        return {
          ...head,
          kind: 'Vote',
          preVote: message === 'PreVote',
          voter,
          lastOffset: offset(1_000_000),
          lastOffsetEpoch: epoch(Math.max(0, inEpoch - 1)),
          endpoints,
        };
      case 'BeginQuorumEpoch':
        return { ...head, kind: 'BeginQuorumEpoch', voter, leaderEndpoints: endpoints };
      case 'EndQuorumEpoch':
        return { ...head, kind: 'EndQuorumEpoch', preferredCandidates: [] };
      case 'Fetch':
        return fetchRequest({
          ...head,
          fetchOffset: offset(1_000_000),
          lastFetchedEpoch: epoch(inEpoch),
          maxBytes: 1024,
          maxWaitMs: 0,
          endpoints,
        });
    }
  }

  #registration(): RegisterBrokerCommand {
    return registerCommand({
      clusterId: this.#foreignClusterId,
      brokerId: FOREIGN_BROKER_ID,
      incarnationId: randomUuid(this.random),
      logDirs: [randomUuid(this.random)],
    });
  }
}

/**
 * A process with the id of a voter, but on another disk. It asks for a vote that the real voter has already received,
 * and ignores all answers.
 */
export class Twin extends Outsider {
  /** Asks the first of `nodes` that voted for another node for the same vote. Returns false if there is none. */
  askAgain(nodes: readonly number[]): boolean {
    for (const node of nodes) {
      const quorumState = durableQuorumState(this.world.oracles, node);
      // Requests with the receiver's own id are rejected for that reason alone.
      if (quorumState.votedId === null || quorumState.votedId === node) continue;
      this.#ask(node, quorumState.votedId, quorumState.epoch);
      return true;
    }
    return false;
  }

  #ask(node: number, votedId: number, inEpoch: number): void {
    this.send(node, {
      kind: 'Vote',
      clusterId: this.world.clusterId,
      replica: { id: votedId, directoryId: randomUuid(this.random) },
      incarnationId: null,
      epoch: epoch(inEpoch),
      preVote: false,
      voter: { id: node, directoryId: null },
      // Everything except the disk is valid.
      lastOffset: offset(1_000_000),
      lastOffsetEpoch: epoch(inEpoch - 1),
      endpoints: [],
    });
  }
}
