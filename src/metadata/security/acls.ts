/**
 * ACLs by id, and by principal and resource. Two may have the same content, but only Kafka's controllers write such.
 *
 * Invariants:
 * 1. The index contains exactly the ACLs in the map.
 */
import type { Uuid } from '../../base/uuid.ts';
import { CowMap } from '../cow-map.ts';
import { AclIndex } from './acl-index.ts';
import type { Acl } from './security-records.ts';

/** An ACL with the id that is used to remove it. */
export interface StoredAcl extends Acl {
  readonly id: Uuid;
}

export class AclTable extends CowMap<StoredAcl> {
  readonly index: AclIndex = new AclIndex();
  #changeCount = 0;

  /** Shows whether a copy is current. It is no part of the metadata. */
  get changeCount(): number {
    return this.#changeCount;
  }

  add(acl: StoredAcl): void {
    this.set(acl.id, acl);
    this.index.add(acl);
    this.#changeCount++;
  }

  remove(acl: StoredAcl): void {
    this.delete(acl.id);
    this.index.remove(acl);
    this.#changeCount++;
  }
}
