/**
 * Asks every known controller about itself: those of the command line or the configuration, and those that the leader
 * knows.
 */

import { QuorateError } from '../../base/error.ts';
import { addressText } from '../../config/address.ts';
import type { ControllerDescription, QuorumDescription } from '../../schema/descriptions.ts';
import { unresolvedNames } from '../unresolved-names.ts';
import type { HealthAdmin } from './health-admin.ts';
import { ResponseDeadline } from './response-deadline.ts';

/** An address where a controller is, or should be. */
export interface SurveyedController {
  readonly address: string;
  /** null: the id is not known. */
  readonly id: number | null;
  /** The controller's report about itself; a text: why there is none. */
  readonly status: ControllerDescription | string;
}

export interface Survey {
  /** Each controller that answers, once, followed by those that do not. */
  readonly controllers: readonly SurveyedController[];
  /** The quorum as the leader sees it; a text: why there is none. */
  readonly quorum: QuorumDescription | string;
}

/** Throws UNREACHABLE if no controller answers, CLUSTER_AUTHORIZATION_FAILED if some answer with a refusal. */
export async function surveyControllers(admin: HealthAdmin, bootstrap: readonly string[]): Promise<Survey> {
  const refusals: QuorateError[] = [];
  const deadline = new ResponseDeadline();
  const queried = await Promise.all(
    [...new Set(bootstrap)].map((address) => ask(admin, { address, id: null }, deadline, refusals)),
  ).finally(() => deadline.cancel());
  const reachable = queried.filter(({ status }) => typeof status !== 'string');
  if (reachable.length === 0) {
    const [refusal] = refusals;
    if (refusal !== undefined) throw refusal;
    const why = queried.map(({ status }) => status).join('; ');
    throw new QuorateError('UNREACHABLE', unresolvedNames(bootstrap) ?? `no controller answers (${why})`);
  }
  const knowsLeader = reachable.some(({ status }) => typeof status !== 'string' && status.leader !== null);
  const quorum = knowsLeader
    ? await orWhy(() => admin.describeQuorum(), isOtherCluster)
    : 'no controller that answers knows a leader';
  // Kafka's controllers do not speak this protocol, so it says nothing that they do not answer.
  if (typeof quorum !== 'string' && quorum.ledByKafka) return { controllers: eachOnce(reachable), quorum };
  const statuses = typeof quorum === 'string' ? [] : await askOthers(admin, queried, quorum);
  return { controllers: eachOnce([...queried, ...statuses]), quorum };
}

/** Whether only shadows and stand-ins answer, so that the quorum is one of Kafka's controllers. */
export function onlyFollowKafka(controllers: readonly SurveyedController[]): boolean {
  const statuses = controllers.flatMap(({ status }) => (typeof status === 'string' ? [] : [status]));
  return statuses.length > 0 && statuses.every(({ followsKafka }) => followsKafka);
}

/** Returns the message of a typed error as text. Errors that `passes` accepts are thrown. */
export async function orWhy<T>(
  work: () => Promise<T>,
  passes: (error: QuorateError) => boolean = () => false,
): Promise<T | string> {
  try {
    return await work();
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || passes(thrown)) throw thrown;
    return thrown.message;
  }
}

/** Whether the error is about the client, not about the controller. */
export function refusedCaller({ code }: QuorateError): boolean {
  return code === 'CLUSTER_AUTHORIZATION_FAILED';
}

function isOtherCluster({ code }: QuorateError): boolean {
  return code === 'INCONSISTENT_CLUSTER_ID';
}

/** Asks the members of the quorum that have not answered at other addresses. */
async function askOthers(
  admin: HealthAdmin,
  queried: readonly SurveyedController[],
  quorum: QuorumDescription,
): Promise<readonly SurveyedController[]> {
  const known = new Set(queried.map(({ id }) => id));
  const others = [...quorum.voters, ...quorum.observers].flatMap(({ id, endpoints }) => {
    const endpoint = endpoints.find(({ name }) => name === 'QUORATE');
    return endpoint === undefined || known.has(id) ? [] : [{ id, address: addressText(endpoint) }];
  });
  const before = new Map(queried.map((controller) => [controller.address, controller]));
  const deadline = new ResponseDeadline();
  deadline.start();
  return Promise.all(
    others.map(async ({ id, address }) => {
      const earlier = before.get(address);
      return earlier === undefined ? ask(admin, { address, id }, deadline) : { ...earlier, id };
    }),
  ).finally(() => deadline.cancel());
}

/** The first controller that responds starts the deadline for the others. */
async function ask(
  admin: HealthAdmin,
  { address, id }: Pick<SurveyedController, 'address' | 'id'>,
  deadline: ResponseDeadline,
  refusals: QuorateError[] = [],
): Promise<SurveyedController> {
  const request = orWhy(
    () => admin.describeCluster({ address }),
    (error) => {
      if (refusedCaller(error)) refusals.push(error);
      return false;
    },
  );
  const status = await deadline.race(request, address);
  if (typeof status === 'string') return { address, id, status };
  deadline.start();
  return { address, id: status.nodeId, status };
}

/**
 * Removes duplicates: a controller may have several addresses, and the id of a silent one may become known only later.
 */
function eachOnce(found: readonly SurveyedController[]): SurveyedController[] {
  const reachable = new Map<number | null, SurveyedController>();
  const silent = new Map<string, SurveyedController>();
  for (const controller of found) {
    if (typeof controller.status === 'string') silent.set(controller.address, controller);
    else reachable.set(controller.id, controller);
  }
  return [...reachable.values(), ...[...silent.values()].filter(({ id }) => id === null || !reachable.has(id))];
}
