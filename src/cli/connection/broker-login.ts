/** The option with the user's login for requests to Kafka's brokers. */
import { option } from '../options.ts';

export const BROKER_COMMAND_CONFIG = option(
  '--broker-command-config <file>',
  'like --command-config, but only for requests to the brokers',
);
