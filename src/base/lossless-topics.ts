/** The config of the cluster that names the topics whose leaders stay on a sick broker, as with Kafka's controllers. */
export const LOSSLESS_TOPICS = 'quorate.lossless.topics';

/** A topic's name, or the beginning of names and a star. */
export function isTopicPattern(text: string): boolean {
  return text !== '' && /^[\w.-]*\*?$/.test(text);
}

export function matchesTopic(pattern: string, topic: string): boolean {
  return pattern.endsWith('*') ? topic.startsWith(pattern.slice(0, -1)) : topic === pattern;
}

/** A warning for a pattern that is probably meant as a regular expression; null: it is not. */
export function patternWarning(pattern: string): string | null {
  if (!/(^|[._-])\.\*$/.test(pattern)) return null;
  const [prefix, meant] = [pattern.slice(0, -1), `${pattern.slice(0, -2)}*`];
  return `'${pattern}' is no regular expression, and matches only names that begin with '${prefix}'; did you mean '${meant}'?`;
}
