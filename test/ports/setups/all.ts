import type { Setup } from '../subject.ts';
import { COMMAND, LIBRARY } from './clients.ts';
import { JAVA, ROLES, SASL, SASL_SSL, SSL } from './controllers.ts';
import { COSTLY_SASL, COSTLY_SSL } from './costly.ts';
import { SHADOW, STAND_IN } from './followers.ts';
import { CONTROLLER_PEER, SHADOW_PEER, STAND_IN_PEER } from './peers.ts';

/** By their names for `--setup`. */
export const SETUPS: Readonly<Record<string, Setup>> = {
  ssl: SSL,
  sasl: SASL,
  'sasl-ssl': SASL_SSL,
  roles: ROLES,
  java: JAVA,
  'costly-ssl': COSTLY_SSL,
  'costly-sasl': COSTLY_SASL,
  'stand-in': STAND_IN,
  shadow: SHADOW,
  library: LIBRARY,
  command: COMMAND,
  'controller-peer': CONTROLLER_PEER,
  'stand-in-peer': STAND_IN_PEER,
  'shadow-peer': SHADOW_PEER,
};
