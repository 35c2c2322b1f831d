/** Checks whether a stopped node can stand in for its Kafka controller, while the other nodes go on. */
import { stateError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import { checkIdentity, inDirectory, whileLocked } from '../../directories/format-node.ts';
import { KafkaFiles } from '../follower/kafka-files.ts';
import { readBesideKafka } from '../follower/kafka-log.ts';
import type { KafkaMetadata } from '../kafka-files/kafka-metadata.ts';
import type { VoterResponse } from '../stand-in/ask-voters.ts';
import { knownVoters } from '../stand-in/configured-voters.ts';
import { readForStandIn, refuseObstacles, whyNoStandIn } from '../stand-in/stand-in-steps.ts';
import {
  type AdoptionHost,
  type AdoptOptions,
  askOtherVoters,
  checkStopped,
  findSource,
  kafkaPidOrStopped,
  type Target,
  VOTERS_TIMEOUT_MS,
} from './adopted-target.ts';
import { flushLayout } from './node-layout.ts';
import { isStandIn, makeStandIn } from './stand-in-files.ts';

export type PreparedStandIn = NewStandIn | { readonly kind: 'alreadyStandIn'; carryOut(): void };

export interface NewStandIn {
  readonly kind: 'standIn';
  readonly found: KafkaMetadata;
  /** Only in a dry run: the process of Kafka on this node; null: none runs. */
  readonly kafkaPid: number | null;
  /** Why the node takes over at its start, as a clause; null: it stands in. */
  readonly takesOverBecause: string | null;
  carryOut(): void;
}

/** The part of `prepareAdoption` for `--rolling`. */
export async function prepareStandIn(
  io: AdoptionHost,
  target: Target,
  options: AdoptOptions,
): Promise<PreparedStandIn> {
  const { node, layout } = target;
  const { dryRun } = options;
  if (isStandIn(layout)) return { kind: 'alreadyStandIn', carryOut: () => flushLayout(layout) };
  const source = findSource(layout, true);
  const kafkaPid = kafkaPidOrStopped(target, dryRun);
  const { found, reason } = dryRun ? readBesideKafka(() => inspect(target, source)) : inspect(target, source);
  checkIdentity(found, { ...node, dir: source });
  refuseObstacles(found, node, 'Before the migration,');
  await options.checkStartable(found.clusterId);
  const responses = reason === null ? await askOtherVoters(io, node, found, VOTERS_TIMEOUT_MS) : [];
  checkResponses(io, target, responses);
  const hasBegun = responses.some(({ kind }) => kind === 'quorate');
  const takesOverBecause = reason ?? (hasBegun ? 'the take-over has begun on other nodes' : null);
  if (takesOverBecause === null) refuseObserver(target, found);
  const carryOut = (): void => whileLocked(layout.dir, () => makeStandIn(layout, () => checkStopped(target)));
  return { kind: 'standIn', found, kafkaPid, takesOverBecause, carryOut };
}

/** `reason`: why the node takes over at its start, as a clause; null: its files show none. */
function inspect({ node, layout }: Target, source: string): { found: KafkaMetadata; reason: string | null } {
  return inDirectory(source, (disk) => {
    const found = readForStandIn(disk, layout);
    KafkaFiles.check(disk);
    return { found, reason: whyNoStandIn(disk, found, node) };
  });
}

/** The broker of a stand-in takes its own node for the leader, which must be one of the voters in its metadata. */
function refuseObserver({ node, broker }: Target, { voters }: KafkaMetadata): void {
  if (broker === null || knownVoters(node, voters).some(({ id }) => id === node.nodeId)) return;
  const what = `controller ${node.nodeId} is not a voter of Kafka's quorum, so its broker cannot run beside a stand-in`;
  throw stateError(`${what}. Start Kafka again, and adopt this node after all voters, or make it a voter first`);
}

/** Throws if a voter rejects this node. One that is down only gets a warning, because the migration may be the cure. */
function checkResponses(io: AdoptionHost, { node }: Target, responses: readonly VoterResponse[]): void {
  const rejections = responses.filter((response) => response.kind === 'rejected');
  const [first] = rejections;
  if (first !== undefined) throw new QuorateError(first.code, rejections.map(({ message }) => message).join('\n'));
  for (const response of responses)
    if (response.kind === 'unreachable') io.err(`warning: a voter does not respond: ${response.message}\n`);
  // A stand-in gives no verdict by ACLs before it has heard a leader, and its response does not show that.
  const isUnsure = (each: VoterResponse): boolean =>
    each.kind === 'accepted' && each.isStandIn === true && each.leaderId === null;
  if (node.security.authorizer === 'acls' && responses.some(isUnsure)) {
    const what =
      "a stand-in knows no leader, so it cannot say whether the ACLs give this node's principal ClusterAction";
    io.err(`warning: ${what}. A super user needs no ACL. Otherwise, repeat the dry run when there is a leader\n`);
  }
}
