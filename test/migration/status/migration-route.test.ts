import { describe, expect, it } from 'vitest';
import { getJson } from '../../server/console/page-requests.ts';
import { FakeKafka } from '../shadow/fake-kafka.ts';
import { servedShadow, servedStandIn } from '../shadow/served-shadow.ts';

describe('GET /api/migration', () => {
  it('shows the verdict and the voters on a shadow, and an obstacle without a leader', async () => {
    const kafka = new FakeKafka();
    const { url } = await servedShadow(kafka);
    const node = { runs: 'kafka', okToStop: true };
    expect(await getJson(`${url}/api/migration`)).toMatchObject({
      status: 200,
      body: { phase: 'not-started', nextId: 2, nodes: [node, node, node], verdict: { canMove: true } },
    });
    kafka.hasLeader = false;
    expect(await getJson(`${url}/api/migration`)).toMatchObject({
      status: 200,
      body: { nextId: null, verdict: { canMove: false, obstacles: [{ code: 'not-following' }] } },
    });
  });

  it('responds under its former name /api/move too', async () => {
    const { url } = await servedShadow(new FakeKafka());
    expect(await getJson(`${url}/api/move`)).toMatchObject({
      status: 200,
      body: { phase: 'not-started', nextId: 2, verdict: { canMove: true } },
    });
  });

  it('is served by a stand-in too, and rejects bad parameters', async () => {
    const { url } = await servedStandIn(new FakeKafka());
    const queries = ['min-insync-replicas=2', 'min-insync-replicas=0', 'id=1'];
    const responses = await Promise.all(queries.map((query) => getJson(`${url}/api/migration?${query}`)));
    expect(responses.map(({ status }) => status)).toEqual([200, 400, 400]);
  });
});
