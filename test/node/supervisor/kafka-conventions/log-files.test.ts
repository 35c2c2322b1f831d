import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LineWriter } from '../../../../src/node/supervisor/kafka-conventions/line-writer.ts';
import {
  MAX_FILE_BYTES,
  openLogFiles,
  writesLogFiles,
} from '../../../../src/node/supervisor/kafka-conventions/log-files.ts';
import { logDenial } from '../../../../src/server/access/denial.ts';
import { createLogger } from '../../../../src/server/runtime/logger.ts';
import { until } from '../../../e2e/until.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';

const dir = scratchForEachTest();
const [CONTROLLER, AUTHORIZER] = [join(dir, 'controller.log'), join(dir, 'kafka-authorizer.log')];
const TIME = /^\[\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}\] /gm;
const DENIAL = { principal: 'User:a', host: '::1', operation: 'ALTER', request: 'R', rule: 'DefaultDeny' } as const;

function open(hasBroker = false) {
  const output: string[] = [];
  const logger = createLogger({
    level: 'info',
    nodeId: 3,
    destination: { write: (line) => output.push(line) },
    pretty: false,
  });
  const files = openLogFiles(logger, { LOG_DIR: dir, KAFKA_HOME: dir }, hasBroker);
  onTestFinished(() => files?.close());
  const deny = (resourceName: string): void =>
    logDenial(logger.log, { ...DENIAL, resourceType: 'TRANSACTIONAL_ID', resourceName });
  return { logger, output, deny };
}

/** Waits for `last`, and returns the file without its times. */
async function textUpTo(file: string, last: string): Promise<string> {
  await until(() => existsSync(file) && readFileSync(file).includes(last), `${last} in ${file}`);
  return readFileSync(file, 'utf8').replace(TIME, '');
}

test("writes the controller's events at its level, without secrets and without the broker's lines", async () => {
  const { logger } = open();
  logger.log('debug', 'log-trimmed');
  logger.log('info', 'kafka-log', { line: 'of the broker' });
  logger.log('warn', 'process-started', { password: 'hunter2' });
  expect(await textUpTo(CONTROLLER, 'process-started')).toBe(
    'WARN [QuorumController id=3] process-started {"epoch":null,"password":"[redacted]"} (org.apache.kafka.controller.QuorumController)\n',
  );
});

test('writes one line for each denial, whatever the level and the name are', async () => {
  const { logger, deny } = open();
  logger.level = 'error';
  for (const name of ['t', 't', 'ä\n$HOME  %s \\n *', 'last']) deny(name);
  const line = (name: string): string =>
    `INFO Principal = User:a is Denied operation = ALTER from host = ::1 on resource = TransactionalId:LITERAL:${name} for request = R with resourceRefCount = 1 based on rule DefaultDeny (kafka.authorizer.logger)\n`;
  expect(await textUpTo(AUTHORIZER, 'last')).toBe(['t', 't', 'ä\\u000a$HOME  %s \\n *', 'last'].map(line).join(''));
});

test('writes to a new file when Log4j has rolled the old one', async () => {
  const { deny } = open(true);
  deny('first');
  await textUpTo(AUTHORIZER, 'first');
  renameSync(AUTHORIZER, `${AUTHORIZER}.old`);
  deny('second');
  expect(await textUpTo(AUTHORIZER, 'second')).not.toContain('first');
});

test.each([true, false])('rolls the full files that no broker rolls (with a broker: %s)', async (hasBroker) => {
  for (const file of [CONTROLLER, AUTHORIZER]) {
    writeFileSync(file, '');
    truncateSync(file, MAX_FILE_BYTES);
  }
  const { logger, deny } = open(hasBroker);
  deny('t');
  logger.log('info', 'process-started');
  await until(() => existsSync(`${CONTROLLER}.1`), 'the roll');
  expect(existsSync(`${AUTHORIZER}.1`)).toBe(!hasBroker);
});

test('keeps nine old files', async () => {
  const writer = new LineWriter(dir, () => {});
  onTestFinished(() => writer.close());
  for (let count = 1; count <= 12; count++) writer.append({ name: 'a', maxBytes: 1 }, `line ${count}`);
  await textUpTo(join(dir, 'a'), 'line 12');
  expect([readdirSync(dir).length, readFileSync(join(dir, 'a.9'), 'utf8')]).toEqual([10, 'line 3\n']);
});

test.runIf(existsSync('/dev/full'))('warns once of a full disk, and goes on', async () => {
  symlinkSync('/dev/full', CONTROLLER);
  const { logger, output, deny } = open();
  const warnings = (): number => output.filter((line) => line.includes('log-file-failed')).length;
  logger.log('info', 'process-started');
  await until(() => warnings() > 0, 'the warning');
  deny('last');
  await textUpTo(AUTHORIZER, 'last');
  expect(warnings()).toBe(1);
});

test('uses the default directory if Kafka has written there, and none if it is switched off', () => {
  expect([{}, { KAFKA_HOME: dir }, { LOG_DIR: dir, CONTROLLER_LOG_FILES: 'false' }].filter(writesLogFiles)).toEqual([]);
  mkdirSync(join(dir, 'logs'));
  writeFileSync(join(dir, 'logs', 'controller.log'), '');
  expect(writesLogFiles({ KAFKA_HOME: dir })).toBe(true);
});
