/** The config of the cluster that names the listeners which the nodes neither check nor remember. */
export const UNCHECKED_LISTENERS = 'quorate.unchecked.listeners';

/** A listener's name, or a node's id, a colon and the name. */
export function isListenerPattern(text: string): boolean {
  return /^(\d+:)?[\w.-]+$/.test(text);
}

export function matchesListener(pattern: string, nodeId: number, name: string): boolean {
  return [name, `${nodeId}:${name}`].some((one) => one.toUpperCase() === pattern.toUpperCase());
}
