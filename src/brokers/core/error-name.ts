/** Names the error numbers in the responses of Kafka's brokers. */
import { ERROR_NUMBERS, errorCodeOf } from '../../base/error.ts';

/** Kafka's name if Quorate has the error too, and otherwise its number. */
export function errorNameOf(errorCode: number): string {
  const code = errorCodeOf(errorCode);
  return ERROR_NUMBERS[code] === errorCode ? code : `error ${errorCode} of Kafka's protocol`;
}
