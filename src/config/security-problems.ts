/** Checks the values under `security:` against each other. The files themselves are checked when a node reads them. */
import { isDeepStrictEqual } from 'node:util';
import { readReference } from '../base/file-reference.ts';
import { ROLES } from '../base/roles.ts';
import { didYouMean } from '../base/text/closest-name.ts';
import { addressText } from './address.ts';
import {
  type CertificateFiles,
  type ListenerSecurity,
  QUORATE,
  type SaslConfig,
  type SecurityConfig,
} from './config.ts';
import { type ConfigPath, type ConfigProblem, problem } from './config-problem.ts';
import { foreignPathProblem } from './environment/placeholders.ts';
import { listenersOf } from './listeners.ts';
import type { ClusterFile, ControllerEntry } from './schema.ts';

const FILE_KEYS = ['certificateFile', 'keyFile', 'keyPassword', 'caFile'] as const;
const PEM_FILE = 'the path of a PEM file';

export function securityProblems({ security, controllers }: ClusterFile): ConfigProblem[] {
  const all = Object.entries(security.listeners);
  return [
    ...all.flatMap(([name, listener]) => listenerProblems(listener, ['security', 'listeners', name])),
    ...all.flatMap(([name, listener]) => pathProblems(listener, ['security', 'listeners', name])),
    ...pathProblems(security.client, ['security', 'client']),
    ...nameProblems(Object.keys(security.listeners), controllers),
    ...sharedPortProblems(security, controllers),
    ...clientProblems(security),
    ...(security.listeners.QUORATE.protocol === 'mtls' ? lockedOut(security) : []),
    ...saslProblems(security, controllers.length > 1),
    ...(all.some(([, { protocol, sasl }]) => protocol === 'mtls' || sasl !== null) || security.authorizer === 'acls'
      ? []
      : uselessRules(security)),
  ];
}

/** A mistyped name would leave a listener without its protection. */
function nameProblems(names: readonly string[], controllers: readonly ControllerEntry[]): ConfigProblem[] {
  const known = new Set([QUORATE, 'CONTROLLER', ...controllers.flatMap(({ listeners }) => Object.keys(listeners))]);
  return names
    .filter((name) => !known.has(name))
    .map((name) => ({
      path: ['security', 'listeners', name],
      atKey: true,
      message: `no controller has this listener${didYouMean(name, known)}; allowed: ${[...known].join(', ')}`,
    }));
}

/** A port has only one protection, so all its listeners need the same. */
function sharedPortProblems({ listeners }: SecurityConfig, controllers: readonly ControllerEntry[]): ConfigProblem[] {
  const differs = (name: string): boolean =>
    listeners[name] !== undefined && !isDeepStrictEqual(listeners[name], listeners.QUORATE);
  return controllers.flatMap((controller) => {
    const [main, ...others] = listenersOf(controller.listeners, controller.advertised);
    return others
      .filter(({ bound }) => main !== undefined && addressText(bound) === addressText(main.bound))
      .filter(({ name }) => differs(name))
      .map(({ name }) => {
        const what = `has the address of ${QUORATE} (${listeners.QUORATE.protocol}), but different security settings`;
        return problem(['security', 'listeners', name], `${what}; allowed: the same settings, or no section ${name}`);
      });
  });
}

const PATH_KEYS = ['certificateFile', 'keyFile', 'caFile'] as const;

function pathProblems(files: CertificateFiles, path: ConfigPath): ConfigProblem[] {
  return PATH_KEYS.flatMap((key) => {
    const foreign = foreignPathProblem((readReference(files[key] ?? '').path ?? '').replaceAll('{nodeId}', ''));
    return foreign === null ? [] : [problem([...path, key], foreign)];
  });
}

function listenerProblems(listener: ListenerSecurity, path: ConfigPath): ConfigProblem[] {
  const { protocol } = listener;
  if (protocol === 'plaintext') {
    return given(listener).map((key) =>
      problem([...path, key], 'only applies to tls and mtls; allowed: no value, or protocol: mtls'),
    );
  }
  const needsAuthorities = protocol === 'mtls' && !listener.java?.defaultTrustStore;
  return PATH_KEYS.filter((key) => listener[key] === null && (key !== 'caFile' || needsAuthorities)).map((key) =>
    problem([...path, key], `is not given, and ${protocol} needs it; allowed: ${PEM_FILE}`),
  );
}

function clientProblems({ listeners, client }: SecurityConfig): ConfigProblem[] {
  const path = ['security', 'client'];
  if (listeners.QUORATE.protocol === 'plaintext') {
    const why = 'only applies if the listener QUORATE uses tls or mtls; allowed: no value';
    return given(client).map((key) => problem([...path, key], why));
  }
  if ((client.certificateFile === null) === (client.keyFile === null)) return [];
  const [missing, other] = client.keyFile === null ? ['keyFile', 'certificateFile'] : ['certificateFile', 'keyFile'];
  return [problem([...path, missing], `is not given, but ${other} is; allowed: ${PEM_FILE}`)];
}

/** Controllers that reject each other cannot form a quorum. */
function lockedOut({ roles, superUsers, plugins }: SecurityConfig): ConfigProblem[] {
  if (roles.controller.length > 0 || superUsers.length > 0 || plugins?.authorizer) return [];
  const what = 'is empty, so controllers would reject each other';
  const allowed = 'the principals of all controllers, such as User:controller-*';
  return [problem(['security', 'roles', 'controller'], `${what}; allowed: ${allowed}`)];
}

/** Rules without authentication have no effect, but their author would rely on them. */
function uselessRules({ listeners, roles, superUsers, principalRules }: SecurityConfig): ConfigProblem[] {
  const why = `needs protocol mtls or sasl: with ${listeners.QUORATE.protocol} every client may do everything; allowed: an empty list`;
  return [
    ...ROLES.filter((role) => roles[role].length > 0).map((role) => problem(['security', 'roles', role], why)),
    ...(superUsers.length > 0 ? [problem(['security', 'superUsers'], why)] : []),
    ...(principalRules.length > 0 ? [problem(['security', 'principalRules'], why)] : []),
  ];
}

function given(files: CertificateFiles): string[] {
  return FILE_KEYS.filter((key) => files[key] !== null);
}

/** Checks the values for password logins (SASL). `hasOthers`: there are or may be other controllers. */
function saslProblems(security: SecurityConfig, hasOthers: boolean): ConfigProblem[] {
  const { listeners, client } = security;
  const { sasl, protocol } = listeners.QUORATE;
  const needsPassword = sasl !== null && protocol !== 'mtls' && !(sasl.controller === null && sasl.java?.ofNodes);
  return [
    ...Object.entries(listeners).flatMap(([name, { sasl: each }]) => (each === null ? [] : loginProblems(each, name))),
    ...(needsPassword ? controllerProblems(security, sasl, hasOthers) : []),
    ...(client.sasl !== null && sasl === null
      ? [
          problem(
            ['security', 'client', 'sasl'],
            `only applies if the listener ${QUORATE} uses sasl; allowed: no value`,
          ),
        ]
      : []),
  ];
}

function loginProblems({ mechanisms, controller, users, java }: SaslConfig, listener: string): ConfigProblem[] {
  const path = ['security', 'listeners', listener, 'sasl'];
  const problems: ConfigProblem[] = [];
  // A further listener that lets nobody in must not keep a controller from starting, as it does not on Kafka.
  if (listener === QUORATE && mechanisms.includes('PLAIN') && users.length === 0 && controller === null)
    problems.push(
      problem([...path, 'users'], 'is empty, so no client could authenticate with PLAIN; allowed: at least one user'),
    );
  const names = users.map(({ name }) => name);
  for (const [index, name] of names.entries())
    if (names.indexOf(name) < index)
      problems.push(problem([...path, 'users', index, 'name'], `${name} appears twice; allowed: each name once`));
  if (controller === null) return problems;
  const { mechanism, name, password } = controller;
  if (!mechanisms.includes(mechanism) && !java?.mechanisms.includes(mechanism)) {
    const why = `is ${mechanism}, which this listener does not accept; allowed: ${mechanisms.join(', ')}`;
    problems.push(problem([...path, 'controller', 'mechanism'], why));
  }
  if (users.some((user) => user.name === name && user.password !== password))
    problems.push(
      problem(
        [...path, 'controller', 'password'],
        `differs from the password of the user ${name}; allowed: the same password`,
      ),
    );
  return problems;
}

/** Controllers that reject each other cannot form a quorum. */
function controllerProblems(
  { roles, superUsers, authorizer, plugins }: SecurityConfig,
  { controller }: SaslConfig,
  hasOthers: boolean,
): ConfigProblem[] {
  const path = ['security', 'listeners', QUORATE, 'sasl', 'controller'];
  if (controller === null) {
    const why =
      'is not given, so controllers could not authenticate to each other; allowed: mechanism, name and password';
    return hasOthers ? [problem(path, why)] : [];
  }
  // A Java authorizer needs no super users, and a principal builder may give the user another name.
  if (plugins !== undefined && (plugins.authorizer !== null || superUsers.length > 0)) return [];
  const principal = `User:${controller.name}`;
  if (superUsers.includes(principal) || roles.controller.some((entry) => fits(entry, principal))) return [];
  if (!hasOthers && authorizer === 'acls') return [];
  const what = `does not contain ${principal}, the user that controllers authenticate as; allowed: a list with ${principal}`;
  return [problem(['security', 'roles', 'controller'], what)];
}

function fits(entry: string, principal: string): boolean {
  const [before = '', after] = entry.split('*');
  return after === undefined ? entry === principal : principal.startsWith(before) && principal.endsWith(after);
}
