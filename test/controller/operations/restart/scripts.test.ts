/**
 * Golden scripts of rolling restarts. The output has a line for each change that an operator could see.
 *
 * Commands:
 *   start [by-rack] | cancel | failover
 *   time <seconds>
 *   unsafe | safe                 the result of "may these nodes stop?" from now on
 *   break <id>                    this node would not start again
 *   open <id>                     the address that this node advertises works from now on, without a restart
 *   typo | correct                all files advertise a wrong address, or the right one
 */
import { demotedBrokerIds } from '../../../../src/metadata/demotions.ts';
import { idsOf, nodesAt } from '../../../../src/metadata/restart-job.ts';
import type { DescribeRestartReply } from '../../../../src/schema/commands/commands.ts';
import { goldenScripts } from '../../../fixtures/golden-scripts.ts';
import { IDS, RestartWorld } from './restart-world.ts';

function statusOf({ world, stopped }: RestartWorld): string {
  const { job, activity } = world.run({ kind: 'DescribeRestart' }).reply as DescribeRestartReply;
  if (job === null) return 'no job';
  const leading = IDS.filter((id) => world.state.partitions.leadsOf(id) > 0);
  const lists = { turn: idsOf(nodesAt(job, 'CURRENT')), demoted: demotedBrokerIds(world.state), leading, stopped };
  const fields = Object.entries(lists).map(([name, ids]) => `${name}=[${ids}]`);
  return [job.state, ...fields, activity ?? job.problem].join(' ').trim();
}

goldenScripts(new URL('scripts/', import.meta.url), () => {
  const nodes = new RestartWorld();
  let status = statusOf(nodes);
  const changes = (): readonly string[] => {
    const before = status;
    status = statusOf(nodes);
    return status === before ? [] : [`at ${nodes.world.nowMs}: ${status}`];
  };
  const pass = (seconds: number): readonly string[] =>
    Array.from({ length: 2 * seconds }).flatMap(() => {
      nodes.pass(0.5);
      return changes();
    });
  return (line) => {
    const [name, argument] = line.split(' ');
    if (name === 'time') return pass(Number(argument));
    if (name === 'start') nodes.start({ byRack: argument === 'by-rack' });
    else if (name === 'cancel') nodes.world.run({ kind: 'CancelRestart', validateOnly: false });
    else if (name === 'failover') nodes.failOver();
    else if (name === 'unsafe') nodes.refusal = { kind: 'no', why: 'a replica lags', isLasting: false };
    else if (name === 'safe') nodes.refusal = null;
    else if (name === 'break') nodes.node(Number(argument)).check.problem = 'line 7 is wrong';
    else if (name === 'open') nodes.node(Number(argument)).address.inRun = true;
    else if (name === 'typo' || name === 'correct')
      for (const id of IDS) nodes.node(id).address.inFile = name === 'correct';
    else throw new TypeError(`unknown command: ${line}`);
    return changes();
  };
});
