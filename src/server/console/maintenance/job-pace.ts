/** The time that the running job has left, by the estimate of `quorate jobs follow`. */
import type { SizesOf } from '../../../client/moves/cluster-layout.ts';
import { measureCopies } from '../../../client/moves/copy-sizes.ts';
import { ProgressMeter } from '../../../client/moves/job-progress.ts';
import type { Command, Replies } from '../../../schema/commands/commands.ts';
import type { JobPace } from '../api.ts';

/** After a longer time without a request, the last measurement says nothing about the present rate. */
const MAX_GAP_MS = 120_000;

interface Reader {
  execute<C extends Command>(command: C): Promise<Replies[C['kind']]>;
}

/** All pages share the measurements. Nothing is measured while no page asks. */
export class JobPaceMeter {
  readonly #admin: Reader;
  readonly #monotonicMs: () => number;
  #last: { readonly jobId: number; readonly atMs: number; readonly meter: ProgressMeter } | null = null;

  constructor(admin: Reader, monotonicMs: () => number) {
    this.#admin = admin;
    this.#monotonicMs = monotonicMs;
  }

  async measure(sizesOf: SizesOf): Promise<Pick<JobPace, 'jobId' | 'secondsLeft'>> {
    const { jobs } = await this.#admin.execute({ kind: 'DescribeMoveJobs' });
    const job = jobs.find(({ state }) => state === 'RUNNING');
    if (job === undefined) return { jobId: null, secondsLeft: null };
    const copies = await measureCopies(this.#admin, job, sizesOf);
    const [{ jobId }, atMs, last] = [job, this.#monotonicMs(), this.#last];
    const meter = last?.jobId === jobId && atMs - last.atMs <= MAX_GAP_MS ? last.meter : new ProgressMeter();
    this.#last = { jobId, atMs, meter };
    return { jobId, secondsLeft: meter.measure(job, copies, atMs).secondsLeft };
  }
}
