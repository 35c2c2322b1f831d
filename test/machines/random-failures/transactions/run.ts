/**
 * One run of the mode `transactions`: each incident hits a cluster that has recovered, and then the history is checked.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pause } from '../../../e2e/until.ts';
import type { NodeId } from '../../addresses.ts';
import { readMetadataLog } from '../../metadata-log.ts';
import { brokersOf } from '../../node-properties.ts';
import { chooseEarlyFailover, promotionProblem } from '../../operator-commands.ts';
import { findAnomalies } from '../anomalies.ts';
import { nodesByRole } from '../faults.ts';
import { Injector } from '../injector.ts';
import type { Fault } from '../schedule.ts';
import type { TestBed } from '../test-bed.ts';
import { Clients } from './clients.ts';
import { findingsOf, hasLostAllReplicas, type Incident, outageText } from './findings.ts';
import { findOutages } from './outages.ts';
import { progressProblems, summaryLines } from './summary.ts';

const POLL_MS = 300;
/** Each promotion starts a process, which takes CPU time from the nodes. */
const PROMOTION_INTERVAL_MS = 6_000;
/** How long Quorate gets to return the leaderships by itself. */
const RETURN_MS = 1_500;
const RECOVERY_TIMEOUT_MS = 180_000;

export class TransactionRun {
  readonly #bed: TestBed;
  readonly #clients: Clients;
  readonly #incidents: Incident[] = [];

  /** Returns the problems of the run. */
  static async check(bed: TestBed, incidents: readonly (readonly Fault[])[]): Promise<readonly string[]> {
    const run = new TransactionRun(bed, await Clients.start(bed));
    // Its messages with acks=1 are not checked. They would keep Quorate from all early measures.
    if (bed.controllers === 'quorate') await chooseEarlyFailover(bed.nodes, 'mixed');
    let active = await run.#awaitRecovery();
    bed.begin();
    for (const faults of incidents) active = await run.#runIncident(faults, active);
    return run.#checkHistory();
  }

  private constructor(bed: TestBed, clients: Clients) {
    this.#bed = bed;
    this.#clients = clients;
  }

  /** Takes and returns the node of the active controller. */
  async #runIncident(faults: readonly Fault[], active: NodeId): Promise<NodeId> {
    const { nodes, report } = this.#bed;
    const injector = new Injector(nodes.machines, report);
    const fromMs = Date.now();
    await Promise.all(faults.map((fault) => injector.run(fault, nodesByRole(active, nodes.layout))));
    const next = await this.#awaitRecovery();
    this.#incidents.push({ fromMs, toMs: Date.now(), faults: injector.faults });
    report('the cluster has recovered');
    return next;
  }

  /** Waits until all replicas are in sync and the preferred ones lead. Returns the node of the active controller. */
  async #awaitRecovery(): Promise<NodeId> {
    const deadline = performance.now() + RECOVERY_TIMEOUT_MS;
    let promotedMs = performance.now();
    /** Since when all replicas are in sync and all brokers are promoted. */
    let wellSinceMs: number | null = null;
    for (; ; await pause(POLL_MS)) {
      const { problem: absence, isBalanced, activeController } = await this.#clients.state();
      let problem = absence;
      if ((problem === null && wellSinceMs === null) || performance.now() > promotedMs + PROMOTION_INTERVAL_MS) {
        problem = (await this.#promoteAll()) ?? problem;
        promotedMs = performance.now();
      }
      wellSinceMs = problem === null ? (wellSinceMs ?? performance.now()) : null;
      const active = this.#bed.nodes.voters.find((node) => node === activeController);
      if (problem === null && isBalanced && active !== undefined) return active;
      // Kafka's controllers would hold this election only every five minutes.
      if (wellSinceMs !== null && (this.#bed.controllers === 'kafka' || performance.now() > wellSinceMs + RETURN_MS))
        problem = await this.#clients.electPreferredLeaders();
      if (performance.now() > deadline)
        throw new Error(`the cluster did not recover: ${problem ?? 'the preferred replicas do not lead'}`);
    }
  }

  /** Otherwise Quorate takes the next failure for a relapse, and waits for minutes. Returns the error, or null. */
  async #promoteAll(): Promise<string | null> {
    const { controllers, nodes } = this.#bed;
    return controllers === 'quorate' ? promotionProblem(nodes, brokersOf(nodes.layout)) : null;
  }

  async #checkHistory(): Promise<readonly string[]> {
    const { nodes, dir, print, startMs } = this.#bed;
    const incidents = this.#incidents;
    const minutes = (Date.now() - startMs) / 60_000;
    const { history, plainMessages } = await this.#clients.finish();
    const log = readMetadataLog(brokersOf(nodes.layout).flatMap((node) => nodes.logDirs(node)));
    const outages = findOutages(log);
    writeFileSync(join(dir, 'outages.log'), outages.map((outage) => `${outageText(outage, incidents)}\n`).join(''));
    const evidence = { history, incidents, outages };
    const findings = findingsOf(findAnomalies(history, ['skipped by the group']), evidence);
    const elections = new Set(log.flatMap(({ atMs, epoch }) => (atMs < startMs ? [] : epoch))).size - 1;
    for (const line of summaryLines({ ...evidence, findings, plainMessages, elections })) print(line);
    for (const { counts, lines } of findings) if (!counts) print(`NO IN-SYNC REPLICA: ${lines.join('\n  ')}`);
    return [
      ...findings.flatMap(({ counts, lines }) => (counts ? lines.join('\n  ') : [])),
      // A short run may have no marker on its way in that time, so the cause counts without the harm.
      ...outages.flatMap((outage) => (hasLostAllReplicas(outage, incidents) ? [] : outageText(outage, incidents))),
      ...progressProblems(history, plainMessages, minutes),
    ];
  }
}
