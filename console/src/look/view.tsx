/** What all views of an API response have in common: the title, the command, and the failure. */
import type { ComponentChildren, JSX } from 'preact';
import type { Page } from '../../../src/server/console/api.ts';
import { address } from '../address.ts';
import { useResponse } from '../live/responses.ts';
import { Failure, Title, type TitleProps } from './bits.tsx';
import { Pager, pathWithQuery, SearchField } from './filters.tsx';
import { type Column, Table, type TableProps } from './table.tsx';

export interface ViewProps<T> extends Pick<TitleProps, 'up'> {
  readonly title: ComponentChildren;
  /** The API's path. */
  readonly path: string;
  /** Filters and the like, also before there is a response. */
  readonly above?: ComponentChildren;
  readonly children: (data: T) => ComponentChildren;
}

export function View<T extends { readonly command: string }>(props: ViewProps<T>): JSX.Element {
  const { title, up, path, above, children } = props;
  const { data, failure } = useResponse<T>(path);
  return (
    <>
      <Title command={data?.command} up={up}>
        {title}
      </Title>
      {above !== undefined && <div class="filters">{above}</div>}
      <Failure failure={failure} />
      {data !== null && children(data)}
    </>
  );
}

export interface ListProps<T, P> extends Pick<TableProps<T>, 'keyOf' | 'lookOf'> {
  readonly title: string;
  readonly path: string;
  /** The filters in the address that the API supports. */
  readonly names: readonly string[];
  readonly above?: ComponentChildren;
  /** Label of the search field. */
  readonly search?: string;
  /** Beside the search field. */
  readonly filters?: ComponentChildren;
  /** What is missing from the response. */
  readonly problemOf?: (page: P) => string | null;
  /** Instead of an empty table without filters. */
  readonly none: string;
  readonly columns: (page: P) => readonly Column<T>[];
}

/** A table with a search field, of which the server sends one page at a time. */
export function List<T, P extends Page<T> = Page<T>>(props: ListProps<T, P>): JSX.Element {
  const { title, path, names, above, search, filters, problemOf, none, columns, ...table } = props;
  const { data, failure } = useResponse<P>(pathWithQuery(path, names));
  const problem = data === null ? null : (problemOf?.(data) ?? null);
  const isFiltered = names.some((name) => address.value.query.has(name));
  return (
    <>
      <Title command={data?.command}>{title}</Title>
      {above !== undefined && <div class="filters">{above}</div>}
      <div class="filters">
        {search !== undefined && <SearchField label={search} />}
        {filters}
        {data !== null && <Pager total={data.total} shown={data.items.length} />}
      </div>
      <Failure failure={failure} />
      {problem !== null && <p class="failure">{problem}</p>}
      {data?.items.length === 0 && <p class="none">{isFiltered ? 'Nothing matches these filters.' : none}</p>}
      {data !== null && data.items.length > 0 && (
        <Table items={data.items} columns={columns(data)} isPart={data.total > data.items.length} {...table} />
      )}
    </>
  );
}
