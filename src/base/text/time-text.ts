/** Formats a wall-clock time for people. A number from a file may not be a valid time, and is then shown as it is. */
export function timeText(wallMs: number): string {
  const date = new Date(wallMs);
  return Number.isNaN(date.getTime()) ? `${wallMs} ms` : date.toISOString();
}
