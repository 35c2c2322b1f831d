/** Finds the brokers that Quorate has sidelined without a cause. */
import { rackOf } from '../node-properties.ts';
import type { Case, Target } from './cases.ts';

const SIDELINING = /"event":"broker-sick","brokerId":(\d+),"symptom":"\w+","stage":"(?!REPORTED)/g;

/** `log`: what the controllers have logged during the case. */
export function blamedIn(log: string, { failures, isOnlyLoad = false }: Case, target: Target): readonly number[] {
  // All disks have the same cap. Of a cut between two nodes or racks, either side may be sidelined.
  const faults = (failures?.(target) ?? []).filter(({ kind }) => kind !== 'capped-disk');
  const nodes = new Set(faults.map(({ node }) => node));
  const peers = new Set(faults.flatMap((fault) => ('peer' in fault ? [fault.peer] : [])));
  const racks = new Set([...peers].map((peer) => (peer === 'clients' ? peer : rackOf(peer))));
  const ends = racks.size === 1 ? [...nodes, ...peers] : [...nodes];
  const failing: readonly unknown[] = isOnlyLoad ? [] : [target.node, ...ends];
  return sidelinedIn(log).filter((id) => !failing.includes(id));
}

export function sidelinedIn(log: string): readonly number[] {
  return [...log.matchAll(SIDELINING)].map(([, id]) => Number(id));
}
