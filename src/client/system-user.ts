/** The person who runs the command, as a hint for the audit log. People often share the login of a node. */
import { userInfo } from 'node:os';
import { systemCodeOf } from '../base/error.ts';

export function systemUser(): string {
  const { SUDO_USER: beforeSudo = '' } = process.env;
  if (beforeSudo !== '') return beforeSudo;
  try {
    return userInfo().username;
  } catch (thrown) {
    // A container may run with a user id that has no name.
    if (systemCodeOf(thrown) !== 'ERR_SYSTEM_ERROR') throw thrown;
    return `uid ${process.getuid?.()}`;
  }
}
