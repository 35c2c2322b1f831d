/** The seed of all random test data. It is the same in every run, unless QUORATE_FUZZ_SEED names another. */
import * as fc from 'fast-check';

const text = process.env.QUORATE_FUZZ_SEED ?? '1';
if (!/^\d{1,9}$/.test(text)) throw new TypeError(`QUORATE_FUZZ_SEED needs a number of 1 to 9 digits, not '${text}'`);

export const TEST_SEED: number = Number(text);

fc.configureGlobal({ seed: TEST_SEED });
