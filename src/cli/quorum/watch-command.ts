/** `quorate watch`: prints metadata records when they are committed, until Ctrl-C. */
import { fieldsText, recordData } from '../../schema/bytes/record-text.ts';
import type { CliContext } from '../cli-context.ts';
import { type OptionsOf, runs } from '../command.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { option } from '../options.ts';

const WATCH = [option('--from-beginning', 'print the records of the current state first')] as const;

export const WATCH_COMMAND = runs(WATCH, watch);

async function watch({ io, printItem }: CliContext, options: OptionsOf<typeof WATCH>): Promise<void> {
  await withAdmin(io, options, async (admin) => {
    const records = admin.follow({ fromBeginning: options.fromBeginning === true, signal: io.interrupted });
    for await (const followed of records) {
      const { type, data } = recordData(followed.record);
      const { offset, epoch, fromSnapshot } = followed;
      const item = { offset, epoch, type, data, ...(fromSnapshot ? { fromSnapshot } : {}) };
      printItem(item, () => {
        return `${String(offset).padStart(8)}  ${String(epoch).padStart(4)}  ${type.padEnd(24)}  ${fieldsText(data)}`;
      });
    }
  });
}
