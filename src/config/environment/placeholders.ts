/**
 * Replaces `${NAME}` in a configuration by an environment variable, as docker compose does. `${NAME:-otherwise}` has a
 * default for variables that are unset or empty, and `$${` is a literal `${`. `${env:NAME}`, from Kafka's files, also
 * works.
 */

/** The value of a placeholder, or why there is none. */
export type Filled = { readonly text: string } | { readonly problem: string };

export type Environment = Readonly<Record<string, string | undefined>>;

const VARIABLE = /^(?:env:)?([A-Za-z_]\w*)(?::-(.*))?$/s;

/** `inner` is the text between the braces. */
export function fromEnvironment(inner: string, environment: Environment): Filled {
  const [, name, otherwise] = VARIABLE.exec(inner) ?? [];
  if (name === undefined) {
    const what = `\${${inner}} is not an environment variable`;
    return { problem: `${what}; allowed: \${NAME}, \${NAME:-otherwise}, and $\${ for a literal \${` };
  }
  const value = environment[name] ?? '';
  if (value !== '') return { text: value };
  if (otherwise !== undefined) return { text: otherwise };
  const allowed = `a value for it, \${${name}:-otherwise}, or the text written out`;
  return { problem: `${name} is not set in the environment; allowed: ${allowed}` };
}

/** Replaces all placeholders in a text. */
export function fillIn(text: string, find: (inner: string) => Filled): Filled {
  const problems: string[] = [];
  const filled = text.replace(/\$\$\{|\$\{([^{}]*)\}/g, (_whole, inner: string | undefined) => {
    if (inner === undefined) return '${';
    const found = find(inner);
    if ('text' in found) return found.text;
    problems.push(found.problem);
    return '';
  });
  const [problem] = problems;
  return problem === undefined ? { text: filled } : { problem };
}

const ONLY_ELSEWHERE = /^~[\w-]*(?=\/|$)|\$\w+|\$\(.*?\)|\{\{.*?\}\}|\{\w+\}|%\w+%/;

/** Rejects syntax of shells or templates in a path, where it would be taken literally; null: there is none. */
export function foreignPathProblem(path: string): string | null {
  const [part] = ONLY_ELSEWHERE.exec(path) ?? [];
  if (part === undefined) return null;
  return `has ${part}, which is not expanded here; allowed: the path written out, or \${NAME} for an environment variable`;
}

/** The variables in placeholders such as `${NAME}`. */
export function mentionedIn(text: string): readonly string[] {
  return [...text.matchAll(/\$\{(?:env:)?([A-Za-z_]\w*)/g)].flatMap(([, name]) => name ?? []);
}
