/** The options of all commands that start a move job. */
import { InvalidArgumentError } from '@commander-js/extra-typings';
import { DEFAULT_MEASURE_SECONDS } from '../../client/moves/write-rates.ts';
import type { OptionsOf } from '../command.ts';
import { YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { DRY_RUN, option, wholeNumber } from '../options.ts';

const UNIT_BYTES: Readonly<Record<string, number>> = {
  '': 1,
  KB: 1e3,
  MB: 1e6,
  GB: 1e9,
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
};

const MAX_MEASURE_SECONDS = 3_600;

export const THROTTLE = option(
  '--throttle <rate>',
  'bytes per second that each broker may copy, on top of new messages, such as 50MiB (default: no limit)',
  rate,
);
export const NO_FOLLOW = option('--no-follow', 'start the job, and do not wait for its end');

export const JOB_OPTIONS = [
  THROTTLE,
  option('--disable-rack-aware', 'ignore racks'),
  option(
    '--measure <seconds>',
    `how long to measure the producers' traffic before planning the moves; 0 ignores the traffic (default: ${DEFAULT_MEASURE_SECONDS})`,
    wholeNumber(0, MAX_MEASURE_SECONDS),
  ),
  NO_FOLLOW,
  BROKER_COMMAND_CONFIG,
  YES,
  DRY_RUN,
] as const;
export type JobOptions = OptionsOf<typeof JOB_OPTIONS>;

/** Bytes per second; 0: no limit. */
export function rate(text: string): number {
  if (text === 'none') return 0;
  const [, amount, unit = ''] = /^(\d+(?:\.\d+)?) ?([A-Za-z]*)(?:\/s)?$/.exec(text) ?? [];
  const bytes = Math.round(Number(amount) * Number(UNIT_BYTES[unit]));
  if (Number.isSafeInteger(bytes) && bytes >= 1024) return bytes;
  throw new InvalidArgumentError(
    'allowed: at least 1024 bytes per second, as a number or with KB, MB, GB, KiB, MiB or GiB; or none',
  );
}
