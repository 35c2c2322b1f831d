/** A login in Java needs seconds for its start, which must not count towards the timeout of a connection. */
import { type ClientLogin, isJavaLogin } from '../../base/sasl.ts';

/** Call this before such a timeout begins. Rejects with INVALID_ARGUMENT if the login does not start. */
export async function prepareLogin(login: ClientLogin | null): Promise<void> {
  if (isJavaLogin(login)) await (await import('./java-client.ts')).openJavaLogin(login);
}
