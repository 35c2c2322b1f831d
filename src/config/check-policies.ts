/** Warns of policies that are valid, but probably protect nothing. */
import { patternWarning } from '../base/lossless-topics.ts';
import type { ConfigProblem } from './config-problem.ts';
import type { ClusterFile } from './schema.ts';

export function policyWarnings({ policies }: ClusterFile): ConfigProblem[] {
  return policies.protectedTopics.flatMap((pattern) => {
    const message = patternWarning(pattern);
    return message === null ? [] : { path: ['policies', 'protectedTopics'], atKey: false, message };
  });
}
