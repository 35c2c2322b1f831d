/**
 * Says whether a request comes from the address of a voter. It matters only on a listener with ACLs and without logins,
 * so names are looked up only once that is asked. One look-up runs at a time, on the threads that write the log.
 */

import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { messageOf } from '../../base/error.ts';
import type { NodeId } from '../../base/ids.ts';
import type { Log } from '../../base/log.ts';
import { hostFits } from '../../metadata/security/host-pattern.ts';
import type { Endpoint } from '../../raft/membership/voters.ts';
import type { IdentifyPeer } from '../grpc/peer-guard.ts';

interface Voter {
  readonly id: NodeId;
  readonly endpoints: readonly Endpoint[];
}

type Resolve = (name: string) => Promise<readonly string[]>;

/** A name whose addresses do not match is looked up again after this time, because a voter may have moved. */
const RETRY_MS = 1_000;

export class VoterAddresses {
  readonly #voters: () => readonly Voter[];
  readonly #log: Log;
  readonly #resolve: Resolve;
  readonly #byName = new Map<string, { readonly addresses: readonly string[]; readonly atMs: number }>();
  #isLookingUp = false;

  constructor(voters: () => readonly Voter[], log: Log, resolve: Resolve = addressesOf) {
    this.#voters = voters;
    this.#log = log;
    this.#resolve = resolve;
  }

  readonly identify: IdentifyPeer = (id, address) => {
    const voter = this.#voters().find((each) => each.id === id);
    if (voter === undefined) return 'no voter';
    const hosts = voter.endpoints.map(({ host }) => host);
    const known = hosts.flatMap((host) => (isIP(host) === 0 ? (this.#byName.get(host)?.addresses ?? []) : host));
    if (known.some((each) => hostFits(each, address))) return 'voter at its address';
    const names = hosts.filter((host) => isIP(host) === 0);
    const isDue = (name: string): boolean =>
      performance.now() >= (this.#byName.get(name)?.atMs ?? -RETRY_MS) + RETRY_MS;
    if (!this.#isLookingUp && names.some(isDue)) void this.#lookUp(names);
    // A voter that is refused meanwhile connects again.
    return 'voter elsewhere';
  };

  async #lookUp(names: readonly string[]): Promise<void> {
    this.#isLookingUp = true;
    for (const name of names) {
      const addresses = await this.#resolve(name).catch((thrown: unknown) => {
        const message = `the name of this voter cannot be resolved, so it needs ClusterAction: ${messageOf(thrown)}`;
        if (!this.#byName.has(name))
          this.#log('warn', 'access-refused', { peer: name, principal: null, subject: null, message });
        return this.#byName.get(name)?.addresses ?? [];
      });
      this.#byName.set(name, { addresses, atMs: performance.now() });
    }
    this.#isLookingUp = false;
  }
}

async function addressesOf(name: string): Promise<readonly string[]> {
  return (await lookup(name, { all: true })).map(({ address }) => address);
}
