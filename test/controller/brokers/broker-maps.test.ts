import { expect, test } from 'vitest';
import { ByRegistration } from '../../../src/controller/brokers/by-registration.ts';
import { RequestsInFlight } from '../../../src/controller/brokers/requests-in-flight.ts';

test('keeps the values of registered brokers only', () => {
  const values = new ByRegistration<string>();
  const registered = { brokerId: 1, brokerEpoch: 5 };
  values.set(registered, 'stays');
  values.set({ brokerId: 2, brokerEpoch: 6 }, 'goes');
  values.forgetUnregistered(new Map([[1, registered]]));
  expect(values.values()).toEqual(['stays']);
});

test('a request takes a place until its own result arrives, and ends only once', () => {
  const requests = new RequestsInFlight<string, string>(1);
  requests.begin(1, 'request', 'note');
  expect([requests.end(1, 'earlier request'), requests.isFull]).toEqual([null, true]);
  expect([requests.end(1, 'request'), requests.isFull]).toEqual(['note', false]);
  expect(requests.end(1, 'request')).toBeNull();
});
