/**
 * Gathers the facts for the list in `client/disks/disk-objections.ts` from a node's files, and from the controllers.
 *
 * Invariants:
 * 1. With the directories of its last start and a valid cordon, a node neither replays its metadata nor asks anybody.
 * 2. Otherwise the controllers' word counts if it comes soon, and else the node's own copy of the metadata.
 * 3. It writes nothing, and works while the node runs.
 */
import { messageOf, QuorateError } from '../../base/error.ts';
import type { AdminAccess } from '../../client/admin.ts';
import {
  type DiskFacts,
  type DiskObjection,
  diskObjections,
  strayCordons,
} from '../../client/disks/disk-objections.ts';
import { type BrokerConfig, configFacts, storedBrokerConfigs } from '../../client/disks/stored-configs.ts';
import { orWhy } from '../../client/health/survey.ts';
import { addressText } from '../../config/address.ts';
import type { ConfiguredNode, NodeBroker } from '../configured-node.ts';
import { copyDirectoryOf } from '../maintenance/broker-copy/verify-copy.ts';
import { differsFromNote, goneDirectories, type Placement } from './gone-directories.ts';
import { NO_CONFIGS, type OwnConfigs, readOwnConfigs, staleConfigs } from './own-configs.ts';
import { type AskedAdmin, askPlacement, askRegistration, type Caller, ownPlacement } from './read-placement.ts';
import { type ReadStock, readStock } from './read-stock.ts';

/** Controllers that have responded may take this long to describe all topics. */
const TIMEOUT_MS = 10_000;

/** What the controllers have said. null: that part is not known. */
interface Described {
  readonly placement: Placement | null;
  readonly configs: readonly BrokerConfig[] | null;
  readonly isSilent: boolean;
  readonly gaps: readonly string[];
}

const NOT_ASKED: Described = { placement: null, configs: null, isSilent: false, gaps: [] };

export interface DiskReview {
  readonly stock: ReadStock;
  readonly facts: DiskFacts;
  readonly objections: readonly DiskObjection[];
  /** The values that the broker's snapshot must get. */
  readonly corrections: readonly BrokerConfig[];
  /** The metadata was needed, and neither the node nor the controllers have it. */
  readonly isBlind: boolean;
  /** What could not be read or asked, as clauses. */
  readonly gaps: readonly string[];
}

/** The disks of a node that asks the controllers as its broker does; null: it has no broker. */
export function disksOf(io: AdminAccess, { broker }: ConfiguredNode): NodeDisks | null {
  if (broker === null) return null;
  const bootstrap = broker.controllers.map(addressText);
  return new NodeDisks(broker, () => io.openAdmin({ bootstrap, timeoutMs: TIMEOUT_MS, ...broker.controllerLogin() }));
}

export class NodeDisks {
  readonly broker: NodeBroker;
  readonly #openAdmin: (() => Promise<AskedAdmin>) | null;
  /** The checks of a start and the supervisor share both. undefined: not read yet. */
  #own: Placement | QuorateError | null | undefined;
  #asked: Described | undefined;

  /** `openAdmin` null: no controller is asked. */
  constructor(broker: NodeBroker, openAdmin: (() => Promise<AskedAdmin>) | null) {
    this.broker = broker;
    this.#openAdmin = openAdmin;
  }

  /** null: Kafka rejects the directories, which other checks report. */
  async stock(): Promise<ReadStock | null> {
    try {
      return await readStock(this.broker);
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      return null;
    }
  }

  async review(stock: ReadStock): Promise<DiskReview> {
    const { nodeId: brokerId, acceptedLosses: accepted, logDirs } = this.broker;
    const gaps: string[] = [];
    const own = await readOwnConfigs(copyDirectoryOf(this.broker), brokerId).catch((thrown: unknown): OwnConfigs => {
      gaps.push(`the broker's copy of the metadata cannot be read (${messageOf(thrown)})`);
      return NO_CONFIGS;
    });
    const mayLack = stock.noted.length === 0 ? !this.#isAsRegistered(stock) : differsFromNote(stock);
    const mustAsk = mayLack || strayCordons({ ...configFacts(own.latest), logDirs }).length > 0;
    const asked = mustAsk ? await this.#ask(stock, own.snapshotEnd) : NOT_ASKED;
    gaps.push(...asked.gaps);
    const placement = mayLack ? await this.placement(stock) : null;
    const configs = asked.configs ?? own.latest;
    const gone = goneDirectories(stock, placement);
    const hasChanged = gone.length > 0 || differsFromNote(stock);
    const facts = { brokerId, logDirs, gone, hasChanged, ...configFacts(configs), accepted };
    const corrections = staleConfigs(own.inSnapshot, configs, logDirs);
    return {
      stock,
      facts,
      objections: diskObjections(facts),
      corrections,
      isBlind: mayLack && placement === null,
      gaps,
    };
  }

  /** Invariant 2. null: it is not known. */
  async placement(stock: ReadStock): Promise<Placement | null> {
    const { placement } = await this.#ask(stock, 0);
    if (placement !== null) return placement;
    const own = this.ownPlacement();
    return own instanceof QuorateError ? null : own;
  }

  /** It blocks the thread. null: the node has no metadata. */
  ownPlacement(): Placement | QuorateError | null {
    try {
      if (this.#own === undefined) this.#own = ownPlacement(this.broker);
    } catch (thrown) {
      // Kafka may be able to read what this release cannot, so no error here may end a start.
      this.#own = new QuorateError('CORRUPT', messageOf(thrown), { cause: thrown });
    }
    return this.#own;
  }

  /** The next review asks again. A start that is only tried again need not wait again for silent controllers. */
  forgetResponse({ evenIfSilent }: { readonly evenIfSilent: boolean }): void {
    if (evenIfSilent || this.#asked?.isSilent === false) this.#asked = undefined;
  }

  /** The next review reads and asks everything again. */
  forget(): void {
    this.#own = undefined;
    this.#asked = undefined;
  }

  /** Before the first note, as after an upgrade or an adoption, the registration says what the last start had. */
  #isAsRegistered(stock: ReadStock): boolean {
    const own = this.ownPlacement();
    if (own === null || own instanceof QuorateError) return false;
    return own.registered.length > 0 && goneDirectories(stock, own).length === 0;
  }

  async #ask({ clusterId }: ReadStock, endOffset: number): Promise<Described> {
    if (this.#openAdmin === null) return NOT_ASKED;
    const caller = { brokerId: this.broker.nodeId, clusterId: clusterId ?? this.broker.clusterId, endOffset };
    try {
      if (this.#asked === undefined) {
        const admin = await this.#openAdmin();
        this.#asked = await askForEach(admin, caller).finally(() => admin.close());
      }
    } catch (thrown) {
      // Whatever the cause, the node must be able to start without the controllers.
      this.#asked = { ...NOT_ASKED, isSilent: true, gaps: [`no controller could be asked (${messageOf(thrown)})`] };
    }
    return this.#asked;
  }
}

/** The node may lack the permission for one part, or the topics may be too many for one reply. */
async function askForEach(admin: AskedAdmin, caller: Caller): Promise<Described> {
  const registered = await askRegistration(admin, caller);
  const configs = registered === null ? null : await orWhy(() => storedBrokerConfigs(admin, caller.brokerId));
  const placement = await orWhy(() => askPlacement(admin, caller.brokerId, registered));
  return {
    placement: typeof placement === 'string' ? null : placement,
    configs: typeof configs === 'string' ? null : configs,
    isSilent: false,
    gaps: [configs, placement].flatMap((why) =>
      typeof why === 'string' ? `the controllers did not describe everything (${why})` : [],
    ),
  };
}
