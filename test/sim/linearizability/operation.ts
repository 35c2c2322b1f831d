/** Operations in a history, and the interface of a model of the object. */

/** One operation on one object. */
export interface Operation<I, O> {
  readonly input: I;
  /** null: unknown. The operation may have taken effect at any time after its call, or never. */
  readonly output: O | null;
  readonly callMs: number;
  /** Infinity if the output is unknown. */
  readonly returnMs: number;
}

/**
 * The object, with one operation at a time. States are values: `step` never changes one. A model for single keys allows
 * each key to be checked alone, which is much faster (P-compositionality).
 */
export interface Model<S, I, O> {
  readonly initial: S;
  /** The state after the operation; null: this output is impossible in this state. */
  step(state: S, input: I, output: O | null): S | null;
  /**
   * Whether an operation with this output was only a read. A read changes nothing, but it may reveal unknown parts of
   * the state.
   */
  onlyLooks(input: I, output: O): boolean;
  /** Equal only for equal states. */
  key(state: S): string;
}
