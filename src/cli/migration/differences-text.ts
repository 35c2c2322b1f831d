export function differenceLines(differences: readonly string[]): readonly string[] {
  return [
    "What will differ from Kafka's controllers (see also docs/kafka.md):",
    ...differences.map((text) => `  - ${text}`),
  ];
}
