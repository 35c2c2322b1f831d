/** The free space of a broker, as the active controller knows it. */
import { createContext, type JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { DirectorySpace, DiskSpace } from '../../../src/schema/commands/disk-space.ts';
import {
  directoryText,
  freeText,
  needsSpace,
  outlookText,
  tightestDirectory,
} from '../../../src/schema/disk-space-text.ts';
import type { BrokerRow } from '../../../src/server/console/api.ts';
import type { Column } from '../look/table.tsx';

export const FREE_SPACE: Column<BrokerRow> = {
  head: 'Free space',
  isLabelled: true,
  by: ({ diskSpace }) => (diskSpace && tightestDirectory(diskSpace))?.freeBytes ?? -1,
  cell: ({ diskSpace }) => diskSpace && <FreeSpace space={diskSpace} />,
};

function FreeSpace({ space }: { readonly space: DiskSpace }): JSX.Element {
  const directory = tightestDirectory(space);
  if (directory === undefined) return <span title={space.problem ?? undefined}>not known</span>;
  return (
    <span class={lookOf(directory)} title={space.directories.map(directoryText).join('\n')}>
      {freeText(directory)}
      {outlookText(directory)}
    </span>
  );
}

/** A term and its values, for the list of a broker's facts. */
export function SpaceFacts({ space }: { readonly space: DiskSpace }): JSX.Element {
  return (
    <>
      <dt>Disk space</dt>
      <dd>
        {space.problem !== null && `not known: ${space.problem}`}
        {space.directories.map((directory) => (
          <div key={directory.path} class={lookOf(directory)}>
            {directoryText(directory)}
          </div>
        ))}
      </dd>
    </>
  );
}

/** The space of the broker whose page is shown. */
export const ShownSpace = createContext<DiskSpace | undefined>(undefined);

/** The class that gives a directory of that broker the colour of warnings, if it needs space. */
export function useSpaceLook(path: string): string {
  const directory = useContext(ShownSpace)?.directories.find((each) => each.path === path);
  return (directory && lookOf(directory)) ?? '';
}

function lookOf(directory: DirectorySpace): string | undefined {
  return needsSpace(directory) ? 'needs-space' : undefined;
}
