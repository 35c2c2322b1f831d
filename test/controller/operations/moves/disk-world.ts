/** A controller whose brokers have disks of 100 GiB, and copy replicas onto them. No disk may ever be full. */
import { expect } from 'vitest';
import type { DiskResult } from '../../../../src/controller/operations/moves/disk-reports.ts';
import type { ControllerOptions } from '../../../../src/controller/options.ts';
import type { MoveJob } from '../../../../src/metadata/moves/move-records.ts';
import { jobsNewestFirst } from '../../../../src/metadata/moves/move-tables.ts';
import type { DescribeMoveJobsReply } from '../../../../src/schema/commands/commands.ts';
import { asRequested, diskReport, diskTotals } from '../../../fixtures/disks.ts';
import { createTopics, startKafkaBroker, topic } from '../../requests.ts';
import { activeWorld, type World } from '../../world.ts';
import { catchUp, partitionsNamed, successorOf } from './move-world.ts';

const STEP_MS = 100;

export interface TestPartition {
  readonly replicas: readonly number[];
  readonly gib: number;
}

export class DiskWorld {
  world: World;
  /** The GiB of each partition of the topic `t`. */
  readonly sizes: number[];
  /** What a new replica copies in a step. */
  gibPerStep = 1;
  /** The steps that a report takes to arrive. It is measured when it is requested. */
  reportSteps = 0;
  /** Whether the regular requests for free space are answered too. */
  reportsSpace = false;
  readonly failures = new Map<number, DiskResult>();
  readonly notices: string[] = [];
  requests = 0;
  /** By broker: the GiB of its replicas, and the size of its disk without other files. */
  readonly #disks = new Map<number, { readonly stored: Record<string, number>; capacity: number }>();
  #arriving: { steps: number; readonly deliver: () => void }[] = [];

  /** `free`: the free GiB of the brokers 1, 2 and so on. */
  constructor(free: readonly number[], partitions: readonly TestPartition[], options: Partial<ControllerOptions> = {}) {
    this.world = activeWorld({ brokerSessionTimeoutMs: 1e9, requestsDisks: true, ...options });
    this.sizes = partitions.map(({ gib }) => gib);
    for (const [at, gib] of free.entries()) {
      startKafkaBroker(this.world, at + 1);
      const held = partitions.flatMap((one, n) =>
        one.replicas.includes(at + 1) ? [[`t-${n}`, one.gib] as const] : [],
      );
      this.#disks.set(at + 1, { stored: Object.fromEntries(held), capacity: 0 });
      this.setFree(at + 1, gib);
    }
    const assignments = partitions.map(({ replicas }, partition) => ({ partition, replicas }));
    createTopics(this.world, [topic('t', { assignments })]);
  }

  get job(): MoveJob | undefined {
    return jobsNewestFirst(this.world.state)[0];
  }

  get replicas(): number[][] {
    return partitionsNamed(this.world, 't').map(({ replicas }) => replicas.toSorted());
  }

  get waitReason(): string | null | undefined {
    return (this.world.run({ kind: 'DescribeMoveJobs' }).reply as DescribeMoveJobsReply).healing?.waitReason;
  }

  freeOf(brokerId: number): number {
    const { stored = {}, capacity = 0 } = this.#disks.get(brokerId) ?? {};
    return Object.values<number>(stored).reduce((free, gib) => free - gib, capacity);
  }

  setFree(brokerId: number, gib: number): void {
    const disk = this.#disks.get(brokerId);
    if (disk !== undefined) disk.capacity += gib - this.freeOf(brokerId);
  }

  /** Nothing is deleted before this is called. */
  deleteMovedReplicas(): void {
    for (const [partition, replicas] of this.replicas.entries())
      for (const [brokerId, { stored }] of this.#disks)
        if (!replicas.includes(brokerId)) delete stored[`t-${partition}`];
  }

  failOver(): void {
    this.world = successorOf(this.world);
    this.#arriving = [];
  }

  pass(ms: number): void {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      const { world } = this;
      world.nowMs += STEP_MS;
      while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
      const notice = world.take('logHealingWait').at(-1)?.reason ?? null;
      if (notice !== null) this.notices.push(notice);
      this.#report();
      this.#copy();
    }
  }

  #report(): void {
    const { world } = this;
    for (const { request } of world.take('requestDisks')) {
      const { brokerId } = request.broker;
      const stored = this.#disks.get(brokerId)?.stored;
      const result = this.failures.get(brokerId) ?? diskReport(brokerId, this.freeOf(brokerId), stored);
      const deliver = (): void => world.controller.noteDisks(request, asRequested(request, result), world.nowMs);
      this.#arriving.push({ steps: this.reportSteps, deliver });
      this.requests++;
    }
    const broker = this.reportsSpace ? (world.take('requestSpace')[0]?.broker ?? null) : null;
    if (broker !== null) world.controller.noteSpace(broker, diskTotals(this.freeOf(broker.brokerId)), world.nowMs);
    for (const one of this.#arriving) if (one.steps-- === 0) one.deliver();
    this.#arriving = this.#arriving.filter(({ steps }) => steps >= 0);
  }

  #copy(): void {
    for (const view of partitionsNamed(this.world, 't')) {
      if (view.leader < 0) continue;
      const [name, size] = [`t-${view.partition}`, this.sizes[view.partition] ?? 0];
      const complete = view.addingReplicas.filter((brokerId) => {
        const { stored = {} } = this.#disks.get(brokerId) ?? {};
        stored[name] = Math.min(size, (stored[name] ?? 0) + this.gibPerStep);
        expect(this.freeOf(brokerId), `the free space of broker ${brokerId}`).toBeGreaterThan(0);
        return stored[name] === size;
      });
      catchUp(this.world, 't', view, complete);
    }
  }
}
