/** Finds brokers and controllers that do not support a feature level, and what to do about each. */

import { METADATA_VERSION, NEWEST_QUORATE_VERSION, QUORATE_VERSION } from '../../metadata/features.ts';
import { levelText } from '../../metadata/metadata-versions.ts';
import type { ControllerContext, OtherController } from '../context.ts';
import { supportedRange } from './broker-features.ts';

/** How many are listed by name. Of the others, only the number is given. */
const MAX_NAMED = 20;

/** What the author of a native broker does if its quorate.version is too low. */
export const DECLARE_NEWEST_LEVEL: string = `build it with this release's library or proto/, and let it declare ${QUORATE_VERSION} 0 to ${NEWEST_QUORATE_VERSION}`;

/** One clause for each, brokers first. Empty: all support the levels. */
export function blockersOf(
  { state, otherControllers }: Pick<ControllerContext, 'state' | 'otherControllers'>,
  levels: ReadonlyMap<string, number>,
): readonly string[] {
  const blockers: string[] = [];
  for (const broker of state.brokers.all()) {
    const lacking = [...levels].flatMap(([feature, level]) => {
      const supported = supportedRange(broker, feature);
      if (supported === null || (level >= supported.minVersion && level <= supported.maxVersion)) return [];
      return [`${feature} ${levelText(feature, supported.minVersion)} to ${levelText(feature, supported.maxVersion)}`];
    });
    const { brokerId: id } = broker;
    const isOwnLevel = lacking.some((range) => range.startsWith(QUORATE_VERSION));
    const remedy = `${isOwnLevel ? DECLARE_NEWEST_LEVEL : 'upgrade it'}, or, if it is gone, run: quorate brokers unregister --id ${id}`;
    if (lacking.length > 0) blockers.push(`broker ${id} supports ${lacking.join(', ')} (${remedy})`);
  }
  // The other features concern only brokers.
  const ofControllers = [...levels].filter(([feature]) => feature === METADATA_VERSION || feature === QUORATE_VERSION);
  for (const controller of ofControllers.length === 0 ? [] : otherControllers()) {
    const [problem] = ofControllers.flatMap(([feature, level]) => controllerProblem(controller, feature, level) ?? []);
    if (problem !== undefined) blockers.push(problem);
  }
  if (blockers.length <= MAX_NAMED) return blockers;
  return [...blockers.slice(0, MAX_NAMED), `and ${blockers.length - MAX_NAMED} more`];
}

function controllerProblem(controller: OtherController, feature: string, level: number): string | null {
  const { id, directoryId, isVoter } = controller;
  const newest = feature === METADATA_VERSION ? controller.newestMetadataVersion : controller.newestQuorateVersion;
  if (newest !== null && newest >= level) return null;
  // An observer is forgotten after a while.
  if (newest === null && !isVoter) return null;
  const directory = directoryId === null ? '' : ` --controller-directory-id ${directoryId}`;
  const gone = isVoter
    ? `, or, if it is gone, run: quorate quorum remove-controller --controller-id ${id}${directory}`
    : '';
  if (newest === null) return `controller ${id} has not contacted the leader (start it${gone})`;
  return `controller ${id} supports ${feature} up to ${levelText(feature, newest)} (upgrade it${gone})`;
}
