import { visibleText } from './visible-text.ts';

/** The cell of a row, by the title of its column. null is printed as a dash. */
type Columns<Row> = Readonly<Record<string, (row: Row) => string | number | null>>;

/** A wider cell is printed whole, but the other rows are not padded for it. */
const MAX_COLUMN_WIDTH = 160;

/** Escapes the cells, and pads columns to their widest one, with two spaces between them. */
export function textTable<Row>(rows: readonly Row[], columns: Columns<Row>): string[] {
  return pad(rows, columns).map((cells) => cells.join('  ').trimEnd());
}

/** The table format of Kafka's tools: every cell is padded and followed by a tab. */
export function kafkaTable<Row>(rows: readonly Row[], columns: Columns<Row>): string[] {
  return pad(rows, columns).map((cells) => cells.map((cell) => `${cell}\t`).join(''));
}

function pad<Row>(rows: readonly Row[], columns: Columns<Row>): string[][] {
  const cellsOf = (row: Row): string[] => Object.values(columns).map((cell) => visibleText(String(cell(row) ?? '-')));
  const texts = [Object.keys(columns), ...rows.map(cellsOf)];
  const widths = (texts[0] ?? []).map((_, index) =>
    texts.reduce((widest, row) => {
      const width = row[index]?.length ?? 0;
      return width > MAX_COLUMN_WIDTH ? widest : Math.max(widest, width);
    }, 0),
  );
  return texts.map((row) => row.map((cell, index) => cell.padEnd(widths[index] ?? 0)));
}
