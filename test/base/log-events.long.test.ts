import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ESTree, parseSync, Visitor } from 'vite';
import { expect, expectTypeOf, test } from 'vitest';
import type { Log } from '../../src/base/log.ts';
import { LOG_EVENTS } from '../../src/base/log-events.ts';
import type { NodeLogger } from '../../src/server/runtime/logger.ts';

test('the compiler accepts only documented events in log calls', () => {
  expectTypeOf<Parameters<Log>[1]>().toEqualTypeOf<keyof typeof LOG_EVENTS>();
  expectTypeOf<Parameters<NodeLogger['log']>[1]>().toEqualTypeOf<keyof typeof LOG_EVENTS>();
});

test('every documented event is logged somewhere', () => {
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts'));
  const logged = new Set(files.flatMap((name) => eventsLoggedIn(join('src', name))));
  expect(Object.keys(LOG_EVENTS).filter((event) => !logged.has(event))).toEqual([]);
});

/** The events that a file passes to a log function, or declares as the `event` of a command. */
function eventsLoggedIn(file: string): unknown[] {
  const events: unknown[] = [];
  const add = (node: ESTree.Node | undefined): void => {
    if (node?.type === 'Literal') events.push(node.value);
  };
  new Visitor({
    CallExpression: (call) => {
      if (['log', 'report'].includes(nameOf(call.callee))) add(call.arguments[1]);
    },
    Property: ({ key, value }) => {
      if (nameOf(key) === 'event') add(value.type === 'AssignmentPattern' ? value.right : value);
    },
  }).visit(parseSync(file, readFileSync(file, 'utf8')).program);
  return events;
}

/** The last name in an expression: `log` for `this.#log`. */
function nameOf(node: ESTree.Node): string {
  if (node.type === 'MemberExpression') return nameOf(node.property);
  return node.type === 'Identifier' || node.type === 'PrivateIdentifier' ? node.name : '';
}
