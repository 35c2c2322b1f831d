/** What the work for a request grows with. Decoders count it as they read, and stop at a limit. */
export interface RequestSize {
  /** The entries of its outermost lists, such as topics or ACLs. Each gets a verdict and a result of its own. */
  readonly items: number;
  /** The entries of all its lists, also of nested ones. */
  readonly elements: number;
  /** The bytes of all its strings. */
  readonly textBytes: number;
}
