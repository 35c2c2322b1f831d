/**
 * Ends Quorate's quorum from the stopped node that runs Kafka first. It may be interrupted at any step, and run again.
 *
 * Invariants:
 * 1. No node is changed unless all other voters have said that they can take part.
 * 2. It resolves only if all other voters are stand-ins, and none of their brokers knows a leader any more.
 * 3. It resolves only if a majority would vote for this node's log.
 * 4. It does not end a quorum in which it sees a fenced leader.
 */

import { stateError } from '../../base/common-errors.ts';
import { type Failure, isFailure, QuorateError } from '../../base/error.ts';
import type { Host } from '../../base/host.ts';
import type { OffsetAndEpoch } from '../../base/ids.ts';
import type { Admin } from '../../client/admin.ts';
import { addressText } from '../../config/address.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { HandBackProgress } from '../../schema/hand-back.ts';
import type { KafkaVoter } from '../follower/ports.ts';
import { fencedLeadersText } from '../kafka-files/unfinished-work.ts';
import { type AskNode, isSilence, refusalText } from './ask-nodes.ts';

const POLL_MS = 100;
/** For each of the steps. The conversion of a large log takes longest. */
export const STEP_TIMEOUT_MS = 60_000;

export interface EndedQuorum {
  readonly clusterId: string;
  readonly nodeId: number;
  /** The voters without this node. */
  readonly others: readonly KafkaVoter[];
}

type QuorumAdmin = Pick<Admin, 'describeQuorum' | 'transferLeadership' | 'execute'>;

export interface EndQuorumPorts extends Pick<Host, 'monotonicMs' | 'pause'> {
  readonly ask: AskNode;
  /** Runs `work` with a client of Quorate's controllers. */
  withAdmin<T>(work: (admin: QuorumAdmin) => Promise<T>): Promise<T>;
  /** Runs this node's controller, without its broker, until `work` has ended. */
  withOwnController(work: () => Promise<void>): Promise<void>;
  /** Reads the end of this node's log from its files. */
  ownEnd(): OffsetAndEpoch;
}

interface Asked {
  readonly id: number;
  readonly result: HandBackProgress | Failure;
}

const AGAIN = 'Run this command again. To stay with Quorate, start `quorate server` on this node';

/** Throws with one line for each node that cannot take part. Returns whether Quorate's quorum still has a majority. */
export async function checkOtherVoters(ports: EndQuorumPorts, quorum: EndedQuorum): Promise<boolean> {
  const asked = await askAll(ports, quorum, true);
  const problems = asked.flatMap(({ id, result }) => (isFailure(result) ? [refusalText(id, result)] : []));
  if (problems.length > 0)
    throw stateError(['a rolling hand-back needs all other voters. Nothing was changed.', ...problems].join('\n'));
  const controllers = asked.filter((each) => stepOf(each) === 'CONTROLLER').length;
  if (controllers === quorum.others.length) await refuseOtherMembers(ports, quorum);
  return controllers + 1 >= majorityOf(quorum.others.length + 1);
}

/** When it resolves, Kafka may start on this node. */
export async function endQuorum(ports: EndQuorumPorts, quorum: EndedQuorum): Promise<void> {
  const turnOthers = async (): Promise<void> => {
    await untilAll(ports, quorum, 'has not become a stand-in', (step) => step !== 'CONTROLLER');
  };
  if (await checkOtherVoters(ports, quorum))
    await ports.withOwnController(async () => {
      await takeLead(ports, quorum);
      await untilNoFencedLeader(ports);
      await turnOthers();
    });
  else await turnOthers();
  const ready = await untilAll(
    ports,
    quorum,
    'has a broker that has not noticed the change',
    (step) => step === 'READY',
  );
  const own = ports.ownEnd();
  const isAhead = ({ endEpoch, endOffset }: HandBackProgress): boolean =>
    endEpoch > own.epoch || (endEpoch === own.epoch && endOffset > own.offset);
  const ahead = ready.flatMap(({ id, result }) => (!isFailure(result) && isAhead(result) ? [id] : []));
  if (quorum.others.length + 1 - ahead.length >= majorityOf(quorum.others.length + 1)) return;
  const what = `Kafka could not be elected here, because these nodes have newer records: ${ahead.join(', ')}`;
  throw stateError(`${what}. Start \`quorate server\` on this node. Quorate then takes over, and you can begin again`);
}

/** The files of a stopped node may be old, and a controller without a vote would leave its broker without a leader. */
async function refuseOtherMembers(ports: EndQuorumPorts, { nodeId, others }: EndedQuorum): Promise<void> {
  // Without this node, a quorum of two has no leader.
  if (others.length < majorityOf(others.length + 1)) return;
  const { voters, observers } = await ports.withAdmin((admin) => admin.describeQuorum());
  const known = [nodeId, ...others.map(({ id }) => id)];
  if (voters.length !== known.length || voters.some(({ id }) => !known.includes(id))) {
    const what = `the voters are ${voters.map(({ id }) => id).join(', ')}, but the files of this node name others`;
    throw stateError(`${what}. Start \`quorate server\` here, and begin on a voter that has caught up`);
  }
  if (observers.length === 0) return;
  const what = `these controllers have no vote: ${observers.map(({ id }) => id).join(', ')}`;
  throw stateError(`${what}. Add them with \`quorate quorum add-controller\`, or run only a broker on their nodes`);
}

/** The leader's log is the newest, whatever it appends while the others leave. */
async function takeLead(ports: EndQuorumPorts, { nodeId }: EndedQuorum): Promise<void> {
  const endMs = ports.monotonicMs() + STEP_TIMEOUT_MS;
  await ports.withAdmin(async (admin) => {
    for (let problem = 'another node leads'; ; await ports.pause(POLL_MS)) {
      try {
        if ((await admin.describeQuorum()).leaderId === nodeId) return;
        await admin.transferLeadership(nodeId);
      } catch (thrown) {
        if (!(thrown instanceof QuorateError) || thrown.code === 'CLUSTER_AUTHORIZATION_FAILED') throw thrown;
        problem = thrown.message;
      }
      if (ports.monotonicMs() >= endMs) throw stateError(`this node has not become the leader: ${problem}. ${AGAIN}`);
    }
  });
}

/** Invariant 4. A broker that has crashed loses its leaderships at the end of its session. */
async function untilNoFencedLeader(ports: EndQuorumPorts): Promise<void> {
  const endMs = ports.monotonicMs() + STEP_TIMEOUT_MS;
  await ports.withAdmin(async (admin) => {
    for (; ; await ports.pause(POLL_MS)) {
      const { brokers } = await admin.execute({ kind: 'DescribeBrokers', brokerIds: null });
      const ids = brokers.flatMap((each) =>
        !isFailure(each) && each.fenced && each.leaderCount > 0 ? each.brokerId : [],
      );
      if (ids.length === 0) return;
      if (ports.monotonicMs() >= endMs) throw stateError(`${fencedLeadersText(ids)}: repair it, or stop it. ${AGAIN}`);
    }
  });
}

/** Each request also renews the time for which a stand-in waits for Kafka. */
async function untilAll(
  ports: EndQuorumPorts,
  quorum: EndedQuorum,
  otherwise: string,
  isReached: (step: HandBackProgress['step']) => boolean,
): Promise<readonly Asked[]> {
  const endMs = ports.monotonicMs() + STEP_TIMEOUT_MS;
  for (; ; await ports.pause(POLL_MS)) {
    const asked = await askAll(ports, quorum, false);
    for (const { id, result } of asked)
      if (isFailure(result) && !isSilence(result)) throw stateError(`${refusalText(id, result)}. ${AGAIN}`);
    const late = asked.find(({ result }) => isFailure(result) || !isReached(result.step));
    if (late === undefined) return asked;
    if (ports.monotonicMs() >= endMs) throw stateError(`node ${late.id} ${otherwise}: read its log. ${AGAIN}`);
  }
}

function askAll(
  { ask }: EndQuorumPorts,
  { clusterId, nodeId, others }: EndedQuorum,
  dryRun: boolean,
): Promise<readonly Asked[]> {
  const request = { clusterId, voterIds: [nodeId, ...others.map(({ id }) => id)], dryRun };
  return Promise.all(others.map(async ({ id, address }) => ({ id, result: await ask(addressText(address), request) })));
}

function stepOf({ result }: Asked): HandBackProgress['step'] | null {
  return isFailure(result) ? null : result.step;
}
