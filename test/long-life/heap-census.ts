/** Finds objects that pile up in a heap, long before they show in its size. */
import { must } from '../../src/base/assert.ts';

/** V8's format: each node or edge is a row of numbers, and the edges are in the order of their nodes. */
interface HeapSnapshot {
  readonly snapshot: {
    readonly meta: Record<`${Table}_fields`, readonly string[]> &
      Record<`${Table}_types`, readonly [readonly string[]]>;
  };
  readonly nodes: readonly number[];
  readonly edges: readonly number[];
  readonly strings: readonly string[];
}

type Table = 'node' | 'edge';

interface HeapNode {
  /** The same in all snapshots of a process. */
  readonly id: number;
  readonly type: string;
  readonly name: string;
  /** The indexes of the nodes that it keeps alive. */
  readonly children: readonly number[];
}

/** The ids of the live objects by their kind and their nearest owner, such as "Socket in Port". */
export type Census = ReadonlyMap<string, readonly number[]>;

/** These say nothing about who owns their content. */
const CONTAINER = /^(Object|Array|Map|Set|Queue|\{.*)$/;
/** V8 makes these as it compiles. */
const COMPILED = ['code', 'object shape'];
/** This table keeps no string alive, but a snapshot does not mark its edges as weak. */
const STRING_TABLE = '(Internalized strings)';

/** `caches`: the classes whose content is left out. */
export function censusOf(snapshot: string, caches: readonly string[]): Census {
  const nodes = nodesOf(JSON.parse(snapshot) as HeapSnapshot);
  const census = new Map<string, number[]>();
  // The loop also visits the nodes that it adds.
  const owners = new Map([[0, 'the root']]);
  for (const [index, owner] of owners) {
    const { id, type, name, children } = must(nodes[index], 'an edge leads to a node');
    if (COMPILED.includes(type) || name === STRING_TABLE || (type === 'object' && caches.includes(name))) continue;
    const isString = type.endsWith('string');
    const isObject = type === 'object' && !name.startsWith('system ');
    // V8's own roots have the names in all code that has run.
    if (isObject || type === 'closure' || (isString && owner !== 'the root')) {
      const kind = `${isString ? 'string' : name || 'function'} in ${owner}`;
      const ids = census.get(kind) ?? [];
      ids.push(id);
      census.set(kind, ids);
    }
    const isOwner = isObject && !CONTAINER.test(name);
    for (const child of children) if (!owners.has(child)) owners.set(child, isOwner ? name : owner);
  }
  return census;
}

/**
 * The kinds that have gained at least `min` objects in each of two periods, with their counts. Those of the first
 * period must outlive the second, so work in flight does not count.
 */
export function pilesOf(first: Census, second: Census, third: Census, min: number): readonly string[] {
  const old = new Set([...first.values()].flat());
  return [...third].flatMap(([kind, last]) => {
    const [before, middle] = [first.get(kind) ?? [], new Set(second.get(kind))];
    const survivors = last.filter((id) => middle.has(id) && !old.has(id));
    const gain = Math.min(survivors.length, middle.size - before.length, last.length - middle.size);
    return gain < min ? [] : [`${kind}: ${before.length} → ${middle.size} → ${last.length}`];
  });
}

function nodesOf(heap: HeapSnapshot): readonly HeapNode[] {
  const { meta } = heap.snapshot;
  const column = (table: Table, field: string): ((row: number) => number) => {
    const [fields, values] = [meta[`${table}_fields`], heap[`${table}s`]];
    const at = fields.indexOf(field);
    return (row) => must(values[row * fields.length + at], 'the snapshot has the format of V8');
  };
  const [id, type, name] = [column('node', 'id'), column('node', 'type'), column('node', 'name')];
  const [edgeCount, edgeType, target] = [
    column('node', 'edge_count'),
    column('edge', 'type'),
    column('edge', 'to_node'),
  ];
  const width = meta.node_fields.length;
  let edge = 0;
  return Array.from({ length: heap.nodes.length / width }, (_, row) => {
    const children: number[] = [];
    for (const end = edge + edgeCount(row); edge < end; edge++)
      if (meta.edge_types[0][edgeType(edge)] !== 'weak') children.push(target(edge) / width);
    return { id: id(row), type: meta.node_types[0][type(row)] ?? '', name: heap.strings[name(row)] ?? '', children };
  });
}
