/** Turns healing on and off for the whole cluster. The choice is a config, so it is part of the metadata. */
import { QuorateError, throwFailure } from '../../base/error.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ConfigChange, HealingStatus } from '../../schema/commands/commands.ts';
import { HEALING_ENABLED, HEALING_PAUSED } from '../../schema/commands/move-jobs.ts';
import type { AdminClient } from '../admin-client.ts';
import { knowsJobs } from './marked-brokers.ts';

type Admin = Pick<AdminClient, 'execute'>;

export interface HealingSwitch {
  /** The status after the change. */
  readonly status: HealingStatus;
  /** The job of healing that the change cancels; null: none. */
  readonly cancelledJobId: number | null;
  readonly raisesQuorateVersion: boolean;
}

export async function healingStatus(admin: Admin): Promise<HealingStatus> {
  return required((await admin.execute({ kind: 'DescribeMoveJobs' })).healing);
}

/** Checks the change, and says what it would do. `override` null: the controllers' setting decides again. */
export async function checkHealingSwitch(admin: Admin, override: boolean | null): Promise<HealingSwitch> {
  const { jobs, healing } = await admin.execute({ kind: 'DescribeMoveJobs' });
  const before = required(healing);
  if (before.setting === null) {
    const wayOut = `upgrade all controllers first, or set ${HEALING_ENABLED} in their files and restart them`;
    throw new QuorateError('UNSUPPORTED_VERSION', `the active controller's release cannot switch healing; ${wayOut}`);
  }
  await switchHealing(admin, override, true);
  const enabled = override ?? before.setting;
  const job = jobs.find(({ type, state }) => type === 'HEALING' && state === 'RUNNING');
  return {
    status: { ...before, enabled, override, paused: before.paused && override !== true, waitReason: null },
    cancelledJobId: enabled ? null : (job?.jobId ?? null),
    raisesQuorateVersion: enabled && !(await knowsJobs(admin, {})),
  };
}

/** Turning healing on also ends a pause. */
export async function switchHealing(admin: Admin, override: boolean | null, validateOnly = false): Promise<void> {
  const deletion = (name: string): ConfigChange => ({ name, operation: 'DELETE', value: null });
  const configs: readonly ConfigChange[] = [
    override === null ? deletion(HEALING_ENABLED) : { name: HEALING_ENABLED, operation: 'SET', value: `${override}` },
    ...(override === true ? [deletion(HEALING_PAUSED)] : []),
  ];
  const resources = [{ resourceType: 'BROKER', resourceName: DEFAULT_BROKER_RESOURCE, configs }] as const;
  const reply = await admin.execute({ kind: 'IncrementalAlterConfigs', resources, validateOnly });
  throwFailure(reply.resources[0]?.failure);
}

function required(status: HealingStatus | null): HealingStatus {
  if (status !== null) return status;
  throw new QuorateError(
    'NOT_CONTROLLER',
    'only an active controller of Quorate knows the state of healing; try again',
  );
}
