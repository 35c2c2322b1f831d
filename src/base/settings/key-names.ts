/** A broken line can turn a secret into a key, so even the names of settings need care. */

/** Whether a text has the form of Kafka's keys. Other lines may be parts of a secret. */
export function isLikeKey(text: string): boolean {
  return text === 'listeners' || /^[a-z][\w-]*(\.[\w-]+)+$/i.test(text);
}

const GLUED_SECRET = /(passw(?!ord(?:\.|$))|(?:secret|master)\.key(?!\.|$)|secret(?!\.|$)).+/i;

/** A key for messages, without a password: if the `=` after `password` is missing, the password is part of the key. */
export function shownKey(key: string): string {
  return key.replace(GLUED_SECRET, '$1…');
}
