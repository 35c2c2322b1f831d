/** Generates configurations of Kafka nodes as people write them. Most are valid, and some have one mistake. */
import * as fc from 'fast-check';
import { imageVariableOf } from '../../../src/config/kafka/kafka-keys.ts';

/** Values are written as in a .properties file, with their escapes. */
type Settings = Map<string, string>;

export type RandomNode =
  | { readonly kind: 'file'; readonly bytes: Uint8Array }
  | { readonly kind: 'variables'; readonly variables: Readonly<Record<string, string>> };

/** The variables that the providers of the generated files read. */
export const PROVIDED: Readonly<Record<string, string>> = { NODE_HOST: 'node-1', NODE_SECRET: 'from the provider' };

const PLAIN_MODULE = 'org.apache.kafka.common.security.plain.PlainLoginModule';
// biome-ignore lint/suspicious/noTemplateCurlyInString: these are placeholders of Kafka's files
const PLACEHOLDERS = ['a${b}c', '${vault:path:key}', '${env:NODE_SECRET}', '$${env:NODE_SECRET}'] as const;
const PASSWORDS = [
  'secret',
  'p§ss',
  'voilà',
  'a\\\\b',
  'p\\u00a7ss',
  'a=b:c#d',
  'a\\\n   b',
  ...PLACEHOLDERS.slice(0, 2),
];
const DIRS = ['data', './logs/a', '/var/lib/kafka', '/mnt/disk 2/', '../other', 'größe', 'citt\\u00e0', 'città'];

class Dice {
  readonly #generate: fc.GeneratorValue;

  constructor(generate: fc.GeneratorValue) {
    this.#generate = generate;
  }

  pick<T>(...items: readonly [T, ...T[]] | readonly T[]): T {
    return items[this.#generate(fc.nat, { max: 9999 }) % items.length] as T;
  }

  oneIn(count: number): boolean {
    return this.#generate(fc.nat, { max: 9999 }) % count === 0;
  }

  some<T>(items: readonly T[]): T[] {
    const first = this.pick(...items);
    return [first, ...items.filter((item) => item !== first && this.oneIn(4))];
  }
}

export const randomNode: fc.Arbitrary<RandomNode> = fc.noBias(fc.gen()).map((generate): RandomNode => {
  const dice = new Dice(generate);
  const settings: Settings = new Map();
  const isVariables = dice.oneIn(4);
  const hasProvider = dice.oneIn(3);
  if (hasProvider) {
    // After a blank, Kafka does not find the provider. In a file, Quorate then replaces the placeholder, and warns.
    settings.set('config.providers', dice.pick('env', 'file,env', isVariables ? 'file, env' : 'env'));
    settings.set('config.providers.env.class', 'org.apache.kafka.common.config.provider.EnvVarConfigProvider');
  }
  addListeners(dice, settings, hasProvider);
  addDirectories(dice, settings, isVariables);
  if (dice.oneIn(2))
    settings.set('delegation.token.secret.key', dice.pick(...PASSWORDS, ...(hasProvider ? PLACEHOLDERS : [])));
  if (dice.oneIn(4)) settings.set('broker.rack', dice.pick('a', 'zürich', 'rack\\ 1 '));
  if (dice.oneIn(4)) settings.set('ssl.endpoint.identification.algorithm', '');
  if (dice.oneIn(4)) addMistake(dice, settings);
  if (!isVariables) return { kind: 'file', bytes: fileOf(dice, settings) };
  return {
    kind: 'variables',
    variables: Object.fromEntries([...settings].map(([key, value]) => [imageVariableOf(key), value])),
  };
});

function addListeners(dice: Dice, settings: Settings, hasProvider: boolean): void {
  const hasController = !dice.oneIn(4);
  const controllers = dice.pick(['CONTROLLER'], ['CONTROLLER'], ['CONTROL_PLANE-9090'], ['CONTROLLER', 'SECOND']);
  const brokers = dice.some(['PLAINTEXT', 'SSL', 'SASL_SSL', 'INTERNAL', 'OUTSIDE_1', 'TLS-9094']);
  const list = (items: readonly string[]): string => items.join(dice.pick(',', ',', ', ', ',\\\n  '));
  const spelled = (name: string): string => (dice.oneIn(8) ? name.toLowerCase() : name);
  settings.set('process.roles', hasController ? dice.pick('broker,controller', 'controller, broker') : 'broker');
  settings.set(dice.pick('node.id', 'node.id', 'broker.id'), hasController ? '1' : '7');
  settings.set('controller.listener.names', controllers.join(','));
  if (dice.oneIn(2))
    settings.set(
      'controller.quorum.voters',
      list(dice.pick(['1@node-1:9190'], ['1@node-1:9190', '2@[::1]:9190', '3@10.0.0.3:9190'])),
    );
  else settings.set('controller.quorum.bootstrap.servers', list(['node-1:9190', 'node-2:9190']));
  if (hasController && dice.oneIn(6)) settings.set('controller.quorum.auto.join.enable', 'true');
  const isAdvertised = !dice.oneIn(3);
  const hosts = ['', 'localhost', '[::1]', '10.0.0.1', ...(isAdvertised ? ['0.0.0.0'] : [])];
  const bound = [
    ...brokers.map((name, index) => `${spelled(name)}://${dice.pick(...hosts)}:${dice.oneIn(10) ? 0 : 9092 + index}`),
    ...(hasController ? controllers.map((name, index) => `${spelled(name)}://:${9190 + index}`) : []),
  ];
  settings.set('listeners', list(dice.oneIn(2) ? bound : bound.toReversed()));
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a placeholder of Kafka's files
  const host = (): string => dice.pick('node-1', '', hasProvider ? '${env:NODE_HOST}' : 'node-1');
  const advertised = [
    ...brokers.map((name) => `${spelled(name)}://${host()}:${dice.pick(9092, 29092)}`),
    ...(dice.oneIn(2) ? [`${controllers[0]}://${host()}:9190`] : []),
  ];
  if (isAdvertised) settings.set('advertised.listeners', list(advertised));
  const [first = ''] = brokers;
  if (['SSL', 'SASL_SSL'].includes(first) && dice.oneIn(2)) settings.set('security.inter.broker.protocol', first);
  else if (first !== 'PLAINTEXT') settings.set('inter.broker.listener.name', spelled(first));
  if (dice.oneIn(3)) settings.set('early.start.listeners', list(dice.some([...controllers, ...brokers])));
  if (dice.oneIn(6)) settings.set('remote.log.metadata.manager.listener.name', first);
  if (brokers.join() !== 'PLAINTEXT' || dice.oneIn(2)) addSecurity(dice, settings, controllers, brokers);
}

function addSecurity(dice: Dice, settings: Settings, controllers: readonly string[], brokers: readonly string[]): void {
  const protocols = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'];
  const mappings = [...controllers, ...brokers].map(
    (name) => [name, protocols.includes(name) ? name : dice.pick(...protocols)] as const,
  );
  settings.set('listener.security.protocol.map', mappings.map((pair) => pair.join(':')).join(dice.pick(',', ', ')));
  settings.set('sasl.enabled.mechanisms', 'PLAIN');
  settings.set('sasl.mechanism.inter.broker.protocol', 'PLAIN');
  settings.set('sasl.mechanism.controller.protocol', 'PLAIN');
  settings.set('ssl.keystore.location', dice.pick('node.p12', '/etc/kafka/node.jks'));
  settings.set('ssl.keystore.password', dice.pick(...PASSWORDS));
  for (const [name, protocol] of mappings) {
    const prefix = `listener.name.${name.toLowerCase()}.`;
    const password = dice.pick(...PASSWORDS);
    const login = [`${PLAIN_MODULE} required`, `username="node" password="${password}"`, `user_node="${password}";`];
    if (protocol.startsWith('SASL'))
      settings.set(`${prefix}plain.sasl.jaas.config`, login.join(dice.pick(' ', ' \\\n  ')));
    if (dice.oneIn(3)) settings.set(`${prefix}ssl.client.auth`, dice.pick('requested', 'none'));
    // Quorate's controllers do not support this key, which must not matter for the listener of a broker.
    if (!controllers.includes(name) && dice.oneIn(3))
      settings.set(`${prefix}ssl.cipher.suites`, 'TLS_AES_256_GCM_SHA384');
  }
}

function addDirectories(dice: Dice, settings: Settings, isVariables: boolean): void {
  const dirs = dice.some(DIRS);
  // Without a variable for it, Quorate's image has another directory than Apache's.
  if (!isVariables && dice.oneIn(10)) return;
  settings.set(dice.pick('log.dirs', 'log.dirs', 'log.dir'), dirs.join(dice.pick(',', ' , ')));
  if (dice.oneIn(4)) settings.set('metadata.log.dir', dice.pick(...DIRS, 'meta,data'));
  if (dice.oneIn(5)) settings.set('cordoned.log.dirs', dice.pick('*', dirs.at(-1) ?? ''));
}

function addMistake(dice: Dice, settings: Settings): void {
  const change = (key: string, from: RegExp, to: string) => () =>
    settings.set(key, (settings.get(key) ?? '').replace(from, to) || 'NONE');
  const remove =
    (...keys: readonly string[]) =>
    () =>
      keys.map((key) => settings.delete(key));
  dice.pick<() => unknown>(
    remove('listener.security.protocol.map'),
    remove('inter.broker.listener.name'),
    remove('controller.listener.names'),
    remove('controller.quorum.voters', 'controller.quorum.bootstrap.servers'),
    change('listeners', /:9093/, ':9092'),
    change('listeners', /:\/\//, ':/'),
    change('listeners', /$/, ',EXTRA://:9200'),
    change('advertised.listeners', /:\/\/[^:]*:/, '://0.0.0.0:'),
    change('advertised.listeners', /^/, 'EXTRA://node-1:9200,'),
    change('listener.security.protocol.map', /:\w+$/, ':TLS'),
    change('early.start.listeners', /^\w+/, 'EXTRA'),
    change('process.roles', /^.*$/, 'broker'),
    change('security.inter.broker.protocol', /^.*$/, 'PLAINTEXT'),
    change('cordoned.log.dirs', /^.*$/, '/elsewhere'),
    change('broker.rack', /^.*$/, 'eu\\unit'),
  )();
}

function fileOf(dice: Dice, settings: Settings): Uint8Array {
  const separator = dice.pick('=', '=', ' = ', ': ', '\t');
  const lines = [...settings].flatMap(([key, value]) => [
    ...(dice.oneIn(10) ? [dice.pick('', '# für später \\', '! a comment', `${key}=an earlier value`)] : []),
    `${dice.pick('', '', '  ')}${key}${separator}${value}`,
  ]);
  const text = `# A node\n${lines.join('\n')}${dice.pick('\n', '', '\\')}`.replaceAll(
    '\n',
    dice.pick('\n', '\n', '\r\n'),
  );
  return dice.pick(Buffer.from(text), Buffer.from(text), Buffer.from(`\uFEFF${text}`), Buffer.from(text, 'latin1'));
}
