/** The program of the relay's process. If its parent dies, it stays for the broker's controlled shutdown. */

import { messageOf } from '../../../../base/error.ts';
import { surviveDiagnosticSignals } from '../../../../jvm/diagnostic-signals.ts';
import { BootstrapRelay, type Heartbeat, SILENT_AFTER_MS } from './bootstrap-relay.ts';

export type RelayInput = Heartbeat | 'unchanged';

export type RelayOutput =
  | { readonly kind: 'listening'; readonly ports: readonly number[] }
  | { readonly kind: 'problem'; readonly problem: string };

const BROKER_POLL_MS = 150;

/** A paused parent reads nothing, so only one problem waits for it. */
let hasReported = false;
let brokerPid: number | null = null;

function send(output: RelayOutput): void {
  // This fails only if the parent has died.
  process.send?.(output, () => undefined);
}

function isBrokerRunning(): boolean {
  try {
    return brokerPid !== null && process.kill(brokerPid, 0);
  } catch {
    // No process of this user has that id.
    return false;
  }
}

function exitAfterBroker(): void {
  if (!isBrokerRunning()) process.exit();
  setTimeout(exitAfterBroker, BROKER_POLL_MS);
}

function report(problem: string): void {
  if (!hasReported) send({ kind: 'problem', problem });
  hasReported = true;
}

/** Returns the port, or none. Another program may have taken one since the last relay ended. The others still help. */
async function listen(port: number): Promise<readonly number[]> {
  try {
    return [await relay.listen(host, port)];
  } catch (thrown) {
    report(`cannot listen at ${host}: ${messageOf(thrown)}`);
    return [];
  }
}

surviveDiagnosticSignals();
const [host = '', ownAddress = '', ...wantedPorts] = process.argv.slice(2);
const relay = new BootstrapRelay(ownAddress, report);
const silence = setTimeout(() => relay.noteSilence(), SILENT_AFTER_MS);
process.on('disconnect', exitAfterBroker);
process.on('message', (input: RelayInput) => {
  hasReported = false;
  silence.refresh();
  if (input === 'unchanged') return relay.noteHeartbeat();
  brokerPid = input.brokerPid ?? null;
  relay.noteHeartbeat(input);
});
void Promise.all(wantedPorts.map(Number).map(listen)).then((ports) => send({ kind: 'listening', ports: ports.flat() }));
