/**
 * A condition that ends the process of a real Kafka broker, or gives it wrong metadata. Controllers must never cause
 * it.
 */
export class BrokerDeath extends Error {
  override readonly name = 'BrokerDeath';
}

/** Ends the broker. */
export function die(why: string): never {
  throw new BrokerDeath(why);
}
