/** Reads the log of a node: JSON on standard output, or a shadow's form for people on standard error. */
import { stripVTControlCharacters } from 'node:util';
import type { Fields } from '../generate/trees.ts';

const FOR_PEOPLE = /^\[[\d:.]+\] (\w+): node \S+ epoch \S+ (\S+)\n((?: {4}.*\n)*)/gm;

/** `text`: whole lines. Of the form for people, only the details that are texts are kept. */
export function logLinesIn(text: string): readonly Fields[] {
  const inJson = text.split('\n').filter((line) => line.startsWith('{') && line.endsWith('}'));
  const forPeople = [...stripVTControlCharacters(text).matchAll(FOR_PEOPLE)].map(([, level, event, details = '']) => {
    const texts = [...details.matchAll(/^ {4}(\w+): (".*")$/gm)].map(([, key, value = '']) => [key, JSON.parse(value)]);
    return { level: level?.toLowerCase(), event, ...Object.fromEntries(texts) };
  });
  return [...inJson.map((line) => JSON.parse(line)), ...forPeople];
}
