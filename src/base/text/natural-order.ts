/**
 * Compares names as people read them: `t2` comes before `t10`. Everything but numbers is compared by its characters'
 * codes.
 */
export function naturalOrder(a: string, b: string): number {
  const shorter = Math.min(a.length, b.length);
  let at = 0;
  while (at < shorter && a.charCodeAt(at) === b.charCodeAt(at)) at++;
  // Finds the start of the numbers that contain the first difference, if any do.
  let start = at;
  while (start > 0 && isDigit(a, start - 1)) start--;
  const [endOfA, endOfB] = [endOfNumber(a, at), endOfNumber(b, at)];
  if (endOfA === start || endOfB === start) {
    return at === shorter ? a.length - b.length : a.charCodeAt(at) - b.charCodeAt(at);
  }
  // Compare as text, because a number may have too many digits.
  const [left, right] = [withoutZeros(a.slice(start, endOfA)), withoutZeros(b.slice(start, endOfB))];
  if (left.length !== right.length) return left.length - right.length;
  if (left !== right) return left < right ? -1 : 1;
  if (a === b) return 0;
  return naturalOrder(a.slice(endOfA), b.slice(endOfB)) || (a < b ? -1 : 1);
}

function endOfNumber(text: string, from: number): number {
  let end = from;
  while (isDigit(text, end)) end++;
  return end;
}

function withoutZeros(digits: string): string {
  return digits.replace(/^0+(?=.)/, '');
}

function isDigit(text: string, at: number): boolean {
  const code = text.charCodeAt(at);
  return code >= 48 && code <= 57;
}
