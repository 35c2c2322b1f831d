import { Command } from '@commander-js/extra-typings';
import { expect, test } from 'vitest';
import { splitShortOptions } from '../../src/cli/short-options.ts';

const program = new Command().option('-c, --config <file>');
program.command('format').option('-t, --id <id>').option('-s, --standalone').option('--password <text>');

test.each([
  ['-c=a format -t=b=c', ['-c', 'a', 'format', '-t', 'b=c']],
  ['format -t=', ['format', '-t', '']],
  ['format --password -t=b -t=c', ['format', '--password', '-t=b', '-t', 'c']],
  ['format -s=b --id=c', ['format', '-s=b', '--id=c']],
  ['format -- -t=b', ['format', '--', '-t=b']],
])('splits %s into %j', (line, expected) => {
  expect(splitShortOptions(program, line.split(' '))).toEqual(expected);
});
