/** What the controller asks of the user's own policies. */
import type { Failure } from '../base/error.ts';
import type { ConfigResourceType } from '../metadata/records.ts';

/** A change that has passed the controller's own checks, with the values that Kafka gives to a policy. */
export type PolicyRequest = {
  readonly configs: readonly { readonly name: string; readonly value: string | null }[];
} & (
  | { readonly kind: 'configs'; readonly resourceType: ConfigResourceType; readonly resourceName: string }
  | {
      readonly kind: 'topic';
      readonly name: string;
      readonly partitions: number;
      readonly replicationFactor: number;
      readonly assignments: readonly { readonly partition: number; readonly replicas: readonly number[] }[] | null;
    }
);

/** Returns why a change is refused; null: it is allowed. */
export type PolicyVerdicts = (request: PolicyRequest) => Failure | null;
