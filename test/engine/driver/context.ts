/** Default dependencies for testing one part of the driver alone. */
import type { DriverContext } from '../../../src/engine/driver/context.ts';
import type { DriverOptions } from '../../../src/engine/driver/options.ts';
import { OPTIONS } from './single-node.ts';

type Changed = { readonly [Group in 'timers' | 'limits' | 'log']?: Partial<DriverOptions[Group]> };

/** The dependencies that most parts have, and that most tests do not care about. */
type Defaults = Pick<DriverContext, 'guard' | 'options' | 'report' | 'runEffects' | 'wake'>;

/** `changed`: the options that differ from those of a single node. */
export function defaultDependencies(changed: Changed = {}): Defaults {
  const options: DriverOptions = {
    ...OPTIONS,
    timers: { ...OPTIONS.timers, ...changed.timers },
    limits: { ...OPTIONS.limits, ...changed.limits },
    log: { ...OPTIONS.log, ...changed.log },
  };
  return { options, report: () => {}, wake: () => {}, runEffects: () => {}, guard: (work) => work() };
}
