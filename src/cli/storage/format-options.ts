/** The options of the commands that format a directory. */
import { gather, NODE, option, storedAs } from '../options.ts';

export const FIRST_VOTERS = [
  option('-s, --standalone', 'start a new quorum with this controller as its only voter; you can add others later'),
  option(
    '-I, --initial-controllers <id@host:port:dirId,…>',
    'start a new quorum with these voters; give the same list on each of them',
  ),
] as const;

/** Under its usual name, commander would take it for the opposite of --initial-controllers. */
export const JOINS_LATER = storedAs(
  'noInitialControllers',
  option('-N, --no-initial-controllers', 'do not start a new quorum: this controller joins an existing one'),
);

export const FORMAT = [
  NODE,
  option('-t, --cluster-id <id>', 'id of the cluster, the same for all its nodes'),
  option('-g, --ignore-formatted', 'do nothing if the directory is already formatted'),
  option(
    '-r, --release-version <release>',
    'start with the feature levels of this Kafka release, such as 3.9, or "installed" for the one in KAFKA_HOME',
  ),
  option('-f, --feature <name=level>', 'start with this level of a feature; repeatable', gather),
  option(
    '-S, --add-scram <mechanism=[name=…,password=…]>',
    'create this SCRAM user in the new cluster; repeatable',
    gather,
  ),
  ...FIRST_VOTERS,
  JOINS_LATER,
  option('--dry-run', 'check everything, write nothing'),
] as const;

export const FIRST_START = [
  NODE,
  option('--format-if-empty', 'format the directories if they are empty; needs a cluster id'),
  option('-t, --cluster-id <id>', 'with --format-if-empty: the cluster id, unless the configuration has it'),
  ...FIRST_VOTERS,
  JOINS_LATER,
] as const;
