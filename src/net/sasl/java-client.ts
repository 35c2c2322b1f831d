/** The client's side of a login in Java (`java/logins/ClientLogin.java`). Each login is opened once in a process. */
import { messageOf, QuorateError } from '../../base/error.ts';
import type { JavaLogin } from '../../base/sasl.ts';
import { type JavaService, START_AGAIN_MS } from '../../jvm/java-service.ts';
import { PluginError } from '../../jvm/plugin-error.ts';
import { sharedJvm } from '../../jvm/plugin-jvm.ts';
import type { Ask } from './client-exchange.ts';

/** Bytes are in base64. */
type ClientStep =
  | { readonly kind: 'message' | 'last'; readonly bytes: string | null }
  | { readonly kind: 'refused' | 'failed'; readonly why: string };

const services = new Map<string, Promise<JavaService>>();
let lastId = 0;

/** Starts the JVM, and gets the first ticket or token. Rejects with INVALID_ARGUMENT. A later call tries again. */
export function openJavaLogin({ mechanism, file, listener, properties }: JavaLogin): Promise<JavaService> {
  const title = `the login by ${mechanism} ${listener === null ? '' : `for ${listener} `}in ${file}`;
  const open = async (): Promise<JavaService> => {
    const options = (): object => ({ mechanism, listener, properties: properties() });
    const service = sharedJvm().open({ className: 'quorate.ClientLogin', title, options });
    try {
      await service.ready;
      return service;
    } catch (cause) {
      service.close();
      setTimeout(() => services.delete(title), START_AGAIN_MS).unref();
      throw new QuorateError('INVALID_ARGUMENT', sharedJvm().errorText(`${title} does not start`, messageOf(cause)));
    }
  };
  const opened = services.get(title) ?? open();
  services.set(title, opened);
  return opened;
}

/** `host`: the server's, as it was dialled. Rejects with CLUSTER_AUTHORIZATION_FAILED if a retry cannot help. */
export async function authenticateInJava(login: JavaLogin, host: string, ask: Ask): Promise<void> {
  const service = await openJavaLogin(login);
  const id = ++lastId;
  for (let challenge: string | null = null; ;) {
    const step = (await service.call('next', { id, host, challenge }).catch(throwWithDetail)) as ClientStep;
    if ('why' in step) {
      const code = step.kind === 'refused' ? 'CLUSTER_AUTHORIZATION_FAILED' : 'UNKNOWN_SERVER_ERROR';
      const what = `cannot authenticate at ${host} by ${login.mechanism}`;
      throw new QuorateError(code, sharedJvm().errorText(what, `${what}: ${step.why}`));
    }
    if (step.bytes === null) return;
    challenge = Buffer.from(await ask(Buffer.from(step.bytes, 'base64'))).toString('base64');
    if (step.kind === 'last') return;
  }
}

function throwWithDetail(thrown: unknown): never {
  if (!(thrown instanceof PluginError)) throw thrown;
  throw new QuorateError(thrown.code, sharedJvm().errorText('the authentication has failed in Java', thrown.detail));
}
