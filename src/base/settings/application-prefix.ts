/** A topic's config with this prefix is an application's own value, which has no type and no unit. */
export const APPLICATION_PREFIX = 'app.';

export function isApplicationConfig(name: string): boolean {
  return name.startsWith(APPLICATION_PREFIX);
}
