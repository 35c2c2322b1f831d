/** Runs the checker of brokers on the examples. No acknowledged write may be lost. */
import { join, resolve } from 'node:path';
import { checkBroker } from '../../src/checker/check-broker.ts';
import { quoted } from '../../src/checker/cluster/process-group.ts';
import type { RunOptions } from '../../src/checker/run.ts';
import type { Scenario } from './scenario.ts';

/** tools/python-store.mjs installs it. */
export const PYTHON: string = resolve('node_modules', '.cache', 'python-store', 'bin', 'python');
const FLAGS =
  '--id {id} --bootstrap {bootstrap} --listener {listener} --advertised {advertised} --dir {dir} --replica-lag-ms {lagMs}';

export function logBrokerOf({ build }: RunOptions): readonly string[] {
  return [process.execPath, join(build, 'examples', 'log-broker', 'dist', 'main.js')];
}

export const BROKERS: Scenario = {
  run(options) {
    const program = logBrokerOf(options).map(quoted).join(' ');
    const client = `${program} check-client --bootstrap {bootstrap}`;
    return checkBroker({ model: 'log', broker: `${program} run ${FLAGS}`, client }, options);
  },
  runs: 1,
  minutes: 5,
  sideBySide: false,
};

export const STORE: Scenario = {
  ...BROKERS,
  run(options) {
    const python = (file: string): string =>
      `${quoted(PYTHON)} ${quoted(join(options.build, 'examples', 'python-store', file))}`;
    const client = `${python('client.py')} --bootstrap {bootstrap} check`;
    return checkBroker({ model: 'store', broker: `${python('store.py')} ${FLAGS}`, client }, options);
  },
};
