import { expect, test } from 'vitest';
import { parseBootstrap } from '../../src/client/core/address.ts';

test.each(['::1:9093', '[]:9093', '[::1%]:9093', ':9093', 'h:0'])('rejects the bootstrap address %s', (text) => {
  expect(() => parseBootstrap([text])).toThrow('is not an address');
});
