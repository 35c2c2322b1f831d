import { stringify } from 'yaml';
import { visibleText } from '../base/text/visible-text.ts';

/**
 * Quotes strings that YAML 1.1 would read as another type, such as a topic named `on` (boolean) or `2026-01-01` (date).
 */
export function yamlText(data: unknown): string {
  const text = stringify(data, { compat: 'yaml-1.1' });
  if (visibleText(text, '\n') === text) return text;
  // An escape keeps its value only in double quotes.
  return visibleText(stringify(data, { compat: 'yaml-1.1', defaultStringType: 'QUOTE_DOUBLE' }), '\n');
}
