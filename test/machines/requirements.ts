/** Finds out whether this host can run the machines. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { tryCommand } from './command.ts';

/** Debian's packages, and the programs that the machines use from each. */
const PACKAGES: Readonly<Record<string, readonly string[]>> = {
  iproute2: ['ip', 'tc'],
  nftables: ['nft'],
  e2fsprogs: ['mkfs.ext4'],
  mount: ['mount', 'umount'],
  'util-linux': ['fallocate', 'fsfreeze', 'nsenter', 'setpriv', 'unshare'],
};

/** What is missing on this host, in one line; null: nothing. */
export function machinesProblem(): string | null {
  if (process.platform !== 'linux') return 'the machines need Linux';
  return missingRequirements(process.getuid?.() === 0, isOnPath) ?? kernelProblem();
}

export function missingRequirements(isRoot: boolean, hasProgram: (name: string) => boolean): string | null {
  const packages = Object.entries(PACKAGES).flatMap(([name, programs]) => (programs.every(hasProgram) ? [] : [name]));
  const missing = [
    ...(isRoot ? [] : ['root']),
    ...(packages.length === 0 ? [] : [`programs that are not on the PATH (Debian: ${packages.join(', ')})`]),
  ];
  return missing.length === 0 ? null : `the machines need ${missing.join(', and ')}`;
}

/** In a container, root may lack these rights. The probe's namespace ends with its process. */
function kernelProblem(): string | null {
  const { isOk, error } = tryCommand(['unshare', '--net', 'nft', 'add', 'table', 'bridge', 'probe']);
  if (!isOk) return `the machines need network namespaces with nftables for bridges: ${error.split('\n', 1)[0]}`;
  return existsSync('/dev/loop-control') ? null : 'the machines need loop devices, but there is no /dev/loop-control';
}

export function isOnPath(program: string): boolean {
  return (process.env.PATH ?? '').split(delimiter).some((folder) => existsSync(join(folder, program)));
}
