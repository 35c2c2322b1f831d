/** The fields of a demotion, which a record and the description of a broker share. */
import type { DemotedBy, Demotion } from '../../metadata/demotions.ts';
import { enumOf, string, uint64 } from '../fields.ts';
import { message } from '../message.ts';

export const demotion = message<Demotion>({
  by: [1, enumOf<DemotedBy>({ OPERATOR: 1, CONTROLLER: 2 }, { noun: 'origin of a demotion' })],
  reason: [2, string],
  sinceTimestampMs: [3, uint64],
});
