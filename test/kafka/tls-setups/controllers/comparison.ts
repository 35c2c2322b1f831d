/** Takes both controllers through one set-up, and asks them with the same clients after each step. */
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { must } from '../../../../src/base/assert.ts';
import type { KafkaEnds } from '../kafka-ends.ts';
import { Quirks } from '../quirks.ts';
import { type Controller, KafkaController, QuorateController, writeFiles } from './controllers.ts';
import { type Change, drawAcls, drawStored } from './draw-changes.ts';
import { type Client, describeClient, drawClients, operatorAt } from './draw-clients.ts';
import { COUNTED_ADDRESSES, type ControllerFile, drawFile } from './draw-file.ts';
import { type Rights, rightsOfAll, rightsOfCrowd, surplusOf } from './rights.ts';
import { LOGIN_REFUSED, Session } from './session.ts';
import { StoredStores } from './stored-stores.ts';
import type { Stores } from './stores.ts';

/** A line of a refusal begins with the key, or with its place in the file and then the key. */
const REFUSED_KEY = /^(?:\S+:\d+:\d+ (?=\S+:)|(?=[a-z]+\.[a-z]))([\w.-]+)/;

export interface Bench {
  readonly jvm: KafkaEnds;
  readonly stores: Stores;
  /** The build of Quorate. */
  readonly checkout: string;
  /** A data directory that it has formatted. */
  readonly formatted: string;
}

export interface Refusal {
  readonly source: 'in the file' | 'stored';
  readonly key: string;
}

export interface Findings {
  readonly quirks: readonly string[];
  /** How far the set-up has come. */
  end: 'compared' | 'refused' | 'not for Kafka';
  /** The steps and the differences, in their order. */
  readonly story: string[];
  readonly refusals: Refusal[];
  clients: number;
  admittedByBoth: number;
  /** The clients that only Quorate lets in, because they have the `username` and `password` of the nodes. */
  ownLogins: number;
  /** The numbers of clients to which only this controller allows something. */
  readonly onlyBy: { Quorate: number; Kafka: number };
}

export async function compareControllers(seed: number, dir: string, bench: Bench): Promise<Findings> {
  const quirks = new Quirks(seed);
  const file = drawFile(quirks, bench.stores);
  const [acls, stored] = [drawAcls(quirks, file), drawStored(quirks, file, bench.stores)];
  const restarts = quirks.has('restart', stored.length > 0 ? 2 : 8);
  const kafka = new KafkaController(await writeFiles(join(dir, 'kafka'), file), bench.jvm);
  const quorate = new QuorateController(await writeFiles(join(dir, 'quorate'), file), bench.checkout, bench.formatted);
  const comparison = new Comparison(quirks, file, bench.stores, kafka, quorate);
  try {
    if (!(await comparison.tryStart())) return comparison.findings;
    await comparison.store(acls);
    await comparison.ask();
    if ((await comparison.store(stored)) > 0) await comparison.ask();
    if (restarts && (await comparison.tryRestart())) await comparison.ask();
    return comparison.findings;
  } finally {
    await Promise.all([kafka.stop(), quorate.stop()]);
  }
}

class Comparison {
  readonly findings: Findings;
  readonly #file: ControllerFile;
  readonly #stores: Stores;
  readonly #kafka: KafkaController;
  readonly #quorate: QuorateController;
  readonly #clients: readonly Client[];
  readonly #storedStores: readonly StoredStores[];
  readonly #unusedAddresses: string[] = [...COUNTED_ADDRESSES];

  constructor(
    quirks: Quirks,
    file: ControllerFile,
    stores: Stores,
    kafka: KafkaController,
    quorate: QuorateController,
  ) {
    this.#file = file;
    this.#stores = stores;
    this.#kafka = kafka;
    this.#quorate = quorate;
    this.#clients = file.listeners.flatMap((listener) => drawClients(quirks, listener));
    this.#storedStores = file.listeners.map((listener) => new StoredStores(quorate, listener));
    const counts = { clients: 0, admittedByBoth: 0, ownLogins: 0, onlyBy: { Quorate: 0, Kafka: 0 } };
    this.findings = { quirks: quirks.drawn, end: 'compared', story: [], refusals: [], ...counts };
  }

  async tryStart(): Promise<boolean> {
    const [ofKafka, ofQuorate] = await this.#atBoth(async (each) => (await each.format()) ?? each.start());
    if (ofKafka !== null) {
      this.findings.end = 'not for Kafka';
      this.findings.story.push(`Kafka does not start: ${ofKafka}`);
    } else if (ofQuorate !== null) {
      this.findings.end = 'refused';
      this.#noteRefusal('in the file', refusedKeysIn(ofQuorate), ofQuorate);
    }
    return this.findings.end === 'compared';
  }

  async tryRestart(): Promise<boolean> {
    const [ofKafka, ofQuorate] = await this.#atBoth((each) => each.stop().then(() => each.start()));
    this.findings.story.push(ofKafka === null ? 'restart' : `Kafka does not start again: ${ofKafka}`);
    if (ofKafka === null && ofQuorate !== null) throw new Error(`Quorate does not start again: ${ofQuorate}`);
    return ofKafka === null;
  }

  /** Kafka gets only the changes that Quorate has accepted. Returns their number. */
  async store(changes: readonly Change[]): Promise<number> {
    if (changes.length === 0) return 0;
    const operator = operatorAt(must(this.#file.listeners[0], 'a controller has a listener'));
    const [atKafka, atQuorate] = await this.#atBoth(({ files }) =>
      Session.open(operator, files.portOf(operator.listener), this.#stores),
    );
    let count = 0;
    for (const change of changes) {
      const ofQuorate = await atQuorate.send(change);
      if (ofQuorate.kind !== 'done') {
        this.findings.story.push(`not stored by Quorate (${ofQuorate.kind}): ${change.text}`);
        if (ofQuorate.kind === 'failed') this.#noteRefusal('stored', change.keys, ofQuorate.message);
        continue;
      }
      const { kind, message } = await atKafka.send(change);
      await this.#kafka.untilApplied();
      this.findings.story.push(`stored${kind === 'done' ? '' : `, but not by Kafka (${message})`}: ${change.text}`);
      for (const stores of this.#storedStores) {
        const refusal = await stores.untilTried(change);
        if (refusal !== null) this.findings.story.push(`Quorate logs afterwards: ${refusal}`);
      }
      count++;
    }
    await Promise.all([atKafka.close(), atQuorate.close()]);
    return count;
  }

  async ask(): Promise<void> {
    const [ofKafka, ofQuorate] = await this.#atBoth(({ files }) => rightsOfAll(this.#clients, files, this.#stores));
    for (const client of this.#clients) {
      const atKafka = must(ofKafka.get(client), 'Kafka was asked');
      const atQuorate = must(ofQuorate.get(client), 'Quorate was asked');
      this.findings.clients++;
      if (this.#hasOwnLogin(client) && atKafka.reason === LOGIN_REFUSED && atQuorate.reason === null)
        this.findings.ownLogins++;
      else this.#compare(describeClient(client), atKafka, atQuorate);
    }
    const address = must(this.#unusedAddresses.shift(), 'each round has an address');
    const crowd = this.#file.listeners.map((listener) => ({ ...operatorAt(listener), address }));
    const counted = await this.#atBoth(({ files }) => rightsOfCrowd(crowd, files, this.#stores));
    this.findings.clients++;
    this.#compare(`many clients from ${address}`, ...counted);
  }

  /** Quorate accepts this login where Kafka does not, so that no change can lock the controllers out. */
  #hasOwnLogin({ listener, login }: Client): boolean {
    return listener === this.#file.listeners[0]?.name && isDeepStrictEqual(login, this.#file.ofNodes);
  }

  #compare(client: string, ofKafka: Rights, ofQuorate: Rights): void {
    const { findings } = this;
    if (ofKafka.reason === null && ofQuorate.reason === null) findings.admittedByBoth++;
    for (const [program, one, other] of [
      ['Quorate', ofQuorate, ofKafka],
      ['Kafka', ofKafka, ofQuorate],
    ] as const) {
      const surplus = surplusOf(one, other);
      if (surplus.length === 0) continue;
      findings.onlyBy[program]++;
      const why = other.reason === null ? '' : ` (the other: ${other.reason})`;
      findings.story.push(`  only ${program} allows ${client}: ${surplus.join(', ')}${why}`);
    }
  }

  #noteRefusal(source: Refusal['source'], keys: readonly string[], message: string): void {
    for (const key of new Set(keys)) {
      const general = key.replace(/^listener\.name\.\w+/, 'listener.name.NAME');
      this.findings.refusals.push({ source, key: general });
    }
    this.findings.story.push(`Quorate refuses: ${message.trim()}`);
  }

  /** Kafka's result is first. Neither is still at work when the other's failure is thrown. */
  async #atBoth<T>(work: (controller: Controller) => Promise<T>): Promise<readonly [T, T]> {
    const both = [work(this.#kafka), work(this.#quorate)] as const;
    await Promise.allSettled(both);
    return Promise.all(both);
  }
}

/** Throws if the output names no key, because Quorate has then failed in another way. */
function refusedKeysIn(output: string): readonly string[] {
  const lines = output.split('\n').filter((line) => !line.startsWith('warning'));
  const keys = lines.flatMap((line) => REFUSED_KEY.exec(line)?.[1] ?? []);
  if (keys.length === 0) throw new Error(`Quorate fails, and names no key: ${output}`);
  return keys;
}
