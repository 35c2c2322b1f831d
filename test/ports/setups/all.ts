import type { Setup } from '../subject.ts';
import { JAVA, ROLES, SASL, SSL } from './controllers.ts';

/** By their names for `--setup`. */
export const SETUPS: Readonly<Record<string, Setup>> = {
  ssl: SSL,
  sasl: SASL,
  roles: ROLES,
  java: JAVA,
};
