/** The way out of each refusal that protects the cluster. It is a config, so that Kafka's tools can take it too. */

import { type Failure, failure } from '../base/error.ts';
import { ACCEPTED_RISKS, type Risk } from '../base/settings/accepted-risks.ts';
import { itemsOf } from '../base/settings/config-values.ts';
import { DEFAULT_BROKER_RESOURCE } from '../metadata/configs.ts';
import type { ReadonlyState } from '../metadata/readonly-state.ts';

export function isAccepted({ configs }: Pick<ReadonlyState, 'configs'>, risk: Risk): boolean {
  return itemsOf(configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, ACCEPTED_RISKS) ?? '').includes(risk);
}

/** `harm`: what the request would do, and how to avoid that. */
export function refusal(risk: Risk, harm: string): Failure {
  return failure('POLICY_VIOLATION', `${harm}. ${wayOut(ACCEPTED_RISKS, risk)}`);
}

/** Tells the client to set a config of the cluster for the time of its request. */
export function wayOut(name: string, value: string): string {
  const own = `quorate configs alter --broker-defaults --add-config ${name}=${value}`;
  const kafkas = 'with kafka-configs 4.0 or later: --entity-type brokers --entity-default';
  return `To do it anyway, first run \`${own}\` (${kafkas}), and delete that config afterwards`;
}
