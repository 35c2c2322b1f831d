import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { describe, expect, it } from 'vitest';
import { batches } from '../../bench/sizes/batches.ts';
import { isPortable, labelOf, newCase, route } from '../../bench/sizes/case.ts';
import { CASES } from '../../bench/sizes/cases/all.ts';
import { rowOf } from '../../bench/sizes/growth.ts';
import type { Figures } from '../../bench/sizes/measure.ts';
import { requireNoErrors } from '../../bench/sizes/results.ts';
import { UNTIMED } from '../../bench/sizes/untimed.ts';
import { AdminClient } from '../../src/client/admin-client.ts';
import { APIS } from '../../src/net/kafka/wire/apis.ts';
import { COMMANDS } from '../../src/schema/commands/command-table.ts';
import { REQUEST } from '../../src/server/console/change-request.ts';
import { routes, wholeProgram } from '../golden-data/surface.ts';

function commandLines({ commands }: CommandUnknownOpts, path: string): readonly string[] {
  return commands.length === 0 ? [path] : commands.flatMap((child) => commandLines(child, `${path} ${child.name()}`));
}

/** The methods that are not named after the command which they send. */
function libraryMethods(): readonly string[] {
  const kinds = new Set(Object.keys(COMMANDS).map((kind) => kind.toLowerCase()));
  return Object.getOwnPropertyNames(AdminClient.prototype).filter(
    (name) => name !== 'constructor' && !kinds.has(name.toLowerCase()),
  );
}

const OPERATIONS = new Set([
  ...commandLines(await wholeProgram(), 'command'),
  ...[...Object.keys(COMMANDS), ...libraryMethods()].map((name) => `library ${name}`),
  // The compiler demands a handler for each of these.
  ...Object.keys(APIS).map((api) => `kafka ${api}`),
  ...routes()
    .filter((path) => /^\/api\/./.test(path))
    .map((path) => `console ${path}`),
  ...REQUEST.options.map(({ shape }) => `console /api/changes ${shape.kind.value}`),
]);

function hasCase(operation: string): boolean {
  return CASES.some((one) => `${labelOf(one).replaceAll(/:\w+/g, ':').replace('?', ' ')} `.startsWith(`${operation} `));
}

describe('the cases of the benchmark of sizes', () => {
  it('cover every operation of every interface, unless untimed.ts says why not', () => {
    const withoutCase = [...OPERATIONS].filter((operation) => !hasCase(operation));
    expect(withoutCase.toSorted()).toEqual(Object.values(UNTIMED).flat().toSorted());
  });

  it('can each run alone on a filled cluster', () => {
    expect(CASES.filter(({ from }) => route(CASES, 'filled', from) === null).map(labelOf)).toEqual([]);
  });

  it("can be repeated on Kafka's controllers without a step that only Quorate has", () => {
    const needsQuorate = CASES.filter(isPortable).filter(({ from, to }) =>
      [route(CASES, 'filled', from), route(CASES, to, from)].some((steps) => !steps?.every(isPortable)),
    );
    expect(needsQuorate.map(labelOf)).toEqual([]);
  });

  it('have different names', () => {
    const labels = CASES.map(labelOf);
    expect(labels.filter((label, at) => labels.indexOf(label) !== at)).toEqual([]);
  });
});

describe('a row of the benchmark of sizes', () => {
  const MIB = 1024 * 1024;
  const one = newCase('command', 'topics list', {}, () => Promise.reject(new Error('it does not run')));
  const smaller: Figures = {
    ...{ controllerMs: 10, controllerBytes: MIB, clientMs: 10, commandBytes: MIB },
    ...{ stallMs: 1, heartbeatMs: 1, wallMs: 1 },
  };
  const atGoals: Figures = {
    ...smaller,
    controllerMs: 130,
    clientMs: 130,
    commandBytes: 500 * MIB,
    stallMs: 100,
    heartbeatMs: 100,
  };

  it('meets the goals at their limits', () => {
    expect(rowOf(one, { figures: atGoals, failure: null }, smaller).missesGoal).toBe(false);
  });

  it.each(['controllerMs', 'clientMs', 'commandBytes', 'stallMs', 'heartbeatMs'] as const)(
    'is marked if %s is higher',
    (figure) => {
      const figures = { ...atGoals, [figure]: Number(atGoals[figure]) + 1 };
      expect(rowOf(one, { figures, failure: null }, smaller).missesGoal).toBe(true);
    },
  );

  it('is marked if the operation has failed', () => {
    expect(rowOf(one, { figures: atGoals, failure: 'refused' }, smaller).missesGoal).toBe(true);
  });
});

describe('the requests of the benchmark of sizes', () => {
  it('have as many items as their limit of records allows', () => {
    const lists = batches({ maxRecords: 10 }, [4, 6, 1, 12, 3], (records) => ({ bytes: 1, records }));
    expect(lists).toEqual([[4, 6], [1], [12], [3]]);
  });

  it('fail for an error in a single item', () => {
    expect(() => requireNoErrors({ errorCode: 0, topics: [{ errorCode: 0 }, { errorCode: 3 }] })).toThrow('error 3');
    expect(() => requireNoErrors({ results: [{ failure: { code: 'UNKNOWN', message: 'why' } }] })).toThrow('why');
  });
});
