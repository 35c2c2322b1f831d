/** Receives what the operator should know, while the work goes on. */
export interface Notices {
  note(text: string): void;
  warn(text: string): void;
}
