/** Compares the output in the manual with that of a new run, apart from what differs in every run. */

/** The lines that `output` does not contain. Their order and their line breaks do not count. */
export function outdatedLines(shown: readonly string[], output: string): readonly string[] {
  const present = outline(output);
  return shown.filter((line) => partsOf(line).some((part) => !present.includes(outline(part))));
}

/** The order of a list can differ too, as when another controller leads. */
function partsOf(line: string): readonly string[] {
  return line.includes(', ') ? line.split(/[,:] /) : [line];
}

/** The words of a text, without ids, random names of folders, numbers, units and the endings of plurals. */
function outline(text: string): string {
  return text
    .replace(/(?<=^|[^\w-]|repair-)[\w-]{22}(?![\w-])|\b[\da-f]{8,}\b/g, '')
    .replace(/(?<=\/quorate-check-)\w{6}\b/g, '')
    .replace(/\b(?:ms|s|min|bytes|[KMG]?i?B)\b/g, '')
    .replace(/s\b|[^A-Za-z]/g, '');
}
