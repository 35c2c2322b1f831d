/** The checks of several nodes and an active controller, on virtual time. A test says what each visit finds. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import type { BrokerListener } from '../../../../src/metadata/records.ts';
import { ListenerChecks } from '../../../../src/node/watch/listeners/listener-checks.ts';
import { ListenerMemory } from '../../../../src/node/watch/listeners/listener-memory.ts';
import type { Handshake, Peer, Visit } from '../../../../src/node/watch/listeners/visit-listener.ts';
import type { ListenerTarget, ListenerVerdict, ReportNodeReply } from '../../../../src/schema/commands/commands.ts';
import { heartbeat, kafkaFeatures, named, startBroker } from '../../../controller/requests.ts';
import { activeWorld, type World } from '../../../controller/world.ts';

export const REFUSED: Visit = { kind: 'unreachable', reason: 'ECONNREFUSED' };
const STEP_MS = 500;

export function reached(
  peer: Peer = 'unidentified',
  more: Partial<Handshake> = {},
  expiryTimestampMs = 2 ** 42,
): Visit {
  const certificate = { subject: 'CN=broker', serialNumber: '01', expiryTimestampMs, authority: null };
  return {
    kind: 'reached',
    peer,
    handshake: { certificate, namesHost: true, isTrustedItself: false, distrust: null, ...more },
  };
}

/** Lets a test wait for the writes. */
class AwaitedMemory extends ListenerMemory {
  saved: Promise<void> = Promise.resolve();

  override save(nowMs: number): Promise<void> {
    this.saved = super.save(nowMs);
    return this.saved;
  }
}

export class CheckedNodes {
  readonly world: World = activeWorld();
  /** What a node finds at port 9092; null: no response. Port 9094 works, and all others refuse. */
  find: (target: ListenerTarget, from: number) => Visit | null = () => reached();
  /** The id of the broker, for each handshake at port 9092. */
  handshakes: number[] = [];
  isOverloaded = false;
  /** For the nodes that start from now on. */
  boundNames: readonly string[] = [];
  /** Why the nodes are not ready. */
  problem: string | null = null;
  readonly #dir = mkdtempSync(join(tmpdir(), 'quorate-listeners-'));
  readonly #nodes = new Map<number, { readonly checks: ListenerChecks; readonly memory: AwaitedMemory }>();

  constructor(count = 3) {
    onTestFinished(() => rmSync(this.#dir, { recursive: true }));
    for (let id = 1; id <= count; id++) this.start(id);
  }

  /** Starts or restarts a node. `clients` null: it advertises no such listener. */
  start(id: number, clients: Partial<BrokerListener> | null = {}): void {
    const { world } = this;
    const replicas: BrokerListener = { name: 'REPLICAS', host: `kafka-${id}`, port: 9094, securityProtocol: 'SSL' };
    const listeners = [replicas, ...(clients ? [{ ...replicas, name: 'CLIENTS', port: 9092, ...clients }] : [])];
    // No report comes in between, so the nodes see only a new epoch.
    world.run({ kind: 'UnregisterBroker', brokerId: id });
    startBroker(world, id, { brokerKind: 'kafka', logDirs: [named(`${id}`)], features: kafkaFeatures(), listeners });
    mkdirSync(join(this.#dir, `${id}`), { recursive: true });
    const memory = new AwaitedMemory(join(this.#dir, `${id}`), (_, event) => {
      throw new Error(event);
    });
    const own = { controllerListeners: [], boundNames: this.boundNames };
    const checks = new ListenerChecks(own, {
      nodeId: id,
      memory,
      nowMs: () => world.nowMs,
      wallMs: () => world.nowMs,
      secureContext: () => null,
      visit: async (target, { assumed }) => {
        if (target.port !== 9092) return target.port === 9094 ? reached() : REFUSED;
        const found = this.find(target, id);
        if (found?.kind === 'unreachable') return found;
        if (assumed === null) this.handshakes.push(target.nodeId);
        return assumed ?? found ?? new Promise(() => {});
      },
    });
    this.#nodes.set(id, { checks, memory });
  }

  stop(id: number): void {
    this.#nodes.delete(id);
    this.world.run(heartbeat(this.world, id, { wantFence: true }));
  }

  failOver(): void {
    this.world.controller.deactivate();
    this.world.activate();
  }

  /** Returns the states that the clients' listener of broker 2 has had, in order. */
  async run(seconds: number): Promise<readonly (string | undefined)[]> {
    const states: (string | undefined)[] = [];
    for (let ms = 0; ms < 1000 * seconds; ms += STEP_MS) {
      this.world.nowMs += STEP_MS;
      for (const [nodeId, { checks, memory }] of this.#nodes) {
        checks.tick();
        await memory.saved;
        this.#report(nodeId, checks);
      }
      await setImmediate();
      if (states.at(-1) !== this.verdict()?.state) states.push(this.verdict()?.state);
    }
    return states;
  }

  verdict(id = 2, listener = 'CLIENTS'): ListenerVerdict | undefined {
    return this.world.controller
      .listeners(this.world.nowMs)
      .find(({ nodeId, name }) => nodeId === id && name === listener);
  }

  #report(nodeId: number, checks: ListenerChecks): void {
    const { isOverloaded, problem } = this;
    const run = { runId: 'run', changes: [], problem, isStopping: false, hasFailedStart: false, check: null };
    const seen = { hasBroker: true, isOverloaded, disks: [], brokers: [], run, listeners: checks.report };
    const { reply } = this.world.run({ kind: 'ReportNode', nodeId, ...seen });
    checks.follow((reply as ReportNodeReply).listeners ?? null);
  }
}
