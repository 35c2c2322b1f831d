/** The report of `npm test`: a line for every 25 files, each file that fails, and vitest's summary. */
import { DefaultReporter, type TestModule, type TestSpecification } from 'vitest/node';

const FILES_PER_LINE = 25;

export class ShortReport extends DefaultReporter {
  #total = 0;
  #done = 0;

  constructor() {
    super({ summary: false });
  }

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.#total = specifications.length;
  }

  protected override printTestModule(module: TestModule): void {
    if (module.state() === 'failed') super.printTestModule(module);
    this.#done++;
    if (this.#done % FILES_PER_LINE === 0)
      this.log(`  ${this.#done} of ${this.#total} files after ${Math.round(process.uptime())} s`);
  }
}
