/** The classes of `create.topic.policy.class.name` and `alter.config.policy.class.name`. */
import { errorCodeOf, failure } from '../../base/error.ts';
import type { NodeConfig } from '../../config/config.ts';
import type { ServiceSpec } from '../../jvm/java-service.ts';
import { sharedJvm } from '../../jvm/plugin-jvm.ts';
import type { AskPolicy } from './with-policies.ts';

type PolicyConfig = Pick<NodeConfig, 'policyClasses' | 'kafkaOriginals'>;

export function policyServices({
  policyClasses = {},
  kafkaOriginals,
}: PolicyConfig): readonly (ServiceSpec & { readonly kind: string })[] {
  return Object.entries(policyClasses).map(([kind, className]) => ({
    kind,
    className: 'quorate.Policies',
    title: `the policy ${className}`,
    options: () => ({ kind, className, configs: kafkaOriginals?.() ?? {} }),
  }));
}

/** The policies run until the controller has `stopped`. null: it has none. */
export function openPolicies(config: PolicyConfig, stopped: Promise<unknown>): AskPolicy | null {
  const services = new Map(policyServices(config).map((spec) => [spec.kind, sharedJvm().open(spec)]));
  if (services.size === 0) return null;
  for (const service of services.values()) void stopped.then(() => service.close());
  return async (request) => {
    const refusal = await services.get(request.kind)?.call(request.kind, request);
    return Array.isArray(refusal) ? failure(errorCodeOf(refusal[0]), refusal[1]) : null;
  };
}
