/** An application's own values on a topic, such as a range of keys. The controller stores them and never reads them. */
import { type Failure, failure } from '../../base/error.ts';
import { APPLICATION_PREFIX } from '../../base/settings/application-prefix.ts';
import { utf8Length } from '../../base/utf8.ts';
import { missingValue } from './config-types.ts';

const NAME = /^app\.[\w.-]{1,245}$/;
/** Every controller and broker keeps all values in memory. */
const MAX_VALUE_BYTES = 32_767;

/** Why this value cannot be stored, or null. */
export function applicationConfigProblem(name: string, value: string | null): Failure | null {
  if (!NAME.test(name)) {
    const rule = `after '${APPLICATION_PREFIX}', use 1 to 245 letters, digits, '.', '_' and '-'`;
    return failure('INVALID_CONFIG', `'${name}' is not a valid name for a config; ${rule}`);
  }
  if (value === null) return missingValue(name, 'leave it out');
  const bytes = utf8Length(value);
  if (bytes <= MAX_VALUE_BYTES) return null;
  const message = `the value of '${name}' has ${bytes} bytes, and at most ${MAX_VALUE_BYTES} are allowed; shorten it, or split it into several configs`;
  return failure('INVALID_CONFIG', message);
}
