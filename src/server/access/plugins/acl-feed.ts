/** Keeps the ACLs of a ClusterMetadataAuthorizer equal to those in the metadata. */
import type { Uuid } from '../../../base/uuid.ts';
import type { AclTable, StoredAcl } from '../../../metadata/security/acls.ts';

export type AclList = Pick<AclTable, 'values' | 'changeCount'>;

/** A change with only an id removes that ACL. */
export type AclUpdate =
  | { readonly version: number; readonly snapshot: readonly StoredAcl[] }
  | { readonly version: number; readonly changes: readonly (StoredAcl | { readonly id: Uuid })[] };

interface Sent {
  readonly table: AclList;
  readonly changeCount: number;
  readonly acls: ReadonlyMap<Uuid, StoredAcl>;
}

export class AclFeed {
  readonly #source: () => AclList | null;
  #sent: Sent | null = null;
  #version = 0;

  /** `source` returns null until the node has caught up with the leader. */
  constructor(source: () => AclList | null) {
    this.#source = source;
  }

  /** That of the last update; 0: there was none. */
  get version(): number {
    return this.#version;
  }

  /** Makes the next update a snapshot. */
  reset(): void {
    this.#sent = null;
  }

  /** null: nothing has changed. */
  takeUpdate(): AclUpdate | null {
    const [table, before] = [this.#source(), this.#sent];
    if (table === null || (table === before?.table && table.changeCount === before.changeCount)) return null;
    const all = [...table.values()];
    const acls = new Map(all.map((acl) => [acl.id, acl]));
    this.#sent = { table, changeCount: table.changeCount, acls };
    const version = ++this.#version;
    if (before === null) return { version, snapshot: all };
    const added = all.filter(({ id }) => !before.acls.has(id));
    const removed = [...before.acls.values()].filter(({ id }) => !acls.has(id));
    // The authorizer goes on deciding meanwhile. A mix of old and new ACLs could allow what neither of them does.
    if (added.length + removed.length > 1) return { version, snapshot: all };
    return { version, changes: [...added, ...removed.map(({ id }) => ({ id }))] };
  }
}
