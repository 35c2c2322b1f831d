/** The errors that most commands throw. */
import { QuorateError } from './error.ts';

/** An option, an argument or a file from the user is wrong. */
export function usageError(message: string): QuorateError {
  return new QuorateError('INVALID_ARGUMENT', message);
}

/** The state of a directory or of the quorum does not allow the command. */
export function stateError(message: string, options?: ErrorOptions): QuorateError {
  return new QuorateError('STORAGE_STATE', message, options);
}

/** Begins the refusal of a client that has not authenticated. Nodes of other releases look for these words. */
export const REJECTED_CLIENT = 'this client is rejected: ';
/** The same for a login that fails because of the client's certificate. */
export const NEEDS_CERTIFICATE_TOO = 'the client needs a trusted certificate too, but ';
