/** The fields at the start of every request. They are enough to respond, even if the rest cannot be read. */
export interface RequestHeader {
  readonly apiKey: number;
  readonly apiVersion: number;
  /** Chosen by the client; the response repeats it. */
  readonly correlationId: number;
}
