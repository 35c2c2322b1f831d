/** A Kafka broker at a limit of connections lets new ones wait, so from outside it looks like a frozen one. */
import { wholeNumberOf } from '../../base/settings/config-values.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';

const LIMIT =
  /^(?:(?:listener\.name\.[^.]+\.)?max\.(?:connections|connection\.creation\.rate)|max\.connections\.per\.ip)$/;

/** Names the lowest such limit that is stored for the broker, and the way out; null: none is stored. */
export function connectionLimitAdvice({ configs }: Pick<ReadonlyState, 'configs'>, brokerId: number): string | null {
  const storedFor = (resourceName: string, whose: string) =>
    [...configs.configsOf('BROKER', resourceName)].flatMap(([name, value]) =>
      LIMIT.test(name) ? [[name, { name, limit: wholeNumberOf(value), whose }] as const] : [],
    );
  const inEffect = new Map([
    ...storedFor(DEFAULT_BROKER_RESOURCE, '--broker-defaults'),
    ...storedFor(String(brokerId), `--broker ${brokerId}`),
  ]);
  const [lowest] = [...inEffect.values()].sort((a, b) => a.limit - b.limit);
  if (lowest === undefined) return null;
  const { name, limit, whose } = lowest;
  const command = `quorate configs alter ${whose} --delete-config ${shellWord(name)} --skip-broker-check`;
  return `The broker may have reached its limit ${name}=${limit}. To lift that, run \`${command}\``;
}
