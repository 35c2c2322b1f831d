/**
 * Resolves the host names in new quotas before the controller checks them, because the controller does no I/O. One name
 * at a time, because look-ups run on the threads that write the log.
 */
import { lookup } from 'node:dns/promises';
import { isHostName } from '../../controller/security/alter-client-quotas.ts';
import type { ControllerService } from '../../engine/driver/ports.ts';
import { bytesOfAddress } from '../../metadata/security/host-pattern.ts';
import type { AlterClientQuotasCommand } from '../../schema/commands/commands.ts';

type Resolve = (host: string) => Promise<unknown>;

/** Forwards all calls, and tells the controller which hosts of new quotas are unknown. */
export function withQuotaHosts(service: ControllerService, resolve: Resolve = lookup): ControllerService {
  let lookups: Promise<void> = Promise.resolve();
  return {
    ...service,
    submit(command, done, origin, parts) {
      const hosts = command.kind === 'AlterClientQuotas' ? newHosts(command) : [];
      if (hosts.length === 0) {
        service.submit(command, done, origin, parts);
        return;
      }
      const quotas = command as AlterClientQuotasCommand;
      const unknownHosts: string[] = [];
      const lookUpAll = async (): Promise<void> => {
        for (const host of hosts) await resolve(host).catch(() => unknownHosts.push(host));
      };
      const lookUpAndSubmit = (): void => {
        lookups = lookups.then(lookUpAll);
        void lookups.then(() => service.submit({ ...quotas, unknownHosts }, done, origin));
      };
      // A client without the right must not make the controller look up names of its choice.
      const afterTrial: typeof done = (result) => (result.kind === 'failed' ? done(result) : lookUpAndSubmit());
      if (origin?.client) service.submit({ ...quotas, validateOnly: true }, afterTrial, origin);
      else lookUpAndSubmit();
    },
  };
}

function newHosts({ entries }: AlterClientQuotasCommand): readonly string[] {
  const hosts = entries.flatMap(({ entity, changes }) =>
    changes.some(({ value }) => value !== null)
      ? entity.flatMap(({ type, name }) =>
          type === 'ip' && name !== null && bytesOfAddress(name) === null ? name : [],
        )
      : [],
  );
  return [...new Set(hosts)].filter(isHostName);
}
