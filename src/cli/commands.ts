/**
 * The commands of `quorate`, in the order of its help. The module of a command is loaded only if the command line names
 * it: loading all of them would take longer than most commands run.
 */
import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import type { CliContext } from './cli-context.ts';
import { addParts, type Definition } from './command.ts';

interface TopCommand {
  /** It takes the global options. The others are groups, which only have commands below them. */
  readonly isSingle?: true;
  readonly what: string;
  readonly load: () => Promise<Definition>;
}

const OTHER_HEADING = 'Other commands:';

/** By their headings in the help. */
const COMMANDS: Readonly<Record<string, Readonly<Record<string, TopCommand>>>> = {
  'Everyday commands:': {
    topics: {
      what: 'create, list, describe, alter, delete and restore topics',
      load: async () => (await import('./topics/topics-commands.ts')).TOPICS_COMMANDS,
    },
    cluster: {
      what: "show the cluster's health and id; restart and remove nodes",
      load: async () => (await import('./quorum/cluster-commands.ts')).CLUSTER_COMMANDS,
    },
    brokers: {
      what: 'list, describe, explain, demote, promote, decommission and unregister brokers',
      load: async () => (await import('./quorum/brokers-commands.ts')).BROKERS_COMMANDS,
    },
    quorum: {
      what: 'show the controllers, change the voters or the leader, and recover a quorum that has lost its majority',
      load: async () => (await import('./quorum/quorum-commands.ts')).QUORUM_COMMANDS,
    },
    partitions: {
      what: 'elect leaders, explain offline partitions, rebalance and move partitions',
      load: async () => (await import('./topics/partitions-commands.ts')).PARTITIONS_COMMANDS,
    },
    configs: {
      what: 'show and change the configs of topics, brokers, groups and client metrics',
      load: async () => (await import('./topics/configs-commands.ts')).CONFIGS_COMMANDS,
    },
  },
  'Set up and run nodes:': {
    dev: {
      isSingle: true,
      what: 'run a whole cluster on this machine: controllers and example brokers',
      load: async () => (await import('./node/dev-command.ts')).DEV_COMMAND,
    },
    storage: {
      what: "format, inspect and repair a controller's directory",
      load: async () => (await import('./storage/storage-commands.ts')).STORAGE_COMMANDS,
    },
    controller: {
      isSingle: true,
      what: 'run a controller',
      load: async () => (await import('./node/controller-command.ts')).CONTROLLER_COMMAND,
    },
    server: {
      isSingle: true,
      what: 'run a node from its server.properties: a controller, a Kafka broker, or both',
      load: async () => (await import('./node/server-command.ts')).SERVER_COMMAND,
    },
    config: {
      what: "check and show a node's configuration",
      load: async () => (await import('./node/config-commands.ts')).CONFIG_COMMANDS,
    },
    doctor: {
      isSingle: true,
      what: "troubleshoot a node's configuration, Java, disks and network, or with --cluster a whole cluster; changes nothing",
      load: async () => (await import('./node/doctor-command.ts')).DOCTOR_COMMAND,
    },
    ready: {
      isSingle: true,
      what: "check whether this machine's node is ready (exit code 0 or 10)",
      load: async () => (await import('./node/ready-command.ts')).READY_COMMAND,
    },
  },
  'Security:': {
    users: {
      what: 'list, add and remove users with passwords (SASL/SCRAM)',
      load: async () => (await import('./security/users-commands.ts')).USERS_COMMANDS,
    },
    acls: {
      what: 'list, add and remove ACLs',
      load: async () => (await import('./security/acls-commands.ts')).ACLS_COMMANDS,
    },
    quotas: {
      what: 'show and set quotas for clients',
      load: async () => (await import('./security/quotas-commands.ts')).QUOTAS_COMMANDS,
    },
    tokens: {
      what: 'create, renew, expire and list delegation tokens',
      load: async () => (await import('./security/tokens-commands.ts')).TOKENS_COMMANDS,
    },
    certs: {
      what: 'create TLS certificates for a cluster',
      load: async () => (await import('./security/certs-commands.ts')).CERTS_COMMANDS,
    },
    audit: {
      isSingle: true,
      what: 'show the audit log: who changed what, and when',
      load: async () => (await import('./quorum/audit-command.ts')).AUDIT_COMMAND,
    },
  },
  'Maintain and inspect:': {
    jobs: {
      what: 'list, follow, throttle and cancel the jobs that move replicas',
      load: async () => (await import('./moves/jobs-commands.ts')).JOBS_COMMANDS,
    },
    healing: {
      what: 'turn on or off the automatic replacement of lost replicas',
      load: async () => (await import('./moves/healing-commands.ts')).HEALING_COMMANDS,
    },
    features: {
      what: 'show, raise and lower feature levels',
      load: async () => (await import('./quorum/features-commands.ts')).FEATURES_COMMANDS,
    },
    snapshot: {
      what: 'back up, restore, import and export the metadata',
      load: async () => (await import('./snapshot/snapshot-commands.ts')).SNAPSHOT_COMMANDS,
    },
    log: {
      what: "print and verify a controller's files, even while it runs",
      load: async () => (await import('./storage/log-commands.ts')).LOG_COMMANDS,
    },
    metadata: {
      what: 'browse the metadata of a cluster',
      load: async () => (await import('./storage/metadata-commands.ts')).METADATA_COMMANDS,
    },
    watch: {
      isSingle: true,
      what: 'print metadata records as they are committed',
      load: async () => (await import('./quorum/watch-command.ts')).WATCH_COMMAND,
    },
  },
  "Migrate from Kafka's controllers:": {
    shadow: {
      isSingle: true,
      what: "watch Kafka's own controllers without changing anything: show their health, and whether they can migrate",
      load: async () => (await import('./migration/shadow-command.ts')).SHADOW_COMMAND,
    },
    adopt: {
      isSingle: true,
      what: "migrate a node from Kafka's own controller to Quorate's, or back",
      load: async () => (await import('./migration/adopt-command.ts')).ADOPT_COMMAND,
    },
  },
  [OTHER_HEADING]: {
    'check-broker': {
      isSingle: true,
      what: 'test a broker that you have written, with crashes, pauses and network partitions',
      load: async () => (await import('./node/check-broker-command.ts')).CHECK_BROKER_COMMAND,
    },
    kubernetes: {
      what: 'hooks that the pods of the Helm chart run before they start, stop or are removed',
      load: async () => (await import('./node/kubernetes-commands.ts')).KUBERNETES_COMMANDS,
    },
  },
};

/** Adds all commands to the program: those in `args` with their options and subcommands, the others by name only. */
export async function addCommands(
  program: CommandUnknownOpts,
  args: readonly string[],
  context: CliContext,
): Promise<void> {
  for (const [heading, commands] of Object.entries(COMMANDS))
    for (const [name, { isSingle, what, load }] of Object.entries(commands)) {
      const command = program.command(name).description(what).helpGroup(heading);
      // The name may also be the value of an option. Then a module is loaded that is not needed.
      if (args.includes(name)) (await load())(command, context);
      else if (isSingle) addParts(command, []);
    }
  program.commandsGroup(OTHER_HEADING).helpCommand(true);
}
