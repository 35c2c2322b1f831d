import { afterAll, afterEach, beforeAll } from 'vitest';
import { Operator } from './operator.ts';

/** An operator for all tests of a file, which build on each other. */
export function followManual(page: string, security?: 'baseline'): Operator {
  const operator = new Operator(page);
  beforeAll(() => operator.start(security));
  afterEach(async ({ task }) => {
    if (task.result?.state === 'fail') console.log(await operator.report());
  });
  afterAll(() => operator.stop());
  return operator;
}
