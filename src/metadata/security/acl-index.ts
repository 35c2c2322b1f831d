/**
 * Indexes ACLs by principal and resource, so that a decision looks only at the few that can apply.
 *
 * Prefixes are found by length: for each prefix length among the principal's ACLs, that much of the name is looked up.
 */
import type { StoredAcl } from './acls.ts';
import {
  ACL_PATTERN_TYPES,
  ACL_RESOURCE_TYPES,
  ACL_WILDCARD,
  type Acl,
  type AclPatternType,
  type AclResourceType,
} from './security-records.ts';

/** The ACLs of one principal. */
class OwnAcls {
  readonly lists: Map<string, readonly StoredAcl[]> = new Map();
  /** The number of ACLs for each prefix length. */
  readonly prefixLengths: Map<number, number> = new Map();
}

export type ReadonlyAclIndex = Pick<AclIndex, 'about' | 'at' | 'find' | 'hasAny' | 'of' | 'on' | 'size'>;

export class AclIndex {
  readonly #byPrincipal = new Map<string, OwnAcls>();
  /** The ACLs of all principals by resource, and their number by prefix length. */
  readonly #byResource = new Map<string, Set<StoredAcl>>();
  readonly #prefixLengths = new Map<number, number>();

  /** The number of ACLs in the index. */
  get size(): number {
    let size = 0;
    for (const { lists } of this.#byPrincipal.values()) for (const list of lists.values()) size += list.length;
    return size;
  }

  add(acl: StoredAcl): void {
    let own = this.#byPrincipal.get(acl.principal);
    if (own === undefined) {
      own = new OwnAcls();
      this.#byPrincipal.set(acl.principal, own);
    }
    const key = keyOf(acl.resourceType, acl.patternType, acl.resourceName);
    own.lists.set(key, own.lists.get(key)?.concat(acl) ?? [acl]);
    if (acl.patternType === 'PREFIXED') count(own.prefixLengths, acl.resourceName.length, 1);
    this.#byResource.getOrInsertComputed(key, () => new Set()).add(acl);
    if (acl.patternType === 'PREFIXED') count(this.#prefixLengths, acl.resourceName.length, 1);
  }

  remove(acl: StoredAcl): void {
    const own = this.#byPrincipal.get(acl.principal);
    const key = keyOf(acl.resourceType, acl.patternType, acl.resourceName);
    const list = own?.lists.get(key);
    if (own === undefined || list === undefined) return;
    const left = list.filter(({ id }) => id !== acl.id);
    if (left.length > 0) own.lists.set(key, left);
    else own.lists.delete(key);
    if (acl.patternType === 'PREFIXED') count(own.prefixLengths, acl.resourceName.length, -1);
    if (own.lists.size === 0) this.#byPrincipal.delete(acl.principal);
    const ofResource = this.#byResource.get(key);
    for (const stored of list) if (stored.id === acl.id) ofResource?.delete(stored);
    if (ofResource?.size === 0) this.#byResource.delete(key);
    if (acl.patternType === 'PREFIXED') count(this.#prefixLengths, acl.resourceName.length, -1);
  }

  /** Whether any ACL, for any principal, applies to this resource. */
  hasAny(resourceType: AclResourceType, name: string): boolean {
    return this.on(resourceType, name).length > 0;
  }

  /** The ACLs of all principals that apply to this resource, in sets. */
  on(resourceType: AclResourceType, name: string): readonly ReadonlySet<StoredAcl>[] {
    if (this.#byResource.size === 0) return [];
    const prefixes = [...this.#prefixLengths.keys()].filter((length) => length <= name.length);
    const keys = [
      ...[...new Set([name, ACL_WILDCARD])].map((text) => keyOf(resourceType, 'LITERAL', text)),
      ...prefixes.map((length) => keyOf(resourceType, 'PREFIXED', name.slice(0, length))),
    ];
    return keys.flatMap((key) => this.#byResource.get(key) ?? []);
  }

  /** The ACLs with exactly this resource and pattern. `principal` null: those of all. */
  at(type: AclResourceType, pattern: AclPatternType, name: string, principal: string | null): Iterable<StoredAcl> {
    const byResource = principal === null ? this.#byResource : this.#byPrincipal.get(principal)?.lists;
    return byResource?.get(keyOf(type, pattern, name)) ?? [];
  }

  /** An ACL with the same content, or null. */
  find({ resourceType, patternType, resourceName, principal, host, operation, permissionType }: Acl): StoredAcl | null {
    const list = this.#byPrincipal.get(principal)?.lists.get(keyOf(resourceType, patternType, resourceName));
    const same = list?.find(
      (one) => one.host === host && one.operation === operation && one.permissionType === permissionType,
    );
    return same ?? null;
  }

  /** All ACLs of exactly this principal, in lists. */
  of(principal: string): readonly (readonly StoredAcl[])[] {
    return [...(this.#byPrincipal.get(principal)?.lists.values() ?? [])];
  }

  /** The ACLs of exactly this principal that apply to this resource, in lists. */
  about(resourceType: AclResourceType, name: string, principal: string): readonly (readonly StoredAcl[])[] {
    const own = this.#byPrincipal.get(principal);
    const found: (readonly StoredAcl[])[] = [];
    if (own === undefined) return found;
    const look = (pattern: AclPatternType, text: string): void => {
      const list = own.lists.get(keyOf(resourceType, pattern, text));
      if (list !== undefined) found.push(list);
    };
    look('LITERAL', name);
    if (name !== ACL_WILDCARD) look('LITERAL', ACL_WILDCARD);
    for (const length of own.prefixLengths.keys()) if (length <= name.length) look('PREFIXED', name.slice(0, length));
    return found;
  }
}

function count<K>(counts: Map<K, number>, key: K, change: 1 | -1): void {
  const after = (counts.get(key) ?? 0) + change;
  if (after === 0) counts.delete(key);
  else counts.set(key, after);
}

/** It is kept for each ACL, so it is short. */
function keyOf(type: AclResourceType, pattern: AclPatternType, name: string): string {
  return String.fromCharCode(ACL_RESOURCE_TYPES[type], ACL_PATTERN_TYPES[pattern]) + name;
}
