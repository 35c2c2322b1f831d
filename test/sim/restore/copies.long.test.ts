/** A restore from the brokers' copies of the metadata. To repeat one seed, call `runCopies` with it. */
import { expect, test } from 'vitest';
import { runCopies } from './run-copies.ts';

const SEEDS = Array.from({ length: 40 }, (_, index) => index + 1);

test('the chosen copy has all that any broker has acted on, so even its ISRs can be trusted', () => {
  const results = SEEDS.map((seed) => runCopies(seed, { givesOldestOnly: false, trustIsr: true }));
  for (const { seed, violation, newerBrokers, choice, reversed } of results) {
    expect({ seed, violation, newerBrokers }).toEqual({ seed, violation: null, newerBrokers: [] });
    expect(reversed.newest).toEqual(choice.newest);
  }

  // In enough seeds the copies differ, and in enough several are the newest.
  const ends = results.map(({ choice }) => choice.all.map(({ end }) => end.offset));
  expect(ends.filter((each) => each[0] !== each.at(-1)).length).toBeGreaterThan(SEEDS.length / 4);
  expect(ends.filter((each) => each[0] === each[1]).length).toBeGreaterThan(SEEDS.length / 4);
});

test('loses messages with the ISRs of an older copy, and reports the brokers whose copies are missing', () => {
  const results = SEEDS.map((seed) => runCopies(seed, { givesOldestOnly: true, trustIsr: true }));
  expect(results.filter(({ violation }) => violation?.kind === 'lost-message').length).toBeGreaterThan(2);
  for (const { choice } of results) {
    const registered = choice.metadata.state.brokers.all().map(({ brokerId }) => brokerId);
    expect([...choice.missingBrokers, choice.newest.brokerId].sort()).toEqual(registered.sort());
  }
});
