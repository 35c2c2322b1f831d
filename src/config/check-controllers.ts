/** Checks the controllers of a configuration against each other: ids, addresses and directories. */
import { resolve } from 'node:path';
import { type Address, addressText, isWildcardHost, parseAddress } from './address.ts';
import { QUORATE } from './config.ts';
import { type ConfigPath, type ConfigProblem, problem } from './config-problem.ts';
import { foreignPathProblem } from './environment/placeholders.ts';
import { type Listener, listenersOf } from './listeners.ts';
import type { ClusterFile, ControllerEntry, FileKind } from './schema.ts';

/** `base` is the directory for relative paths. */
export function controllerProblems({ controllers }: ClusterFile, base: string, kind: FileKind): ConfigProblem[] {
  const problems: ConfigProblem[] = [];
  const indexOfId = new Map<number, number>();
  const takenBy = new Map<string, { readonly index: number; readonly by: string }>();
  /** `key` must be the same string for the same thing, however it is written. One controller may use a thing twice. */
  const take = (key: string, what: string, path: ConfigPath, index: number, by: string): void => {
    const other = takenBy.get(key);
    if (other === undefined) takenBy.set(key, { index, by });
    else if (other.index !== index)
      problems.push(problem(path, `${what} is also ${other.by}; allowed: one of the two`));
  };
  for (const [index, entry] of controllers.entries()) {
    const path = ['controllers', index];
    const twin = indexOfId.get(entry.id);
    if (twin === undefined) indexOfId.set(entry.id, index);
    else {
      const what = `${entry.id} is also the id of controllers[${twin}]; allowed: a unique id`;
      problems.push(problem([...path, 'id'], what));
    }
    const listeners = listenersOf(entry.listeners, entry.advertised);
    problems.push(
      ...listenerProblems(listeners, path),
      ...portProblems(listeners, path),
      ...advertisedProblems(entry, listeners, path),
    );
    // Controllers with the same host run on one machine. There, they can share neither an address nor a directory.
    for (const { name, writtenAs, bound, reached } of listeners) {
      if (!isWildcardHost(bound.host)) {
        const by = `the ${name} listener of controller ${entry.id}`;
        take(sameFor(bound), `the address ${entry.listeners[writtenAs]}`, [...path, 'listeners', writtenAs], index, by);
      }
      const advertisedText = entry.advertised[name];
      if (advertisedText !== undefined && reached !== null) {
        const by = `the advertised ${name} address of controller ${entry.id}`;
        take(sameFor(reached), `the address ${advertisedText}`, [...path, 'advertised', name], index, by);
      }
    }
    const http = entry.http === null ? null : parseAddress(entry.http);
    if (http !== null) problems.push(...httpProblems(http, listeners, path));
    if (http !== null && !isWildcardHost(http.host))
      take(
        sameFor(http),
        `the address ${entry.http}`,
        [...path, 'http'],
        index,
        `the http address of controller ${entry.id}`,
      );
    if (entry.dir === null) continue;
    // The directories of a Kafka file were checked when they were read.
    const foreign = kind === 'yaml' ? foreignPathProblem(entry.dir) : null;
    if (foreign !== null) problems.push(problem([...path, 'dir'], foreign));
    const host = listeners[0]?.reached?.host ?? '';
    const key = `${resolve(base, entry.dir)} on ${host.toLowerCase()}`;
    take(key, `the directory ${entry.dir} on ${host}`, [...path, 'dir'], index, `that of controller ${entry.id}`);
  }
  return problems;
}

/** HTTP needs its own port, because the others speak gRPC and Kafka's protocol. */
function httpProblems(http: Address, listeners: readonly Listener[], path: ConfigPath): ConfigProblem[] {
  const other = listeners.find(
    ({ bound }) =>
      bound.port === http.port &&
      (sameFor(bound) === sameFor(http) || isWildcardHost(bound.host) || isWildcardHost(http.host)),
  );
  if (other === undefined) return [];
  return [problem([...path, 'http'], `has the port of ${other.writtenAs}; allowed: a port of its own`)];
}

function sameFor(address: Address): string {
  return addressText(address).toLowerCase();
}

function listenerProblems(listeners: readonly Listener[], path: ConfigPath): ConfigProblem[] {
  const problems: ConfigProblem[] = [];
  if (listeners.length === 0) {
    const why = `has no listener; allowed: ${QUORATE}: host:port, at which this controller is reached`;
    problems.push(problem([...path, 'listeners'], why));
  }
  for (const { name, writtenAs, reached } of listeners) {
    if (reached !== null || name !== writtenAs) continue;
    const why = 'binds every interface, so others cannot know where to reach it';
    const allowed = `this address together with advertised.${name}: host:port`;
    problems.push(problem([...path, 'listeners', name], `${why}; allowed: ${allowed}`));
  }
  return problems;
}

/** A port cannot be bound both on all interfaces and on one of them. */
function portProblems(listeners: readonly Listener[], path: ConfigPath): ConfigProblem[] {
  return listeners.flatMap(({ name, bound }, index) => {
    const other = listeners
      .slice(0, index)
      .find(
        ({ bound: earlier }) =>
          earlier.port === bound.port &&
          sameFor(earlier) !== sameFor(bound) &&
          (isWildcardHost(earlier.host) || isWildcardHost(bound.host)),
      );
    if (other === undefined) return [];
    const what = `has the port of ${other.name}; allowed: ${addressText(other.bound)} (one port serves both), or another port`;
    return [problem([...path, 'listeners', name], what)];
  });
}

function advertisedProblems(
  { advertised }: ControllerEntry,
  listeners: readonly Listener[],
  path: ConfigPath,
): ConfigProblem[] {
  return Object.entries(advertised).flatMap(([name, advertisedText]) => {
    const at = [...path, 'advertised', name];
    const problems: ConfigProblem[] = [];
    if (!listeners.some((listener) => listener.name === name))
      problems.push(problem(at, `there is no listener ${name}; allowed: names of listeners`));
    if (isWildcardHost(parseAddress(advertisedText)?.host ?? ''))
      problems.push(
        problem(
          at,
          `${advertisedText} cannot be reached by others; allowed: a host name or the address of one interface`,
        ),
      );
    return problems;
  });
}

export function controllerWarnings({ controllers }: ClusterFile): ConfigProblem[] {
  const count = controllers.length;
  if (count % 2 === 1) return [];
  const same = `${count} voters tolerate no more failures than ${count - 1}; use an odd number`;
  return [{ path: ['controllers'], atKey: true, message: same }];
}
