/**
 * GET /api/brokers and /api/brokers/:id. Registrations come from this node's state. Only the active controller knows
 * the last contact of each broker, and why a broker is fenced or sick.
 */

import { isFailure, QuorateError } from '../../base/error.ts';
import { counted } from '../../base/text/sentences.ts';
import { orWhy } from '../../client/health/survey.ts';
import { addressText } from '../../config/address.ts';
import { REMEDIES, WAS_SHUT_DOWN } from '../../controller/brokers/explain-broker.ts';
import { type BrokerRegistration, brokerKindOf } from '../../metadata/brokers.ts';
import { demotionOf, demotionText } from '../../metadata/demotions.ts';
import type { FailedDirectory } from '../../schema/commands/brokers.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import { brokerStateOf } from '../metrics/row-counts.ts';
import type { BrokerDetail, BrokerList, BrokerRow } from './api.ts';
import { withCommandLine } from './command-line.ts';
import type { ConsoleReader } from './console-client.ts';
import type { Query } from './query.ts';
import { shared } from './shared-result.ts';

const FRESH_MS = 1_000;

interface Sessions {
  readonly brokers: ReadonlyMap<number, BrokerDescription>;
  /** Why the active controller did not answer; null: it did. */
  readonly problem: string | null;
}

export class BrokersView {
  readonly #client: ConsoleReader;
  readonly #sessions: () => Promise<Sessions>;

  constructor(client: ConsoleReader) {
    this.#client = client;
    this.#sessions = shared(FRESH_MS, () => this.#ask(), client.node.history);
  }

  /** Parameters `state`, `text`, `offset`, `limit`. */
  async list(query: Query): Promise<BrokerList> {
    const wanted = query.choice('state', ['unfenced', 'fenced', 'stopping']);
    const text = query.text('text').toLowerCase();
    const { offset, limit } = query.page();
    const { brokers, problem } = await this.#sessions();
    const fitting = this.#client.node.driver
      .inspect()
      .state.brokers.all()
      .filter((broker) => (wanted === null || brokerStateOf(broker) === wanted) && isFound(broker, text));
    return {
      total: fitting.length,
      items: fitting.slice(offset, offset + limit).map((broker) => this.#row(broker, brokers)),
      problem,
      ...withCommandLine(this.#client.node, 'brokers', 'list'),
    };
  }

  /** Throws BROKER_ID_NOT_REGISTERED. */
  async describe(id: number): Promise<BrokerDetail> {
    const { brokers, problem } = await this.#sessions();
    const broker = this.#client.node.driver.inspect().state.brokers.get(id);
    if (broker === undefined) throw new QuorateError('BROKER_ID_NOT_REGISTERED', `broker ${id} is not registered`);
    return {
      broker: this.#row(broker, brokers),
      incarnationId: broker.incarnationId,
      features: broker.features.map(({ name, minVersion, maxVersion }) => ({ name, min: minVersion, max: maxVersion })),
      directories: broker.logDirs,
      problem,
      ...withCommandLine(this.#client.node, 'brokers', 'describe', '--id', String(id)),
    };
  }

  async #ask(): Promise<Sessions> {
    const reply = await orWhy(() => this.#client.execute({ kind: 'DescribeBrokers', brokerIds: null }));
    if (typeof reply === 'string') {
      const problem = `The active controller does not answer, so the last contact of brokers and the reasons for fencing are missing (${reply}).`;
      return { brokers: new Map(), problem };
    }
    const known = reply.brokers.flatMap((broker) => (isFailure(broker) ? [] : [[broker.brokerId, broker] as const]));
    return { brokers: new Map(known), problem: null };
  }

  #row(broker: BrokerRegistration, sessions: Sessions['brokers']): BrokerRow {
    const { brokerId: id, brokerEpoch, listeners, logDirs, rack } = broker;
    const { state } = this.#client.node.driver.inspect();
    const { partitions } = state;
    const demotion = demotionOf(state, id);
    const { brokerSessionTimeoutMs: sessionTimeoutMs } = this.#client.node.config.timers;
    const its = sessions.get(id);
    // The broker may have registered again since then.
    const session = its?.brokerEpoch === brokerEpoch ? its : null;
    const leads = partitions.leadsOf(id);
    return {
      id,
      state: brokerStateOf(broker),
      reason: reasonOf(broker, session, leads, this.#client.node.metrics.survey.failedDirectories()),
      msSinceLastContact: session?.msSinceLastContact ?? null,
      sessionTimeoutMs,
      rack,
      brokerEpoch,
      kind: brokerKindOf(broker),
      listeners: listeners.map((listener) => `${listener.name}://${addressText(listener)}`),
      directories: logDirs.length,
      leads,
      inIsrs: partitions.inIsrOf(id),
      ...(demotion !== null && { demotion: demotionText(demotion) }),
      ...(its?.sickness !== undefined && { sickness: its.sickness }),
      ...(session?.diskSpace !== undefined && { diskSpace: session.diskSpace }),
    };
  }
}

/** `text` is in lower case. */
function isFound({ brokerId, rack, listeners }: BrokerRegistration, text: string): boolean {
  const texts = [String(brokerId), rack ?? '', ...listeners.map((listener) => addressText(listener))];
  return texts.some((one) => one.toLowerCase().includes(text));
}

/** Why the broker does not serve, or only in part; null: it serves. The broker's explanation has the remedies. */
function reasonOf(
  broker: BrokerRegistration,
  session: BrokerDescription | null,
  leads: number,
  failed: readonly FailedDirectory[],
): string | null {
  const { brokerId, fenced, inControlledShutdown } = broker;
  if (!fenced) {
    if (inControlledShutdown) return `it is shutting down, and still leads ${leads} partitions: others take them over`;
    const replicas = failed.find((one) => one.brokerId === brokerId)?.replicas;
    return replicas === undefined ? null : `a log directory has failed, with ${counted(replicas, 'replica')} in it`;
  }
  if (session === null) return 'only the active controller knows why';
  const why = session.fencedReason ?? 'it was fenced a moment ago';
  return inControlledShutdown || why === WAS_SHUT_DOWN ? `${why}; ${part(REMEDIES.start)}` : why;
}

/** Turns a whole sentence into a part of another one. */
function part(sentence: string): string {
  return `${sentence.charAt(0).toLowerCase()}${sentence.slice(1, -1)}`;
}
