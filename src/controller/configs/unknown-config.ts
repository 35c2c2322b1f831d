import { type Failure, failure } from '../../base/error.ts';

/** The release whose configs this folder defines. */
export const CONFIGS_RELEASE = '4.4';

/** Brokers may be newer than the controller. So a name that it does not know need not be a typo. */
export function unknownConfig(problem: string): Failure {
  return failure(
    'INVALID_CONFIG',
    `${problem}. If a Kafka newer than ${CONFIGS_RELEASE} has added it, upgrade Quorate`,
  );
}
