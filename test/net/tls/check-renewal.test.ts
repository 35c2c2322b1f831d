import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { TlsContext } from '../../../src/net/tls/tls-context.ts';
import type { TlsFiles } from '../../../src/net/tls/tls-files.ts';
import { TlsSource, tlsMaterialInUse } from '../../../src/net/tls/tls-source.ts';
import { until } from '../../e2e/until.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { hoursFromNow, type NodeFiles, nodePem, renewalCases } from './renewal-cases.ts';
import { issuingAuthority, JAVA_DEFAULTS, newAuthority } from './test-certificates.ts';

const dir = scratchForAllTests();
const [pem, caFile] = [join(dir, 'node.pem'), join(dir, 'ca.crt')];
const FILES = { certificateFile: pem, keyFile: pem, keyPassword: null, caFile, java: JAVA_DEFAULTS };

function write([own, trusted]: NodeFiles): void {
  writeFileSync(pem, own);
  writeFileSync(caFile, trusted);
}

/** A listener and a client in one process. `result` resolves with the listener's first event. */
function startNode(files: TlsFiles = FILES): { readonly result: Promise<string>; readonly client: TlsSource } {
  const result = new Promise<string>((resolve) => {
    const events = { reloaded: () => resolve('reloaded'), refused: ({ message }: Error) => resolve(message) };
    const listener = TlsSource.ofNode({ ...files, purposes: ['server'] }, events, 5);
    onTestFinished(() => listener.close());
  });
  const client = new TlsSource(files, { reloaded: () => {}, refused: () => {} }, 1);
  onTestFinished(() => client.close());
  return { result, client };
}

test.each(await renewalCases())('a node and its clients stay usable after %s', async (_, before, after, refusal) => {
  write(before);
  const { result, client } = startNode();
  write(after);
  expect(await result).toMatch(refusal ?? /^reloaded$/);
  const [own, trusted] = refusal === null ? after : before;
  const isInUse = ({ cert, javaTrust }: TlsContext): boolean => cert?.startsWith(own) === true && javaTrust === trusted;
  expect(isInUse(tlsMaterialInUse(FILES).context)).toBe(true);
  await until(() => isInUse(client.context), 'the client to follow');
});

test('refuses for a cluster.yaml what only a real handshake shows: a path that is too long for its root', async () => {
  const root = await newAuthority('Root');
  const middle = await issuingAuthority(root);
  write([await nodePem(root), root.own.certificate]);
  const { result } = startNode({ ...FILES, java: undefined });
  write([(await nodePem(middle)) + middle.own.certificate, root.own.certificate]);
  expect(await result).toContain('PATH_LENGTH_EXCEEDED');
});

test('accepts a new authority in one step once the old certificate has expired', async () => {
  const [old, next] = [await newAuthority('Old'), await newAuthority('Next')];
  const renewed = await nodePem(next);
  write([await nodePem(old, { validTo: hoursFromNow(1) }), old.own.certificate]);
  const { result } = startNode();
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['Date'], now: hoursFromNow(2) });
  write([renewed, next.own.certificate]);
  expect(await result).toBe('reloaded');
});
