/** The context for testing one part of the driver alone. */
import type { DriverContext } from '../../../src/engine/driver/context.ts';
import type { DriverOptions } from '../../../src/engine/driver/options.ts';
import { OPTIONS } from './single-node.ts';

type Changed = { readonly [Group in 'timers' | 'limits' | 'log']?: Partial<DriverOptions[Group]> };

type Given = Partial<Omit<DriverContext, 'raft'>> & { readonly raft?: Partial<DriverContext['raft']> };

/** `given` has what the part uses. `changed`: the options that differ from those of a single node. */
export function contextOf(given: Given, changed: Changed = {}): DriverContext {
  const options: DriverOptions = {
    ...OPTIONS,
    timers: { ...OPTIONS.timers, ...changed.timers },
    limits: { ...OPTIONS.limits, ...changed.limits },
    log: { ...OPTIONS.log, ...changed.log },
  };
  const defaults: Given = { options, report: () => {}, wake: () => {}, runEffects: () => {}, guard: (work) => work() };
  return { ...defaults, ...given } as DriverContext;
}
