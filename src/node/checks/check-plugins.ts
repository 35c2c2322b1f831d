/** Starts the controller's Java plug-ins for a trial, in a JVM of their own. */
import type { NodeConfig } from '../../config/config.ts';
import type { Environment } from '../../config/environment/placeholders.ts';
import type { ServiceSpec } from '../../jvm/java-service.ts';
import { isFetched } from '../../jvm/kafka-release.ts';
import { PluginError } from '../../jvm/plugin-error.ts';
import { PluginJvm } from '../../jvm/plugin-jvm.ts';
import { accessServices } from '../../server/access/plugins/services.ts';
import { policyServices } from '../../server/policies/java-policies.ts';
import { loginServices } from '../../server/runtime/java-logins.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';
import type { CheckRules } from './purposes.ts';

/** Each returns the services of one kind that a controller needs. */
const KINDS: readonly ((config: NodeConfig) => readonly ServiceSpec[])[] = [
  accessServices,
  loginServices,
  policyServices,
];

export async function checkPlugins(
  config: NodeConfig,
  env: Environment,
  rules: CheckRules,
): Promise<readonly Finding[]> {
  const specs = KINDS.flatMap((servicesOf) => servicesOf(config));
  if (specs.length === 0) return [];
  if (!env.KAFKA_HOME && !isFetched() && !rules.fetchesKafka)
    return specs.map(({ title }) =>
      warning('plugins', `${title} was not tried: set KAFKA_HOME to the folder of a Kafka release`),
    );
  const jvm = new PluginJvm({ ...process.env, ...env });
  return Promise.all(specs.map((spec) => tryService(jvm, spec, rules))).finally(() => jvm.stop());
}

async function tryService(jvm: PluginJvm, spec: ServiceSpec, { runBy }: CheckRules): Promise<Finding> {
  try {
    await jvm.open(spec).ready;
    return ok('plugins', `${spec.title} starts`);
  } catch (thrown) {
    if (!(thrown instanceof PluginError)) throw thrown;
    return (spec.isOptional === true && runBy !== 'kafka' ? warning : problem)('plugins', thrown.message);
  }
}

export function hasPlugins(config: NodeConfig): boolean {
  return KINDS.some((servicesOf) => servicesOf(config).length > 0);
}
