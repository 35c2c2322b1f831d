/** What the files of the generator have in common. */
import type { Release, RunPlan } from '../run-plan.ts';
import type { ClusterView } from './cluster-view.ts';
import type { Dice } from './dice.ts';
import type { LeaderClient } from './leader-client.ts';
import type { ScriptedBroker } from './scripted-broker.ts';

export interface Scene {
  readonly plan: RunPlan;
  readonly dice: Dice;
  readonly kafka: LeaderClient;
  readonly view: ClusterView;
  readonly brokers: readonly ScriptedBroker[];
  /** The secrets of the delegation tokens that were created, with the users who may renew them. */
  readonly tokens: { readonly user: string; readonly hmac: Uint8Array }[];
  /** The part of the planned requests that has been sent, from 0 to 1. */
  readonly progress: number;
}

export interface RequestKind {
  /** How often it is chosen, relative to the other kinds. */
  readonly weight: number;
  /** The only release that has it. */
  readonly release?: Release;
  readonly mayNeverSucceed?: true;
  /** Sends one request, and resolves to its response. Returns undefined if the cluster has nothing to send it for. */
  readonly send: (scene: Scene) => Promise<object | null> | undefined;
}

/** By name. */
export type RequestKinds = Readonly<Record<string, RequestKind>>;

export const TIMEOUT = { timeoutMs: 30_000 } as const;
