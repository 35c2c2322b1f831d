import { stringify } from 'yaml';

/**
 * Quotes strings that YAML 1.1 would read as another type, such as a topic named `on` (boolean) or `2026-01-01` (date).
 */
export function yamlText(data: unknown): string {
  return stringify(data, { compat: 'yaml-1.1' });
}
