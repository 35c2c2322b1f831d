/** Checks texts that Kafka's brokers pass to Java: whether Java can parse them. */

const DURATION =
  /^([-+]?)P(?:([-+]?\d+)D)?(?:T(?=[-+\d])(?:([-+]?\d+)H)?(?:([-+]?\d+)M)?(?:([-+]?\d+(?:[.,]\d{0,9})?)S)?)?$/i;
const SECONDS = [86_400, 3600, 60, 1];

/** The seconds in a duration such as PT1H30M; null: it is not a duration. */
export function durationSeconds(text: string): number | null {
  const match = DURATION.exec(text);
  if (match === null || /P$/i.test(text)) return null;
  const [, sign, ...parts] = match;
  const sum = parts.reduce(
    (total, part, at) => total + Number((part ?? '0').replace(',', '.')) * (SECONDS[at] ?? 0),
    0,
  );
  return sign === '-' ? 0 - sum : sum;
}

/** Whether a text is a valid regular expression in Java. Syntax that JavaScript does not have is removed first. */
export function isJavaPattern(text: string): boolean {
  const common = text
    .replace(/\\Q.*?(\\E|$)/gs, 'q')
    .replace(/([*+?}])\+/g, '$1')
    .replace(/\(\?(>|[a-z]*(-[a-z]+)?:)/gi, '(?:')
    .replace(/\(\?[a-z]*(-[a-z]+)?\)/gi, '');
  try {
    return new RegExp(common).source !== '';
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return false;
    throw thrown;
  }
}
