/** A map of all partitions in the order of topics. Each square is one partition or several. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PartitionMap } from '../../../src/server/console/api.ts';
import { View } from '../look/view.tsx';
import { counted } from '../words/amounts.ts';

type Cell = PartitionMap['cells'][number];

/** Up to this number, squares are larger and topics have their names printed. */
const FEW = 600;

/** The problems that squares show, the worst first. */
const SHOWN = [
  ['offline', 'offline'],
  ['underMinIsr', 'under min ISR'],
  ['underReplicated', 'under-replicated'],
] as const;
const WELL = 'well';

export function PartitionMapView({ views }: { readonly views: JSX.Element }): JSX.Element {
  return (
    <View<PartitionMap> title="Topics" path="/api/partitions/map" above={views}>
      {(map) => <PartitionSquares map={map} />}
    </View>
  );
}

export function PartitionSquares({ map: { total, cells: all } }: { readonly map: PartitionMap }): JSX.Element {
  const [pointed, point] = useState<string | null>(null);
  return (
    <>
      <p class="lead">
        {pointed !== null
          ? pointed
          : total === all.length
            ? `${counted(total, 'partition')}, each a square.`
            : `${counted(total, 'partition')} in ${counted(all.length, 'square')}: each shows the worst state among its partitions.`}
      </p>
      <p class="legend">
        {[...SHOWN.map(([, text]) => text), WELL].map((text) => (
          <span key={text}>
            <i class={`square ${classOf(text)}`} />
            {text}
          </span>
        ))}
      </p>
      <div
        class={all.length <= FEW ? 'map few' : 'map'}
        onPointerOver={({ target }) => point(textUnder(target))}
        onPointerLeave={() => point(null)}
        onFocusIn={({ target }) => point(textUnder(target))}
        onFocusOut={() => point(null)}
      >
        {topicsOf(all).map((cells) => (
          <div key={`${cells[0]?.topic}-${cells[0]?.firstPartition}`} class="of-one">
            {all.length <= FEW && <bdi class="name">{cells[0]?.topic}</bdi>}
            {cells.map((cell) => (
              <Square key={cell.firstPartition} cell={cell} />
            ))}
          </div>
        ))}
      </div>
    </>
  );
}

/** Groups adjacent squares that begin with the same topic. */
function topicsOf(cells: readonly Cell[]): readonly (readonly Cell[])[] {
  const groups: Cell[][] = [];
  for (const cell of cells) {
    const last = groups.at(-1);
    if (last?.[0]?.topic === cell.topic) last.push(cell);
    else groups.push([cell]);
  }
  return groups;
}

function textUnder(target: EventTarget | null): string | null {
  return target instanceof HTMLAnchorElement ? target.textContent : null;
}

/** Only squares with problems can be reached with the keyboard. */
function Square({ cell }: { readonly cell: Cell }): JSX.Element {
  const worst = SHOWN.find(([problem]) => cell[problem] > 0)?.[1] ?? WELL;
  const offset = cell.firstPartition >= 100 ? `?offset=${cell.firstPartition}` : '';
  return (
    <a
      class={`square ${classOf(worst)}`}
      href={`/topics/${encodeURIComponent(cell.topic)}${offset}`}
      tabIndex={worst === WELL ? -1 : 0}
    >
      <span class="hidden">{textOf(cell)}</span>
    </a>
  );
}

/** `under min ISR`: `under-min-isr` */
function classOf(text: string): string {
  return text.toLowerCase().replaceAll(' ', '-');
}

function textOf(cell: Cell): string {
  const { topic, firstPartition, topics, partitions } = cell;
  const others = topics > 0 ? ` and ${counted(topics, 'more topic')}` : '';
  const what = partitions === 1 ? '' : `: ${counted(partitions, 'partition')}`;
  const found = SHOWN.filter(([problem]) => cell[problem] > 0).map(
    ([problem, text]) => `, ${partitions === 1 ? '' : `${cell[problem]} `}${text}`,
  );
  return `${topic}-${firstPartition}${others}${what}${found.join('')}`;
}
