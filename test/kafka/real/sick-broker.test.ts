/** A broker whose port for replicas is blocked, and whose disk then hangs: what clients and operators see. */
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFailed, test } from 'vitest';
import type { HealthReport } from '../../../src/client/health/health-verdict.ts';
import type { StopVerdict } from '../../../src/client/health/stop-verdict.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { TopicTraffic } from '../../../src/node/watch/topic-traffic.ts';
import type { BrokerDescription } from '../../../src/schema/commands/commands.ts';
import type { Symptom } from '../../../src/schema/commands/sickness.ts';
import { type Outcome, Program, run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { addressOf, NODE_IDS, type NodeId } from '../../machines/addresses.ts';
import type { Failure } from '../../machines/failure.ts';
import { KafkaNodes } from '../../machines/kafka-nodes.ts';
import { HTTP_PORT, LISTENER_PORTS } from '../../machines/node-properties.ts';
import { machinesProblem } from '../../machines/requirements.ts';
import { LOAD_PARTITIONS, LoadProcess } from './load/load-process.ts';

const PROBLEM = kafkaProblem() ?? machinesProblem();
if (PROBLEM !== null) console.warn(`sick brokers are not tested: ${PROBLEM}`);

const SICK: NodeId = 3;
const HEALTHY: NodeId = 1;
/** Requests that are in flight to a hung broker end only at the producer's timeout. */
const PRODUCER = ['request.timeout.ms=1500'];

describe.skipIf(PROBLEM !== null)('a sick broker', { timeout: 300_000 }, () => {
  let nodes: KafkaNodes;
  /** They write to a topic of three replicas, and to one whose only replicas are on the sick broker. */
  let replicated: LoadProcess;
  let single: LoadProcess;

  /** Commands run on the sick node, where an operator would look first. */
  function quorate(line: string): Promise<Outcome> {
    return run([...line.split(' '), '-c', nodes.file(SICK)], { wrapper: nodes.machines.wrapper(SICK) });
  }

  async function json<T>(line: string): Promise<T> {
    const { stdout, stderr } = await quorate(`${line} -o json`);
    if (stdout === '') throw new Error(stderr);
    return JSON.parse(stdout);
  }

  /** The metrics of all nodes, because only the active controller counts sick brokers. */
  async function metrics(): Promise<string> {
    const urls = JSON.stringify(NODE_IDS.map((node) => `http://${addressOf(node)}:${HTTP_PORT}/metrics`));
    const script = `for (const url of ${urls}) console.log(await (await fetch(url)).text())`;
    const program = Program.node(['--input-type=module', '-e', script], { wrapper: nodes.machines.wrapper('clients') });
    await program.ended;
    return program.stdout;
  }

  function logLines(event: string): readonly string[] {
    return NODE_IDS.flatMap((node) => nodes.machines.log(node).split('\n')).filter((line) => line.includes(event));
  }

  /** More leaderships than those of the topic with one replica. */
  async function untilItLeads(): Promise<void> {
    const leads = async (): Promise<boolean> => {
      const { sickness, leaderCount } = await json<BrokerDescription>(`brokers describe ${SICK}`);
      return sickness === undefined && leaderCount > LOAD_PARTITIONS;
    };
    await until(leads, 'the broker to lead replicated partitions', 120_000);
    expect(await quorate('cluster health --wait 80')).toMatchObject({ code: 0 });
  }

  async function expectOneStory(symptom: Symptom, label: string, words: string): Promise<void> {
    const isLogged = (): boolean =>
      logLines('broker-sick').some((line) => line.includes(`"symptom":"${symptom}","stage":"SIDELINED"`));
    await until(isLogged, `the log to name the symptom ${symptom}`);
    const { healthy, problems } = await json<HealthReport>('cluster health');
    const [first] = problems;
    expect({ healthy, first }).toMatchObject({
      healthy: false,
      first: { code: 'broker-sick', brokerId: SICK, sickness: { symptom, stage: 'SIDELINED' } },
    });
    const remedy = first?.sickness?.remedy ?? 'a remedy';
    const [health, stop, explained, scraped] = await Promise.all([
      quorate('cluster health'),
      json<StopVerdict>(`cluster ok-to-stop --id ${HEALTHY}`),
      quorate(`brokers explain ${SICK}`),
      metrics(),
    ]);
    expect(health).toMatchObject({ code: 10, stdout: expect.stringContaining(`is sick and sidelined: ${words}`) });
    expect(health.stdout).not.toContain('out of sync');
    expect(stop.okToStop).toBe(false);
    expect(stop.problems[0]).toMatchObject({ code: 'broker-sick', remedy: expect.stringContaining(remedy) });
    expect(explained.stdout).toContain(remedy);
    expect(scraped).toContain(`quorate_brokers_sick{symptom="${label}",stage="sidelined"} 1`);
  }

  async function whileFailing(failure: Failure, check: () => Promise<void>): Promise<void> {
    onTestFailed(() => console.error([...logLines('broker-sick'), nodes.logTails()].join('\n')));
    nodes.machines.inject(failure);
    try {
      await check();
    } finally {
      await nodes.machines.mend(failure);
    }
  }

  beforeAll(async () => {
    nodes = await KafkaNodes.start({ controllers: 'quorate' });
    const access = { wrapper: nodes.machines.wrapper('clients'), clientFile: nodes.clientFile };
    const load = (topic: string): Promise<LoadProcess> => LoadProcess.java(nodes.bootstrap, PRODUCER, topic, access);
    [replicated, single] = await Promise.all([load('replicated'), load('single')]);
    const assignment = Array.from({ length: LOAD_PARTITIONS }, () => SICK).join();
    expect(await quorate(`topics create --topic single --replica-assignment ${assignment}`)).toMatchObject({ code: 0 });
    await replicated.execute('create', 'replicated', LOAD_PARTITIONS);
    for (const command of ['start', 'settle'] as const)
      await Promise.all([replicated.execute(command), single.execute(command)]);
    await untilItLeads();
  }, 400_000);

  afterAll(() => nodes?.destroy());

  test('has busy topics, which its node finds in the files of Kafka', async () => {
    let busy: readonly string[] = [];
    const dirs = [join(nodes.machines.diskOf(SICK), 'data')];
    const traffic = new TopicTraffic(
      dirs,
      (_, event) => expect.unreachable(event),
      (names) => {
        busy = names;
      },
    );
    const findsBoth = async (): Promise<boolean> => {
      await traffic.read();
      return busy.includes('replicated') && busy.includes('single');
    };
    await until(findsBoth, 'the node to find the busy topics', 30_000);
    expect(busy.slice(0, 2).sort()).toEqual(['replicated', 'single']);
  });

  test('with a blocked port is sidelined, goes on serving its only replicas, and returns by itself', async () => {
    await whileFailing({ kind: 'blocked-port', node: SICK, port: LISTENER_PORTS.REPLICAS }, async () => {
      await expectOneStory('UNREACHABLE', 'unreachable', 'other nodes cannot reach it');
      await Promise.all([replicated.execute('settle'), single.execute('settle')]);
      expect(await json(`brokers describe ${SICK}`)).toMatchObject({ fenced: false, leaderCount: LOAD_PARTITIONS });
    });
    expect(await single.execute('verify'), single.errors).toMatchObject({ lost: 0, failed: 0 });
    single.stop();
    await untilItLeads();
  });

  test('with a hung disk is sidelined, also on the node of the active controller, and returns by itself', async () => {
    // After a relapse, the broker would have to stay well for longer.
    expect(await quorate(`brokers promote ${SICK}`)).toMatchObject({ code: 0 });
    const isActive = async (): Promise<boolean> =>
      (await json<{ leaderId: number }>('cluster health')).leaderId === SICK;
    if (!(await isActive())) expect(await quorate(`quorum transfer-leader --to ${SICK}`)).toMatchObject({ code: 0 });
    await until(isActive, 'the node to become the active controller');
    await whileFailing({ kind: 'hung-disk', node: SICK }, async () => {
      // The controller on that disk resigns, and the story passes to the next one.
      const isKnownTo = (node: NodeId): boolean => nodes.machines.log(node).includes('"symptom":"DISK_HUNG"');
      await until(() => NODE_IDS.some((node) => node !== SICK && isKnownTo(node)), 'the next controller to know it');
      await expectOneStory('DISK_HUNG', 'disk-hung', 'its disk hangs');
      await replicated.execute('settle');
    });
    await untilItLeads();
    expect(logLines('broker-well').length).toBeGreaterThanOrEqual(2);
    expect(await replicated.execute('verify'), replicated.errors).toMatchObject({ lost: 0, failed: 0 });
  });
});
