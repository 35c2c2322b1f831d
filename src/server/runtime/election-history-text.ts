/** The file format of an election history: one role change per line, as JSON, oldest first. */
import { z } from 'zod';
import { messageOf } from '../../base/error.ts';
import { epoch } from '../../base/ids.ts';
import type { RoleChange } from '../../schema/descriptions.ts';

const ROLE = z.enum(['unattached', 'prospective', 'candidate', 'follower', 'leader', 'resigned']);
const COUNT = z.number().int().nonnegative();
const LINE = z.object({
  wallMs: COUNT,
  epoch: COUNT.transform(epoch),
  from: ROLE.nullable(),
  to: ROLE,
  leaderId: COUNT.nullable(),
  cause: z.string(),
  reason: z.string(),
});

export function formatHistory(changes: readonly RoleChange[]): string {
  return changes.map((change) => `${JSON.stringify(change)}\n`).join('');
}

/** Returns the role changes. If the text is invalid, returns the reason as a string. */
export function parseHistory(text: string): readonly RoleChange[] | string {
  const lines = text.split('\n');
  if (lines.pop() !== '' || lines.length === 0) return 'its last line is incomplete';
  const changes: RoleChange[] = [];
  for (const [index, line] of lines.entries()) {
    const change = parseLine(line);
    if (typeof change === 'string') return `line ${index + 1} is not a valid role change: ${change}`;
    changes.push(change);
  }
  return changes;
}

function parseLine(line: string): RoleChange | string {
  try {
    const parsed = LINE.safeParse(JSON.parse(line));
    return parsed.success ? parsed.data : z.prettifyError(parsed.error).replaceAll('\n', ' ');
  } catch (thrown) {
    return messageOf(thrown);
  }
}
