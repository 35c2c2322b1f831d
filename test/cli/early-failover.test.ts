/** What the commands say about the early fail-over of a broker. */
import { expect, test } from 'vitest';
import type { ClosingTopics } from '../../src/base/brokers/early-gate.ts';
import { earlyFailoverNotes } from '../../src/node/checks/cluster/early-failover-notes.ts';
import type { Command, ExplainReply, Replies } from '../../src/schema/commands/commands.ts';
import type { EarlyFailover } from '../../src/schema/commands/explanations.ts';
import { runOn } from './fake-admin.ts';
import { WorldAdmin, worldWith } from './world-admin.ts';

const closing = (closer: ClosingTopics['closer'], topic: string): ClosingTopics => ({
  closer,
  topicCount: 1,
  topics: [topic],
});
const closedBy = (...closers: readonly ClosingTopics[]): EarlyFailover => ({
  state: 'closed',
  isReading: false,
  closers,
});
const OPEN: EarlyFailover = { state: 'open', isReading: false, closers: [] };
const READING: EarlyFailover = { state: 'pending', isReading: true, closers: [] };
const CLOSED = closedBy(closing('NOT_IDEMPOTENT', 'logs'));

/** Gives these verdicts one after the other, and then stays with the last. */
class ScriptedAdmin extends WorldAdmin {
  readonly #verdicts: (EarlyFailover | undefined)[];

  constructor(...verdicts: (EarlyFailover | undefined)[]) {
    super(worldWith([null]));
    this.#verdicts = verdicts;
  }

  override async execute<C extends Command>(command: C): Promise<Replies[C['kind']]> {
    const reply = await super.execute(command);
    const earlyFailover = this.#verdicts.length > 1 ? this.#verdicts.shift() : this.#verdicts[0];
    return { ...reply, brokers: (reply as ExplainReply).brokers.map((one) => ({ ...one, earlyFailover })) };
  }
}

test('brokers explain asks again until the logs are read, and names the topic and both ways', async () => {
  const admin = new ScriptedAdmin(READING, READING, CLOSED);
  const { exitCode, out, err } = await runOn(admin, 'brokers explain 1');
  expect([exitCode, err, admin.asked.length]).toEqual([0, '', 3]);
  expect(out).toMatch(/Early fail-over: +No\..*'logs'.*enable\.idempotence=true.*quorate\.early\.failover\.topics=/s);
});

test('brokers explain gives up on logs that are still being read', async () => {
  const { exitCode, out } = await runOn(new ScriptedAdmin(READING), 'brokers explain 1');
  expect([exitCode, out]).toEqual([0, expect.stringContaining('Not known yet.')]);
});

test('a controller of an earlier release gives "not known", and no failure', async () => {
  const { exitCode, out } = await runOn(new ScriptedAdmin(undefined), 'brokers explain 1');
  expect([exitCode, out]).toEqual([0, expect.stringMatching(/Early fail-over: +Not known\./)]);
});

test('nothing is said about a native broker', async () => {
  expect((await runOn(new WorldAdmin(worldWith([null])), 'brokers explain 1')).out).not.toContain('fail-over');
});

function notesFor(...verdicts: readonly (EarlyFailover | undefined)[]): readonly string[] {
  const explanations = verdicts.map((earlyFailover, at) => ({
    brokerId: at + 1,
    ...(earlyFailover && { earlyFailover }),
  }));
  return earlyFailoverNotes({ explanations });
}

test('doctor has no note if all brokers would fail over early, or the feature is not used', () => {
  expect(notesFor(OPEN, { ...OPEN, state: 'unused' })).toEqual([]);
});

test('doctor names each cause and each remedy once, with the brokers that share it', () => {
  const both = closedBy(...CLOSED.closers, closing('ONE_REPLICA', 'pairs'));
  expect(notesFor(CLOSED, OPEN, both, undefined, READING)).toEqual([
    expect.stringMatching(/brokers 1, 3: No\./),
    expect.stringMatching(/broker 4: Not known\./),
    expect.stringMatching(/broker 5: Not known yet\./),
    expect.stringMatching(/brokers 1, 3: .*'logs'/),
    expect.stringContaining('enable.idempotence=true'),
    expect.stringMatching(/broker 3: .*'pairs'/),
    expect.stringContaining('min.insync.replicas=2'),
  ]);
});

test('the notes of doctor stay few if each of many brokers has other topics', () => {
  const notes = notesFor(...Array.from({ length: 300 }, (_, at) => closedBy(closing('NOT_IDEMPOTENT', `t${at}`))));
  expect(notes).toHaveLength(6);
  expect(notes[4]).toMatch(/brokers 4, 5, 6, 7, 8 and 292 more, see quorate brokers explain/);
});
