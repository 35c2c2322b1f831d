/** Whether healing is on. An operator's choice is a config of the cluster, and overrides each controller's setting. */
import { isTrue } from '../../../base/settings/config-values.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../../metadata/configs.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import { HEALING_ENABLED } from '../../../schema/commands/move-jobs.ts';
import type { ControllerContext } from '../context.ts';

/** null: no operator has chosen. */
export function healingOverride({ configs }: ReadonlyState): boolean | null {
  const value = configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, HEALING_ENABLED);
  return value === null ? null : isTrue(value);
}

export function isHealingOn({ state, options }: Pick<ControllerContext, 'state' | 'options'>): boolean {
  return healingOverride(state) ?? options.healing.enabled;
}
