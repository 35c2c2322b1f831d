import { expect, test } from 'vitest';
import { type AclCommand, AclCommands } from '../../../../src/server/access/plugins/acl-commands.ts';
import type { RequestContext } from '../../../../src/server/access/plugins/request-context.ts';

const ON_TOPIC = { resourceType: 'TOPIC', resourceName: 'payroll', patternType: 'LITERAL' } as const;
const DENY = { ...ON_TOPIC, principal: 'User:eve', host: '*', operation: 'ALL', permissionType: 'DENY' } as const;
const CONTEXT: RequestContext = {
  ...{ api: 'CreateAcls', apiKey: 30, principal: { name: 'User:admin', bytes: null } },
  ...{ listener: 'CONTROLLER', host: '127.0.0.1', peer: '127.0.0.1:1' },
};

function run(command: AclCommand, results: readonly unknown[]) {
  const options = { title: 'the authorizer Rules', usesMetadata: () => false, submit: () => {} };
  return new AclCommands({ ...options, call: async () => ({ results }) }).run(command, CONTEXT);
}

test.each([
  [{ kind: 'CreateAcls', acls: [DENY, DENY], validateOnly: false }, null],
  [{ kind: 'DeleteAcls', filters: [DENY, DENY], validateOnly: false }, []],
] as const)('fails $0.kind if the authorizer returns too few results', async (command, success) => {
  for (const results of [[], [success]])
    expect(await run(command, results)).toMatchObject({
      failure: { code: 'UNKNOWN_SERVER_ERROR', message: expect.stringContaining(`${results.length} of 2 results`) },
    });
  expect(await run(command, [success, success])).toMatchObject({ reply: { results: { length: 2 } } });
});
