/** The cell of a row, by the title of its column. null is printed as a dash. */
type Columns<Row> = Readonly<Record<string, (row: Row) => string | number | null>>;

/** Pads columns to their widest cell, with two spaces between them. */
export function textTable<Row>(rows: readonly Row[], columns: Columns<Row>): string[] {
  return pad(rows, columns).map((cells) => cells.join('  ').trimEnd());
}

/** The table format of Kafka's tools: every cell is padded and followed by a tab. */
export function kafkaTable<Row>(rows: readonly Row[], columns: Columns<Row>): string[] {
  return pad(rows, columns).map((cells) => cells.map((cell) => `${cell}\t`).join(''));
}

function pad<Row>(rows: readonly Row[], columns: Columns<Row>): string[][] {
  const cellsOf = (row: Row): string[] => Object.values(columns).map((cell) => String(cell(row) ?? '-'));
  const texts = [Object.keys(columns), ...rows.map(cellsOf)];
  const widths = (texts[0] ?? []).map((_, index) =>
    texts.reduce((widest, row) => Math.max(widest, row[index]?.length ?? 0), 0),
  );
  return texts.map((row) => row.map((cell, index) => cell.padEnd(widths[index] ?? 0)));
}
