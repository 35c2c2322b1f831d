/** `--bench`: measures the speed of the simulator, with all oracles. It also prints the number of checks per event. */
import { generate } from '../generate/generate.ts';
import { run } from '../run.ts';
import type { MixedProfile, Profile } from '../scenario.ts';
import { print } from './print.ts';

/** This many runs are not measured, because the engine must compile the code first. */
const WARM_UP = 5;
const SEEDS: Readonly<Record<MixedProfile, number>> = { lite: 20, swarm: 2 };

export function runBenchmark(): boolean {
  for (let seed = 1; seed <= WARM_UP; seed++) run(generate('lite', seed));
  for (const profile of ['lite', 'swarm'] as const) print(measure(profile, SEEDS[profile]));
  return true;
}

function measure(profile: Profile, seeds: number): string {
  let [events, checks, simulatedMs] = [0, 0, 0];
  const before = process.cpuUsage();
  for (let seed = 1001; seed <= 1000 + seeds; seed++) {
    const { world, violation } = run(generate(profile, seed));
    if (violation !== null) throw new Error(`seed ${seed} fails; measure what works`);
    events += world.timeline.trace.count;
    checks += world.oracles.checks;
    simulatedMs += world.timeline.nowMs;
  }
  // Measure CPU time, so that other processes do not matter.
  const { user, system } = process.cpuUsage(before);
  const ms = (user + system) / 1000;
  return [
    `${profile}, ${seeds} seeds, by processor time:`,
    `  ${(ms / seeds).toFixed(1)} ms a seed of ${Math.round(events / seeds)} events`,
    `  ${Math.round((1000 * events) / ms)} events/s, ${(checks / events).toFixed(1)} looks of oracles per event`,
    `  ${Math.round(simulatedMs / ms)} times real time`,
  ].join('\n');
}
