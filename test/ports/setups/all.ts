import type { Setup } from '../subject.ts';
import { COMMAND, LIBRARY } from './clients.ts';
import { JAVA, ROLES, SASL, SSL } from './controllers.ts';
import { SHADOW, STAND_IN } from './followers.ts';
import { CONTROLLER_PEER, SHADOW_PEER, STAND_IN_PEER } from './peers.ts';

/** By their names for `--setup`. */
export const SETUPS: Readonly<Record<string, Setup>> = {
  ssl: SSL,
  sasl: SASL,
  roles: ROLES,
  java: JAVA,
  'stand-in': STAND_IN,
  shadow: SHADOW,
  library: LIBRARY,
  command: COMMAND,
  'controller-peer': CONTROLLER_PEER,
  'stand-in-peer': STAND_IN_PEER,
  'shadow-peer': SHADOW_PEER,
};
