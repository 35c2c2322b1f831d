/**
 * `quorate snapshot …`: saves all metadata to a file, starts a new quorum from it, and exchanges it with Kafka's
 * controllers.
 */

import { command, group } from '../command.ts';
import { argument } from '../options.ts';
import { EXPORT, exportToKafka } from './export-command.ts';
import { IMPORT, importKafka } from './import-command.ts';
import { RESTORE, restore } from './restore-command.ts';
import { SAVE, save, status } from './save-command.ts';

export const SNAPSHOT_COMMANDS = group(
  command('save', 'back up all metadata of the running cluster to a file', SAVE, save),
  command('status', 'check a saved file, and show what it holds', [argument('<file>')], status),
  command('import', "save the metadata of Kafka's own controllers to a file; stop them first", IMPORT, importKafka),
  command('export', 'write the metadata into the directory of a Kafka controller', EXPORT, exportToKafka),
  command(
    'restore',
    "format a controller's directory with the metadata from a saved file, or from the brokers' newest copy",
    RESTORE,
    restore,
  ),
);
