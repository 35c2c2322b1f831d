/** Sends requests and follows the log, as a controller's listeners do for their clients, and checks the results. */
import { isFailure } from '../../../src/base/error.ts';
import type { OffsetAndEpoch } from '../../../src/base/ids.ts';
import { ROLES } from '../../../src/base/roles.ts';
import type { Client } from '../../../src/controller/access/client.ts';
import { joinReplies, type ReadReply } from '../../../src/controller/query-steps.ts';
import type { Driver } from '../../../src/engine/driver/driver.ts';
import type { FollowSink, Sender } from '../../../src/engine/driver/ports.ts';
import { readBatchHeader } from '../../../src/schema/bytes/batch.ts';
import { withRequester } from '../../../src/server/access/requester.ts';
import type { SimNode } from '../world/node.ts';
import { between, chance } from '../world/random-streams.ts';
import type { AccessWorld } from './access-world.ts';
import { withAuthor } from './authors.ts';
import { type Call, callText, isRetry, type Result } from './calls.ts';
import { broken } from './invariants.ts';
import type { Request } from './requests.ts';
import { ResponseOracle } from './response-oracle.ts';
import { StreamOracle } from './stream-oracle.ts';
import { type User, userText } from './users.ts';

const LOOK_MS = 10;

export class Clients {
  readonly #world: AccessWorld;
  readonly #responses: ResponseOracle;

  constructor(world: AccessWorld) {
    this.#world = world;
    this.#responses = new ResponseOracle(world.history, world.counters);
  }

  /** Nothing happens if the controller is down. */
  send(user: User, node: SimNode, request: Request, onResult: (result: Result) => void = () => {}): void {
    const { driver, process } = node;
    if (driver === null) return;
    process?.run(() => {
      const call = { ...this.#world.visit(user, node), request };
      this.#world.trace?.(`sent ${callText(call)}`);
      this.#deliver(call, driver, (result) => {
        this.#world.trace?.(`${callText(call)} got ${JSON.stringify(result).slice(0, 300)}`);
        this.#world.check(node, () => this.#check(call, node, result));
        onResult(result);
      });
    });
  }

  #deliver(call: Call, driver: Driver, done: (result: Result) => void): void {
    const { request, user } = call;
    const sender: Sender = { principal: user.name, address: `${user.host}:1`, client: this.#clientOf(user) };
    const ofQuorum = (result: object | null): void =>
      done(result !== null && isFailure(result) ? { failure: result } : { reply: null });
    const author = { call, epoch: () => driver.inspect().raft.epoch };
    if (request.kind === 'DescribeQuorum') driver.describeQuorum(ofQuorum, request.consistency, sender);
    else if (request.kind === 'TransferLeadership')
      driver.transferLeadership(request.to, request.dryRun, ofQuorum, sender);
    else if (request.kind === 'ChangeVoters')
      driver.changeVoters(withAuthor(request.change, author), request.dryRun, ofQuorum, sender);
    else {
      let parts: ReadReply[] = [];
      driver.submit(
        withAuthor(withRequester({ ...user, isAnonymous: false }, request), author),
        (result) => {
          if (result.kind === 'failed') return done({ failure: result.failure });
          if (parts.length === 0) return done({ reply: result.reply });
          this.#world.counters.add('response.inParts');
          done({ reply: { ...result.reply, ...joinReplies([...parts, result.reply as ReadReply]) } as ReadReply });
        },
        sender,
        { begin: () => (parts = []), add: (part) => parts.push(part as ReadReply) },
      );
    }
  }

  #check(call: Call, node: SimNode, result: Result): void {
    const { history, counters } = this.#world;
    const { request, user } = call;
    const isLocal = 'consistency' in request && request.consistency === 'local';
    if (isRetry(result)) {
      if (!isLocal || !('failure' in result) || result.failure.code !== 'NOT_CONTROLLER') return;
      if (user.isSuper) throw broken('A8', `${callText(call)} must try again: ${result.failure.message}`);
      counters.add('response.notCaughtUp');
    } else if (request.kind === 'DescribeQuorum' && node.driver?.lag === 'no leader')
      // Operators must be able to find out why there is no leader, so the ACLs that the controller knows decide.
      counters.add('response.quorumWithoutLeader');
    else if (['DescribeQuorum', 'ChangeVoters', 'TransferLeadership'].includes(request.kind))
      this.#whenCommitted(node, (endOffset) => this.#responses.responded(call, result, endOffset));
    else this.#responses.responded(call, result, history.endOffset);
  }

  /**
   * The leader decides requests about the quorum on its newest ACLs, and may respond before those are committed. So the
   * check waits for that. If they are lost instead, the committed log cannot say what they were.
   */
  #whenCommitted(node: SimNode, check: (endOffset: number) => void): void {
    const world = this.#world;
    const { history, timeline, counters } = world;
    const view = node.view();
    const [endOffset, epoch] = view?.active === true ? [view.raft.logEndOffset, view.raft.epoch] : [0, 0];
    const look = (): void => {
      if (history.endOffset < endOffset || history.isInTransaction)
        timeline.after(1, 'look', node.id, () => world.check(node, look));
      else if (epoch === 0 || history.endEpoch === epoch) check(history.endOffset);
      else counters.add('response.ofLostLeadership');
    };
    look();
  }

  /** Follows the log for some time. The client is slow now and then. Returns null if the controller does not run. */
  follow(user: User, node: SimNode, position: OffsetAndEpoch | null, forMs: number): StreamOracle | null {
    const world = this.#world;
    const { timeline, trace } = world;
    const { driver, process } = node;
    if (driver === null || process === null || process.paused) return null;
    const oracle = new StreamOracle(world.visit(user, node), world.history, world.counters);
    const random = world.streams.stream('streams');
    const name = `the stream of ${userText(user)} at controller ${node.id}`;
    let isOpen = true;
    let snapshotOffset = 0;
    const take = (what: 'batches' | 'snapshot', endOffset: number): boolean => {
      trace?.(`${name} got ${what} up to ${endOffset}`);
      world.check(node, () => oracle.delivered(what, endOffset));
      if (chance(random, 0.95)) return true;
      timeline.after(between(random, 1, 100), 'resume', node.id, () => process.run(() => handle.resume()));
      return false;
    };
    const sink: FollowSink = {
      snapshotBegin: ({ offset }) => {
        snapshotOffset = offset;
        return take('snapshot', offset);
      },
      snapshotChunk: () => take('snapshot', snapshotOffset),
      snapshotEnd: () => true,
      batches: (batches) => {
        const last = batches.at(-1);
        return last === undefined || take('batches', readBatchHeader(last).endOffset);
      },
      failed: (why) => {
        isOpen = false;
        trace?.(`${name} ended: ${why.message}`);
        world.check(node, () => oracle.ended(why));
      },
    };
    const handle = driver.follow({ position, followerName: user.name, client: this.#clientOf(user) }, sink);
    const untilMs = timeline.nowMs + forMs;
    const look = (): void => {
      const view = node.view();
      if (!isOpen || view === null || node.process !== process) return;
      world.check(node, () => oracle.stillOpen(view, timeline.nowMs));
      if (timeline.nowMs < untilMs) timeline.after(LOOK_MS, 'look', node.id, look);
      else process.run(() => handle.cancel());
    };
    look();
    return oracle;
  }

  #clientOf({ name, host, isSuper, role }: User): Client {
    const roles = new Set(isSuper ? ROLES : role === null ? [] : [role]);
    return {
      principal: { name, subject: '', roles, isSuper, brokerId: null },
      host,
      rules: { kind: 'acls', allowsIfNoAcl: this.#world.plan.allowsEveryone },
      isOnOpenListener: false,
      isCurrent: () => true,
      onRefusal: () => {},
    };
  }
}
