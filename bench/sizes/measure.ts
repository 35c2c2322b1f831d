/** Measures one case on Quorate's controllers. */
import type { Case, Outcome } from './case.ts';
import type { ControllerUsage, ProbeRequest } from './cluster/probe.ts';
import { errorText } from './results.ts';
import type { Session } from './session.ts';

/** The figures of controllers are those of the one with the highest. They include the work after the response. */
export interface Figures {
  readonly controllerMs: number;
  readonly controllerBytes: number;
  readonly stallMs: number;
  readonly clientMs: number;
  /** null: the client has no process of its own. */
  readonly commandBytes: number | null;
  readonly heartbeatMs: number;
  readonly wallMs: number;
}

export interface Measurement {
  /** null: the case could not run. */
  readonly figures: Figures | null;
  readonly failure: string | null;
}

/** `profileName`: the path of CPU profiles, without their endings. */
export async function measure(session: Session, one: Case, profileName: string | null): Promise<Measurement> {
  let figures: Figures | null = null;
  try {
    const work = await session.prepare(one);
    const { cluster } = session;
    const { controllers, brokers, leader } = cluster;
    const probeAll = (request: ProbeRequest): Promise<ControllerUsage[]> =>
      Promise.all(controllers.runningIds.map((id) => controllers.probe(id, request)));
    const isProfiled = (): boolean => profileName !== null && controllers.runningIds.includes(leader.id);
    if (isProfiled()) await controllers.probe(leader.id, { kind: 'startProfile' });
    await Promise.all([probeAll({ kind: 'reset' }), brokers.order({ kind: 'reset' })]);

    const [startMs, before] = [performance.now(), process.threadCpuUsage()];
    const outcome = await work(profileName && `${profileName}.command.cpuprofile`).catch(failedWith);
    const [wallMs, { user, system }] = [performance.now() - startMs, process.threadCpuUsage(before)];
    if (one.to !== 'stopped') await cluster.findLeader();
    await cluster.untilIdle();

    const usages = await probeAll({ kind: 'read' });
    const highest = (figure: keyof ControllerUsage): number => Math.max(0, ...usages.map((usage) => usage[figure]));
    figures = {
      controllerMs: highest('processorMs'),
      controllerBytes: highest('peakBytes'),
      stallMs: highest('longestStallMs'),
      clientMs: outcome.usage?.processorMs ?? (user + system) / 1000,
      commandBytes: outcome.usage?.peakBytes ?? null,
      heartbeatMs: one.from === 'stopped' ? 0 : await brokers.order({ kind: 'read' }),
      wallMs,
    };
    if (isProfiled())
      await controllers.probe(leader.id, { kind: 'saveProfile', file: `${profileName}.controller.cpuprofile` });
    await session.finish(one, outcome);
    if (!one.endsLeadership && cluster.leader.epoch !== leader.epoch)
      throw new Error('the active controller has lost its leadership');
    return { figures, failure: null };
  } catch (thrown) {
    return { figures, failure: session.withLogs(errorText(thrown)) };
  }
}

/** An operation that fails has figures too. */
function failedWith(thrown: unknown): Outcome {
  return {
    check: () => {
      throw thrown;
    },
  };
}
