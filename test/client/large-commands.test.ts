import { expect, test } from 'vitest';
import { AdminClient } from '../../src/client/admin-client.ts';
import { FakeService, startListener } from '../server/grpc/fake-service.ts';
import { codeOf } from './fixtures.ts';

const LIMIT = 4 * 1024 * 1024;

test("rejects a command over the controllers' size limit, without affecting other commands", async () => {
  const service = new FakeService();
  service.respond = ({ kind }) => ({ kind: 'reply', reply: { kind: kind as 'DeleteTopics', topics: [] } });
  const server = await startListener({ service, limits: { maxRequestBytes: LIMIT } });
  const bootstrap = [`127.0.0.1:${server.port}`];
  const admin = AdminClient.connect({ bootstrap, timeoutMs: 90_000, maxRequestBytes: LIMIT });
  const deletion = (bytes: number) => codeOf(admin.deleteTopics([{ name: 'x'.repeat(bytes) }]));
  try {
    await deletion(1);
    const read = codeOf(admin.describeTopics([{ name: 'x'.repeat(LIMIT) }]));
    const responses = await Promise.all([deletion(1), deletion(LIMIT), deletion(LIMIT - 30), deletion(1)]);
    expect(responses).toEqual(['no error', 'MESSAGE_TOO_LARGE', 'no error', 'no error']);
    expect(await read).toBe('MESSAGE_TOO_LARGE');
    expect(service.submitted).toHaveLength(4);
  } finally {
    await admin.close();
    await server.close(0);
  }
});
