/** Breaks a long line of a command's result between words. A terminal would break it in the middle of one. */

/** The labels or columns before the text of a line, as in "Problem:    …". */
const HEAD = /^.*\S {2,}(?=\S)|^ *(?:[A-Z][A-Za-z ]{0,14}|error|damaged): |^ *- /;
const SENTENCE = /^ *(?=[A-Z][a-z]* )/;
/** A command counts as one word, so that it can still be copied. */
const WORD = /\S*`[^`]+`\S*|(?:quorate [a-z]|kafka-[a-z.-]+ --).*?(?:[.,;)](?= )|$)|\S+/g;

/** Further lines begin below the text of the first. Lines that are no prose, such as settings, stay as they are. */
export function wrapLine(line: string, columns: number): readonly string[] {
  if (line.length <= columns || /[\t\n]/.test(line)) return [line];
  const head = (HEAD.exec(line) ?? SENTENCE.exec(line))?.[0];
  // A terminal whose size is not known reports 0 columns.
  if (head === undefined || head.length >= columns / 2) return [line];
  const texts: string[] = [];
  for (const word of line.slice(head.length).match(WORD) ?? []) {
    const longer = `${texts.at(-1)} ${word}`;
    if (texts.length > 0 && head.length + longer.length <= columns) texts[texts.length - 1] = longer;
    else texts.push(word);
  }
  return texts.map((text, at) => (at === 0 ? head : ' '.repeat(head.length)) + text);
}
