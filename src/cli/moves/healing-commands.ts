/** `quorate healing …`: turns healing on and off while the cluster runs. */
import { RAISES_LEVEL_FOR_JOBS } from '../../client/moves/prepare-job.ts';
import { checkHealingSwitch, healingStatus, switchHealing } from '../../client/moves/switch-healing.ts';
import type { HealingStatus } from '../../schema/commands/commands.ts';
import { HEALING_ENABLED } from '../../schema/commands/move-jobs.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { DRY_RUN, type GlobalOptions } from '../options.ts';
import { healingLines } from './job-text.ts';

const CHANGE = [YES, DRY_RUN] as const;

export const HEALING_COMMANDS = group(
  command(
    'status',
    'show whether healing is on, whether a command or the setting decides that, and why it waits',
    [],
    status,
  ),
  command('on', 'turn healing on, or resume it; overrides quorate.healing.enabled', CHANGE, (context, options) =>
    change(context, options, true),
  ),
  command('off', 'turn healing off and cancel its job; overrides quorate.healing.enabled', CHANGE, (context, options) =>
    change(context, options, false),
  ),
  command('reset', `let the controllers' setting ${HEALING_ENABLED} decide again`, CHANGE, (context, options) =>
    change(context, options, null),
  ),
);

async function status({ io, print }: CliContext, options: GlobalOptions): Promise<void> {
  const healing = await withAdmin(io, options, healingStatus);
  print(healing, () => [...(healing.enabled ? healingLines(healing) : ['Healing is off.']), sourceText(healing)]);
}

function change({ io, print }: CliContext, options: OptionsOf<typeof CHANGE>, override: boolean | null): Promise<void> {
  const dryRun = options.dryRun === true;
  return withAdmin(io, options, async (admin) => {
    const { status: after, cancelledJobId, raisesQuorateVersion } = await checkHealingSwitch(admin, override);
    const raises = `Healing ${RAISES_LEVEL_FOR_JOBS}`;
    if (!dryRun) {
      if (raisesQuorateVersion) await confirm(io, options, raises);
      await switchHealing(admin, override);
    }
    const verb = dryRun ? 'would be' : 'is';
    const state = !after.enabled ? 'off' : after.paused ? 'paused' : 'on';
    print({ ...after, cancelledJobId, raisesQuorateVersion, dryRun }, () => [
      `Healing ${verb} ${state}.`,
      ...(cancelledJobId === null ? [] : [`Its job ${cancelledJobId} ${dryRun ? 'would be' : 'is being'} cancelled.`]),
      ...(dryRun ? [] : [sourceText(after)]),
      ...(dryRun && raisesQuorateVersion ? [`${raises}.`] : []),
    ]);
  });
}

function sourceText({ enabled, setting, override }: HealingStatus): string {
  const named = `the active controller's setting ${HEALING_ENABLED}=${setting ?? enabled}`;
  if (override === null) return `In force: ${named}.`;
  return `In force: 'quorate healing ${override ? 'on' : 'off'}'. It overrides ${named} until 'quorate healing reset'.`;
}
