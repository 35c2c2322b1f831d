/** Only Kafka's own controllers serve this. */
import { RegisterControllerRecord } from './metadata-records.ts';

const { controllerId, incarnationId, zkMigrationReady, endPoints, features } = RegisterControllerRecord.fields;

export const ControllerRegistration = {
  key: 70,
  versions: [0, 0],
  flexible: 0,
  request: { controllerId, incarnationId, zkMigrationReady, listeners: endPoints, features },
  response: { throttleTimeMs: 'int32 = 0', errorCode: 'int16', errorMessage: 'string? = null' },
} as const;
