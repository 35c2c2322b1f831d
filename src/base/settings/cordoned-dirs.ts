/** The config of a broker that names the log directories that get no new replicas. */
export const CORDONED_LOG_DIRS = 'cordoned.log.dirs';
