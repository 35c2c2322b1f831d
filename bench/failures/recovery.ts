/** Brings Quorate's brokers back after a failure, with the commands that an operator would use. */
import type { BrokerDescription } from '../../src/schema/commands/commands.ts';
import { run, runJson } from '../../test/e2e/program.ts';
import { NODE_IDS, type NodeId } from '../../test/machines/addresses.ts';
import type { KafkaNodes } from '../../test/machines/kafka-nodes.ts';

type Listed = Pick<BrokerDescription, 'fenced' | 'sickness'> & { readonly id: number };

/** Ends the wait of recovering brokers. Returns what kept a broker from serving until then; null: nothing. */
export async function promoteRecovering(nodes: KafkaNodes): Promise<string | null> {
  const brokers = await runJson<readonly Listed[]>(...onNode(nodes, 1, 'brokers', 'list'));
  const ids = brokers.filter(({ sickness }) => sickness?.stage === 'RECOVERING').map(({ id }) => `${id}`);
  if (ids.length > 0) await runJson(...onNode(nodes, 1, 'brokers', 'promote', ...ids, '--wait', '0'));
  const out = brokers.find(({ fenced, sickness }) => fenced || sickness);
  return out === undefined ? null : `broker ${out.id} is ${out.sickness?.symptom ?? 'fenced'}`;
}

/**
 * After the second end of its broker, a node waits longer before it starts the broker, and half a minute before it is
 * ready. This restarts such a node, so that it forgets.
 */
export async function restartIfRelapsed({ machines }: KafkaNodes, node: NodeId): Promise<void> {
  const sinceStart = machines.log(node).split('"event":"process-started"').at(-1) ?? '';
  if ([...sinceStart.matchAll(/"event":"kafka-broker-ended"/g)].length < 2) return;
  const kill = { kind: 'killed-node', node } as const;
  machines.inject(kill);
  await machines.mend(kill);
}

/** Why a node is not ready; null: all are. */
export async function readinessProblem(nodes: KafkaNodes): Promise<string | null> {
  const outcomes = await Promise.all(NODE_IDS.map((node) => run(...onNode(nodes, node, 'ready'))));
  const failed = outcomes.find(({ code }) => code !== 0);
  return failed === undefined ? null : `${failed.stdout}${failed.stderr}`.trim();
}

function onNode(nodes: KafkaNodes, node: NodeId, ...words: readonly string[]): Parameters<typeof run> {
  return [[...words, '-c', nodes.file(node)], { wrapper: nodes.machines.wrapper(node) }];
}
