import { expectTypeOf, test } from 'vitest';
import type { ControllerContext } from '../../../src/controller/context.ts';
import type { DriverInspection } from '../../../src/engine/driver/inspection.ts';
import type { ReadonlyState } from '../../../src/metadata/readonly-state.ts';

// The compiler checks these tests.

test('the server and the handlers of commands get the read-only state', () => {
  expectTypeOf<DriverInspection['state']>().toEqualTypeOf<ReadonlyState>();
  expectTypeOf<ControllerContext['state']>().toEqualTypeOf<ReadonlyState>();
});

test('the read-only state and log have no methods that write', () => {
  expectTypeOf<ReadonlyState>().not.toHaveProperty('apply');
  expectTypeOf<ReadonlyState['brokers']>().not.toHaveProperty('put');
  expectTypeOf<ReadonlyState['partitions']>().not.toHaveProperty('write');
  expectTypeOf<ReadonlyState['partitions']['directories']>().not.toHaveProperty('intern');
  expectTypeOf<ReadonlyState['acls']['index']>().not.toHaveProperty('add');
  expectTypeOf<DriverInspection['log']>().not.toHaveProperty('append');
});
