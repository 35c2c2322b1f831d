/** The options of `npm run bench -- sizes`. */
import { mkdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { positiveInteger, select } from '../options.ts';
import { type Case, labelOf } from './case.ts';
import { CASES } from './cases/all.ts';
import { drawnShape, SHAPES, type Shape } from './shapes.ts';

export interface SizeOptions {
  /** Their sizes are scaled. */
  readonly shapes: readonly Shape[];
  readonly only: RegExp;
  readonly controllers: number;
  /** The folder for CPU profiles; null: none are written. */
  readonly profiles: string | null;
  readonly comparesWithKafka: boolean;
}

/** Throws a TypeError or a SyntaxError for a bad option. */
export function readOptions(args: readonly string[]): SizeOptions {
  const { values } = parseArgs({
    args,
    options: {
      shapes: { type: 'string' },
      seed: { type: 'string' },
      only: { type: 'string', default: '' },
      scale: { type: 'string', default: '1' },
      controllers: { type: 'string', default: '3' },
      profiles: { type: 'string' },
      kafka: { type: 'boolean', default: false },
    },
  });
  const scale = Number(values.scale);
  if (!(scale >= 0.01 && scale <= 10))
    throw new TypeError(`--scale needs a number from 0.01 to 10, not ${values.scale}`);
  const drawn = values.seed === undefined ? [] : [drawnShape(positiveInteger('--seed', values.seed))];
  const named =
    drawn.length > 0 && values.shapes === undefined
      ? []
      : select('--shapes', values.shapes, SHAPES, ({ name }) => name);
  const only = new RegExp(values.only);
  if (!CASES.some((one) => only.test(labelOf(one)))) throw new TypeError(`no operation matches --only ${values.only}`);
  if (values.profiles !== undefined) mkdirSync(values.profiles, { recursive: true });
  return {
    shapes: [...named, ...drawn].map((shape) => ({ ...shape, size: Math.ceil(shape.size * scale) })),
    only,
    controllers: positiveInteger('--controllers', values.controllers),
    profiles: values.profiles === undefined ? null : resolve(values.profiles),
    comparesWithKafka: values.kafka,
  };
}

export function casesFor(shape: Shape, { only }: SizeOptions): readonly Case[] {
  const hasLogins = shape.subjects.includes('acls') || shape.subjects.includes('users');
  const applies = ({ subjects, needsOpenCluster }: Case): boolean =>
    (subjects?.some((one) => shape.subjects.includes(one)) ?? true) && !(hasLogins && needsOpenCluster);
  return CASES.filter((one) => applies(one) && only.test(labelOf(one)));
}
