/** Asks the active controller what a command would destroy. */
import { QuorateError } from '../base/error.ts';
import { needsUpgrade } from '../schema/command-frames.ts';
import type { DestructiveCommand, PreviewChangeCommand, PreviewChangeReply } from '../schema/commands/previews.ts';
import { possibleLosses } from '../schema/loss-text.ts';

export type Preview = Omit<PreviewChangeReply, 'kind'>;

export interface Previewer {
  execute(command: PreviewChangeCommand): Promise<PreviewChangeReply>;
}

/**
 * A command that cannot destroy anything costs no request. If the controller is too old for a preview, or the client
 * lacks a right for a part of it, the result is what the command may destroy. Throws if it would fail as a whole.
 */
export async function previewLosses(admin: Previewer, change: DestructiveCommand): Promise<Preview> {
  const possible = { losses: possibleLosses(change), refusals: [] };
  if (possible.losses.length === 0) return possible;
  try {
    return await admin.execute({ kind: 'PreviewChange', change });
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    if (needsUpgrade(thrown) || thrown.code === 'CLUSTER_AUTHORIZATION_FAILED') return possible;
    throw thrown;
  }
}

/**
 * The dry run of a command that has no `validateOnly`, so that the preview is its only check. Throws if the client
 * lacks a right.
 */
export async function previewAsDryRun(admin: Previewer, change: DestructiveCommand): Promise<Preview> {
  try {
    return await admin.execute({ kind: 'PreviewChange', change });
  } catch (thrown) {
    if (thrown instanceof QuorateError && needsUpgrade(thrown)) return { losses: possibleLosses(change), refusals: [] };
    throw thrown;
  }
}
