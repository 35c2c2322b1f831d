/** Scenarios as files: JSON with a version, and the reason for keeping the scenario. */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { checkScenario, type Scenario, scenarioSchema } from './scenario.ts';

const VERSION = 1;
const LINE_WIDTH = 120;

const fileSchema = z.strictObject({
  version: z.literal(VERSION),
  /** Why the scenario is kept, in one line. */
  reason: z.string().default(''),
  /** The invariant that it broke when it was saved; null: none. */
  oracle: z.string().nullable().default(null),
  scenario: scenarioSchema,
});

export interface ScenarioFile {
  readonly reason: string;
  readonly oracle: string | null;
  readonly scenario: Scenario;
}

/** Throws a TypeError with the problem and its place. Missing fields have their defaults. */
export function parseScenarioFile(text: string): ScenarioFile {
  const parsed = fileSchema.safeParse(parseJson(text));
  if (!parsed.success) throw new TypeError(`not a scenario of version ${VERSION}: ${z.prettifyError(parsed.error)}`);
  const { reason, oracle, scenario } = parsed.data;
  try {
    checkScenario(scenario);
  } catch (error) {
    throw new TypeError(`not a scenario that can be run: ${error instanceof Error ? error.message : String(error)}`);
  }
  return { reason, oracle, scenario };
}

export function formatScenarioFile({ reason, oracle, scenario }: ScenarioFile): string {
  const { config, ops, faults } = scenarioSchema.shape;
  const lean = {
    ...scenario,
    config: withoutDefaults(config, scenario.config),
    ops: scenario.ops.map((op) => withoutDefaults(ops.unwrap().element, op)),
    faults: scenario.faults.map((fault) => withoutDefaults(faults.unwrap().element, fault)),
  };
  return `${pretty({ version: VERSION, reason, oracle, scenario: lean }, '', 0)}\n`;
}

/** Removes all fields that the schema would restore as defaults. */
function withoutDefaults(schema: z.ZodType, value: object): object {
  const isRead = (candidate: object): boolean => isDeepStrictEqual(schema.safeParse(candidate).data, value);
  const strip = (part: object, wholeWith: (part: object) => object): object => {
    let left: Record<string, unknown> = { ...part };
    for (const [key, field] of Object.entries(part)) {
      const { [key]: _, ...others } = left;
      if (isRead(wholeWith(others))) left = others;
      else if (field !== null && typeof field === 'object' && !Array.isArray(field)) {
        const around = left;
        left = { ...around, [key]: strip(field, (inner) => wholeWith({ ...around, [key]: inner })) };
      }
    }
    return left;
  };
  return strip(value, (whole) => whole);
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new TypeError(`not JSON: ${error instanceof Error ? error.message : String(error)}`);
  }
}

/**
 * Formats JSON like this repository's formatter, which uses one line wherever possible. `taken`: columns used before
 * and after the value.
 */
function pretty(value: unknown, indent: string, taken: number): string {
  const line = onOneLine(value);
  if (typeof value !== 'object' || value === null) return line;
  if (indent !== '' && indent.length + taken + line.length <= LINE_WIDTH) return line;
  const inner = `${indent}  `;
  const entries = Array.isArray(value)
    ? value.map((item) => `${inner}${pretty(item, inner, 1)}`)
    : Object.entries(value).map(([key, field]) => `${inner}"${key}": ${pretty(field, inner, key.length + 5)}`);
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  return entries.length === 0 ? `${open}${close}` : `${open}\n${entries.join(',\n')}\n${indent}${close}`;
}

function onOneLine(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(onOneLine).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).map(([key, field]) => `"${key}": ${onOneLine(field)}`);
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}
