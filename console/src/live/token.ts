/** The token in the address that a shadow prints. Each request to its API must have it. */

const NAME = 'token';
/** null: this browser has got none for this address. */
export const token: string | null = takeToken();

/**
 * Moves the token from the address to the browser's storage, so that other tabs have it, and no copied link does. A
 * cookie would also go to the other ports of this host, where other users may listen.
 */
function takeToken(): string | null {
  const address = new URL(location.href);
  const given = address.searchParams.get(NAME);
  try {
    if (given === null) return localStorage.getItem(NAME);
    localStorage.setItem(NAME, given);
  } catch {
    // The browser allows no storage, so the token stays in the address.
    return given;
  }
  address.searchParams.delete(NAME);
  history.replaceState(null, '', address);
  return given;
}

export function withToken(path: string): string {
  return token === null ? path : `${path}${path.includes('?') ? '&' : '?'}${NAME}=${encodeURIComponent(token)}`;
}
