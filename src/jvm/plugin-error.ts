/**
 * The failure of a Java plug-in, or of its JVM.
 *
 * The text of an exception can contain a password, such as one in a URL. So it is only in `detail`, and never in
 * `message`, which clients get.
 */
import { QuorateError } from '../base/error.ts';

export interface JavaException {
  /** Class and message, with those of its causes. */
  readonly text: string;
  /** What Kafka would send to the client: the message of one of its API's exceptions, or else null. */
  readonly clientMessage: string | null;
}

const MAX_TEXT = 600;
export const SEE_LOG = "the controller's log says why";

export class PluginError extends QuorateError {
  /** For the node's log, and for the operator who starts or checks the node. */
  readonly detail: string;
  /** `unavailable`: the plug-in gave no response. */
  readonly kind: 'thrown' | 'unavailable';

  constructor(message: string, detail: string = message, kind: PluginError['kind'] = 'unavailable') {
    super('UNKNOWN_SERVER_ERROR', message);
    this.detail = detail;
    this.kind = kind;
  }
}

/** `title` names the plug-in. */
export function thrownError(title: string, method: string, thrown: JavaException): PluginError {
  const text = thrown.text.slice(0, MAX_TEXT).replace(/\s+/g, ' ');
  const todo = /ClassNotFoundException|NoClassDefFoundError|Class \S+ (cannot|could not) be found/.test(text)
    ? ". Put its jar into CLASSPATH, or into Kafka's folder libs"
    : '';
  if (method === 'open')
    return new PluginError(`${title} does not start; ${SEE_LOG}`, `${title} does not start: ${text}${todo}`, 'thrown');
  const forClient = thrown.clientMessage === null ? `; ${SEE_LOG}` : `: ${thrown.clientMessage.slice(0, MAX_TEXT)}`;
  return new PluginError(`${title} has failed${forClient}`, `${title} has thrown ${text}${todo}`, 'thrown');
}

/** The error with its detail as the message. Only for a start or a check, whose result no client gets. */
export function forOperator({ detail, kind }: PluginError): PluginError {
  return new PluginError(detail, detail, kind);
}
