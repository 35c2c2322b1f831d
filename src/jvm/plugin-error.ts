/** The failure of a Java plug-in, or of its JVM. */
import { QuorateError } from '../base/error.ts';

export interface JavaException {
  /** Its class, and all classes that this extends. */
  readonly classes: readonly string[];
  readonly message: string | null;
  /** Class and message, with those of its causes. */
  readonly text: string;
}

const MAX_TEXT = 600;

export class PluginError extends QuorateError {
  /** null: the plug-in gave no response. */
  readonly thrown: JavaException | null;

  constructor(message: string, thrown: JavaException | null = null) {
    super('UNKNOWN_SERVER_ERROR', message);
    this.thrown = thrown;
  }

  get kind(): 'thrown' | 'unavailable' {
    return this.thrown === null ? 'unavailable' : 'thrown';
  }
}

/** `title` names the plug-in. */
export function thrownError(title: string, method: string, thrown: JavaException): PluginError {
  const text = thrown.text.slice(0, MAX_TEXT).replace(/\s+/g, ' ');
  const todo = /ClassNotFoundException|NoClassDefFoundError/.test(text)
    ? ". Put its jar into CLASSPATH, or into Kafka's folder libs"
    : '';
  return new PluginError(`${title} ${method === 'open' ? 'does not start:' : 'has thrown'} ${text}${todo}`, thrown);
}
