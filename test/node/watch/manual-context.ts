/** The context of probes whose clock only a test moves. */
import type { SecureContext } from 'node:tls';
import type { BrokerProbeContext } from '../../../src/node/watch/broker-probe.ts';
import type { DelayMeter } from '../../../src/node/watch/delay-meter.ts';
import { realNetwork } from '../../../src/node/watch/probe-network.ts';

export class ManualContext implements BrokerProbeContext {
  nowMs = 0;
  successes = 0;
  certificate: SecureContext | null = null;
  readonly events: string[] = [];
  readonly clock = { nowMs: (): number => this.nowMs };
  readonly network = realNetwork(() => this.certificate);
  readonly log = (_level: string, event: string): void => void this.events.push(event);

  noteSuccess(meter: DelayMeter): void {
    this.successes++;
    meter.noteSuccess(this.nowMs);
  }
}
