/** The clients of the simulation, and the topics that they use. */
import type { Role } from '../../../src/base/roles.ts';

export interface User {
  readonly name: string;
  readonly host: string;
  readonly isSuper: boolean;
  readonly role: Role | null;
}

export const ROOT: User = { name: 'User:root', host: '10.9.0.1', isSuper: true, role: null };

/** Only ACLs give them rights. The role `admin` does not count where ACLs decide. */
export const ORDINARY_USERS: readonly User[] = [
  { name: 'User:alice', host: '10.1.0.5', isSuper: false, role: null },
  { name: 'User:alice', host: '10.2.0.5', isSuper: false, role: null },
  { name: 'User:bob', host: '10.1.0.6', isSuper: false, role: 'admin' },
];

export const MEMBERS: readonly User[] = [
  { name: 'User:broker', host: '10.3.0.1', isSuper: false, role: 'broker' },
  { name: 'User:controller', host: '10.3.0.2', isSuper: false, role: 'controller' },
];

/** These are created and deleted all the time. No name is part of another, so a search finds it in any text. */
export const SMALL_TOPICS: readonly string[] = ['pay-cards', 'pay-wages', 'log-web', 'log-app'];
/** These have so many partitions that their description is a long response, which is made in parts. */
export const LARGE_TOPICS: readonly string[] = ['log-large', 'pay-large'];
export const TOPICS: readonly string[] = [...SMALL_TOPICS, ...LARGE_TOPICS];
export const GROUP = 'readers';
export const BROKER_IDS: readonly number[] = [101, 102, 103];

export function userText({ name, host }: User): string {
  return `${name} at ${host}`;
}
