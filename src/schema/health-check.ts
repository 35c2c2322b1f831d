/** gRPC's standard health service (`proto/grpc/health/v1`). */
import { enumOf, string } from './fields.ts';
import { message } from './message.ts';
import type { ValueOf } from './shape.ts';

export const healthCheckRequest = message({
  /** "" means the whole server. */
  service: [1, string],
});
export type HealthCheckRequest = ValueOf<typeof healthCheckRequest>;

export const healthCheckResponse = message({
  status: [1, enumOf({ UNKNOWN: 0, SERVING: 1, NOT_SERVING: 2, SERVICE_UNKNOWN: 3 })],
});
export type HealthCheckResponse = ValueOf<typeof healthCheckResponse>;
export type ServingStatus = HealthCheckResponse['status'];
