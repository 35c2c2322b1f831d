/** Reads and checks the query parameters of a request. Errors name the parameter and what is allowed. */

import { QuorateError } from '../../base/error.ts';
import { didYouMean } from '../../base/text/closest-name.ts';

export const MAX_PAGE = 1_000;
const DEFAULT_PAGE = 100;
/** The token of a shadow. Every route accepts it, because a browser keeps it for whatever serves that address next. */
export const TOKEN_PARAMETER = 'token';

export class Query {
  readonly #search: URLSearchParams;

  /** Throws INVALID_ARGUMENT if a parameter is not in `names`, or is given twice. */
  constructor(search: URLSearchParams, names: readonly string[]) {
    this.#search = search;
    for (const name of search.keys()) {
      if (name === TOKEN_PARAMETER) continue;
      const allowed = names.length === 0 ? '; this route takes no parameters' : `; allowed: ${names.join(', ')}`;
      if (!names.includes(name)) throw wrong(`there is no parameter '${name}'${didYouMean(name, names) || allowed}`);
      if (search.getAll(name).length > 1) throw wrong(`the parameter ${name} is given twice`);
    }
  }

  /** Empty if the parameter is missing. */
  text(name: string): string {
    return this.#search.get(name) ?? '';
  }

  /** null: the parameter is missing. */
  choice<T extends string>(name: string, allowed: readonly T[]): T | null {
    const text = this.text(name);
    if (text === '') return null;
    const found = allowed.find((one) => one === text);
    if (found === undefined) throw wrong(`${name} must be one of ${allowed.join(', ')}, not '${text}'`);
    return found;
  }

  /** A whole number; null: the parameter is missing. */
  number(name: string, min: number = 0, max: number = Number.MAX_SAFE_INTEGER): number | null {
    const text = this.text(name);
    if (text === '') return null;
    const number = /^\d{1,16}$/.test(text) ? Number(text) : Number.NaN;
    if (!(number >= min && number <= max))
      throw wrong(`${name} must be a whole number from ${min} to ${max}, not '${text}'`);
    return number;
  }

  /** Node ids, separated by commas; null: the parameter is missing. */
  ids(name: string): readonly number[] | null {
    if (!this.#search.has(name)) return null;
    const text = this.text(name);
    if (!/^\d{1,10}(,\d{1,10})*$/.test(text)) throw wrong(`${name} is a list of ids such as 1,2, not '${text}'`);
    return [...new Set(text.split(',').map(Number))];
  }

  /** The requested page of a list: `offset` and `limit`. */
  page(): { readonly offset: number; readonly limit: number } {
    return { offset: this.number('offset') ?? 0, limit: this.number('limit', 1, MAX_PAGE) ?? DEFAULT_PAGE };
  }
}

function wrong(message: string): QuorateError {
  return new QuorateError('INVALID_ARGUMENT', message);
}
