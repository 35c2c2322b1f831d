import { visibleText } from '../../base/text/visible-text.ts';

/** The nodes of the metadata tree. They are created on demand and store no data. */

export type TreeNode = TreeDirectory | TreeFile;

export interface TreeDirectory {
  readonly kind: 'directory';
  /** In display order. */
  names(): Iterable<string>;
  /** null: there is no such child. */
  child(name: string): TreeNode | null;
}

export interface TreeFile {
  readonly kind: 'file';
  /** The content for people. */
  text(): string;
  /** The content for programs. */
  data(): unknown;
}

export function file(data: string | number): TreeFile {
  return { kind: 'file', text: () => String(data), data: () => data };
}

/** A directory with a fixed set of children. */
export function directoryOf(children: Readonly<Record<string, () => TreeNode>>): TreeDirectory {
  return {
    kind: 'directory',
    names: () => Object.keys(children).sort(),
    child: (name) => (Object.hasOwn(children, name) ? (children[name]?.() ?? null) : null),
  };
}

/** A directory with a child for each entry of a map. */
export function directoryOfMap<V>(entries: ReadonlyMap<string, V>, nodeOf: (value: V) => TreeNode): TreeDirectory {
  return {
    kind: 'directory',
    names: () => [...entries.keys()].sort(),
    child: (name) => {
      const value = entries.get(name);
      return value === undefined ? null : nodeOf(value);
    },
  };
}

/**
 * Converts text from users into a node name. Characters that would split a path or move the cursor are written as %2F
 * and the like.
 */
export function nodeName(text: string): string {
  return text.replace(/[%/]|[^ -~]/g, (one) =>
    '%/'.includes(one) || visibleText(one) !== one ? encodeURIComponent(one) : one,
  );
}

/** Reverses {@link nodeName}. */
export function textOfName(name: string): string {
  return name.replace(/(?:%[0-9A-F]{2})+/g, (codes) => Buffer.from(codes.replaceAll('%', ''), 'hex').toString());
}
