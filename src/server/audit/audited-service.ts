/** Adds the changes that clients make to the audit log. */
import { isFailure } from '../../base/error.ts';
import type { Uuid } from '../../base/uuid.ts';
import { changesValues, ValueChanges, type WatchedCommand } from '../../controller/losses/value-changes.ts';
import type { ControllerService } from '../../engine/driver/ports.ts';
import { type Command, declarationOf } from '../../schema/commands/commands.ts';
import type { CommandResult } from '../../schema/descriptions.ts';
import { type AuditLog, MAX_REQUEST_ENTRIES } from './audit-log.ts';
import { changedResources, requestedResources } from './changed-resources.ts';

/** Whether the command belongs in the audit log if it succeeds. */
export function isAudited(command: Command): boolean {
  return declarationOf(command.kind).changes !== null && !('validateOnly' in command && command.validateOnly);
}

/** Forwards all calls. `nameOf` returns the name of a topic, if it exists. */
export function withAudit(
  service: ControllerService,
  audit: Pick<AuditLog, 'add'>,
  nameOf: (topicId: Uuid) => string | undefined,
): ControllerService {
  return {
    submit(command, done, origin, parts) {
      if (!isAudited(command)) return service.submit(command, done, origin, parts);
      const watched: WatchedCommand | null = changesValues(command)
        ? { ...command, valueChanges: new ValueChanges(MAX_REQUEST_ENTRIES) }
        : null;
      const addAndFinish = (result: CommandResult): void => {
        if (result.kind === 'reply')
          audit.add(command.kind, changedResources(command, result.reply, watched?.valueChanges), origin);
        else if (result.failure.code === 'OUTCOME_UNKNOWN')
          audit.add(command.kind, requestedResources(command, nameOf), origin, { isUncertain: true });
        done(result);
      };
      service.submit(watched ?? command, addAndFinish, origin, parts);
    },
    changeVoters(change, dryRun, done, origin) {
      const addAndFinish: typeof done = (problem) => {
        const [id, detail] = change.kind === 'add' ? [change.voter.id, 'add voter'] : [change.id, 'remove voter'];
        const isUncertain = problem?.code === 'OUTCOME_UNKNOWN';
        if (problem === null || isUncertain)
          audit.add('ChangeVoters', [{ resource: `controller ${id}`, detail }], origin, { isUncertain });
        done(problem);
      };
      service.changeVoters(change, dryRun, dryRun ? done : addAndFinish, origin);
    },
    transferLeadership(to, dryRun, done, origin) {
      const addAndFinish: typeof done = (result) => {
        if (!isFailure(result))
          audit.add('TransferLeadership', [{ resource: `controller ${result.to}`, detail: null }], origin);
        done(result);
      };
      service.transferLeadership(to, dryRun, dryRun ? done : addAndFinish, origin);
    },
    describeQuorum: (...args) => service.describeQuorum(...args),
    follow: (request, sink) => service.follow(request, sink),
    noteEvidence: (evidence) => service.noteEvidence(evidence),
    status: () => service.status(),
    finalizedFeatures: () => service.finalizedFeatures(),
  };
}
