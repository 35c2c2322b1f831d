import { describe, expect, test } from 'vitest';
import { Ledger, type Message, type TopicOutcome } from './ledger.ts';
import { compare, type Outcome, verdictLines } from './verdict.ts';

function message(id: string, key = 'key'): Message {
  return { id, key, isTombstone: false };
}

function outcome(topic: Partial<TopicOutcome> = {}, rest: Partial<Outcome> = {}): Outcome {
  const orders = { acknowledged: ['1a', '2a'], missing: [], back: [], takesWrites: true, ...topic };
  return { topics: { orders }, takesNewTopic: true, raced: [], staleStarts: [], notes: [], seconds: 1, ...rest };
}

describe('the ledger', () => {
  test('misses only messages that were acknowledged, and that nobody has asked to delete', () => {
    const ledger = new Ledger(false);
    ledger.noteSent([message('given up')], true);
    ledger.allowDeletion();
    ledger.noteSent([message('lost'), message('kept')], true);
    ledger.noteSent([message('refused')], false);
    expect(ledger.outcome(['kept'], true).missing).toEqual(['lost']);
  });

  test('takes a message as back only if it was seen to be deleted', () => {
    const ledger = new Ledger(false);
    ledger.noteSent([message('deleted'), message('given up')], true);
    ledger.allowDeletion();
    ledger.noteDeleted(['deleted']);
    expect(ledger.outcome(['deleted', 'given up'], true).back).toEqual(['deleted']);
  });

  test('lets a later message replace one with the same key in a compacted topic', () => {
    const ledger = new Ledger(true);
    ledger.noteSent([message('old'), message('other', 'another key'), message('new')], true);
    expect(ledger.outcome(['new'], true).missing).toEqual(['other']);
  });

  test('takes a compacted value as back only if its tombstone is gone', () => {
    const ledger = new Ledger(true);
    ledger.noteSent([message('value'), { ...message('tombstone'), isTombstone: true }], true);
    ledger.noteDeleted(['value']);
    expect(ledger.outcome(['value', 'tombstone'], true).back).toEqual([]);
    expect(ledger.outcome(['value'], true).back).toEqual(['value']);
  });
});

describe('the verdict', () => {
  const HARMED = [
    ['orders lacks messages with acks=all: 1a', outcome({ missing: ['1a'] })],
    ['orders has deleted messages again: 1a', outcome({ back: ['1a'] })],
    ['orders takes no write', outcome({ takesWrites: false })],
    ['the cluster takes no new topic', outcome({}, { takesNewTopic: false })],
  ] as const;

  test.each(HARMED)('names the engine on which alone %s', (text, harmed) => {
    expect(verdictLines(compare(harmed, [outcome()]))).toEqual([`WORSE on quorate: ${text}`]);
    expect(verdictLines(compare(outcome(), [harmed]))).toEqual([`worse on kafka: ${text}`]);
  });

  test.each(HARMED)("passes if one of Kafka's runs also shows that %s", (_, harmed) => {
    expect(compare(harmed, [outcome(), harmed]).worse).toEqual([]);
  });

  test('fails for a lost message that Kafka has kept, although Kafka has lost another', () => {
    const { worse } = compare(outcome({ missing: ['1a'] }), [outcome({ missing: ['2a'] })]);
    expect(worse).toEqual([{ kind: 'missing', topic: 'orders', ids: ['1a'] }]);
  });

  test('fails for a lost message that Kafka has refused, unless Kafka has lost messages of that topic too', () => {
    const quorate = outcome({ missing: ['2a'] });
    expect(compare(quorate, [outcome({ acknowledged: ['1a'] })]).worse).toHaveLength(1);
    expect(compare(quorate, [outcome({ acknowledged: ['1a'], missing: ['1a'] })]).worse).toEqual([]);
  });

  test('only reports a loss after a race for an unclean election, but fails if that topic takes no write', () => {
    const quorate = outcome({ missing: ['1a'], takesWrites: false }, { raced: ['orders'] });
    expect(verdictLines(compare(quorate, [outcome()]))).toEqual([
      'WORSE on quorate: orders takes no write',
      'only on quorate: after a race between brokers, orders lacks messages with acks=all: 1a',
    ]);
  });

  test('excuses deleted messages after a follower has missed the deletion, but no lost ones', () => {
    const quorate = outcome({ missing: ['2a'], back: ['1a'] }, { staleStarts: ['orders'] });
    expect(compare(quorate, [outcome()]).worse).toEqual([{ kind: 'missing', topic: 'orders', ids: ['2a'] }]);
  });

  test('prints the differences that are no harm, in both directions', () => {
    const quorate = outcome({}, { notes: ['day 1: node 2 has ended by itself', 'day 2: on both'] });
    const kafka = outcome({ acknowledged: ['1a', '2a', '3a'] }, { notes: ['day 2: on both'] });
    expect(verdictLines(compare(quorate, [kafka]))).toEqual([
      'only on quorate: day 1: node 2 has ended by itself',
      'only on kafka: acknowledged writes to orders (3a)',
    ]);
  });
});
