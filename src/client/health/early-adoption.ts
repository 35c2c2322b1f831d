/** The words for a node that runs Quorate's controller while Kafka's quorum goes on without it. Pure. */

export const TOO_EARLY = "was adopted while Kafka's quorum goes on, so it has no vote and its broker cannot serve";

/** The way out, as a clause. `command`: the adopt command of that node with a flag. */
export function undoEarlyAdoption(
  command: (flag: '--back' | '--rolling') => string = (flag) => `quorate adopt ${flag} server.properties`,
): string {
  return `stop the node, run \`${command('--back')}\`, then \`${command('--rolling')}\`, and start it again`;
}
