/** Reads the files, variables and commands of docs/production.md from where they are published. */
import { readFileSync } from 'node:fs';

/** The files in /etc/quorate that an operator edits. */
export const FILE_NAMES = ['server.properties', 'environment'] as const;
export type FileName = (typeof FILE_NAMES)[number];

/** The manual's values would not let three brokers start quickly on one machine. */
const SMALL_BROKER = ['offsets.topic.num.partitions=3', 'log.cleaner.dedupe.buffer.size=2097152'];
const HEAP = 'KAFKA_HEAP_OPTS=-Xmx256m';

/** The lines of a file as install.sh has them, with placeholders such as `@HOST@`. */
export function manualLines(name: FileName): readonly string[] {
  if (name === 'server.properties') return deployed(name).match(/^[^#\n].*/gm) ?? [];
  const variables = /printf '%s\\n' (.+) >\/etc\/quorate\/environment/.exec(deployed('install.sh'))?.[1];
  if (variables === undefined) throw new Error('install.sh no longer writes /etc/quorate/environment');
  return [...variables.split(' '), HEAP];
}

export function fileText(name: FileName): string {
  return `${[...manualLines(name), ...(name === 'server.properties' ? SMALL_BROKER : [])].join('\n')}\n`;
}

/** The words of all lines of the unit with this key. */
export function unitValues(key: string): readonly string[] {
  const lines = deployed('quorate.service').match(new RegExp(`(?<=^${key}=).*`, 'gm'));
  if (lines === null) throw new Error(`quorate.service has no ${key}`);
  return lines.flatMap((line) => line.split(' '));
}

/** The first command of the manual that contains this text. */
export function manualCommand(part: string): string {
  const commands = readFileSync('docs/production.md', 'utf8').match(/(?<=^ {4}).+/gm);
  const command = commands?.find((each) => each.includes(part));
  if (command === undefined) throw new Error(`docs/production.md has no command with "${part}"`);
  return command;
}

/** Rewrites a command that sends files, for a shell on their node. Node 1 stands for the operator's machine. */
export function sentWithoutSsh(command: string): string {
  const local = command.replace('ssh root@kafka-ID', 'sh -c').replaceAll('ROLE-ID', 'controller-@ID@');
  return `cd ../../node-1/root && ${local}`;
}

/** Reads lines of the form NAME=value, with or without quotes around the value. */
export function variablesIn(text: string): Record<string, string> {
  return Object.fromEntries([...text.matchAll(/^(\w+)=(["']?)(.*)\2$/gm)].map(([, name, , value]) => [name, value]));
}

function deployed(name: string): string {
  return readFileSync(`deploy/systemd/${name}`, 'utf8');
}
