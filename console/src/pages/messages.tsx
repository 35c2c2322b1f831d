/**
 * The newest messages of a partition. Text is never interpreted as HTML; other bytes are shown as hexadecimal numbers.
 */
import type { JSX } from 'preact';
import type { Content, Message } from '../../../src/brokers/readings.ts';
import type { MessagePage } from '../../../src/server/console/kafka/kafka-api.ts';
import { setQuery } from '../address.ts';
import { Time } from '../look/bits.tsx';
import { count, counted, size } from '../words/amounts.ts';

export function Messages({ page }: { readonly page: MessagePage }): JSX.Element {
  const { start, end, stableEnd, from, before, items } = page;
  return (
    <>
      <p class="pager">
        <span>
          {end === start ? 'The partition is empty.' : `Offsets ${count(start)} to ${count(end - 1)}, the newest first`}
        </span>
        <Turning page={page} />
      </p>
      {stableEnd < end && (
        <p>
          A transaction is open since offset {count(stableEnd)}. Until it ends, consumers with{' '}
          <code>read_committed</code> stop there, and later messages may still be aborted.
        </p>
      )}
      {items.length === 0 && from < before && (
        <p class="none">
          Offsets {count(from)} to {count(before - 1)} have no messages, because of aborted transactions or compaction.
        </p>
      )}
      <ol class="messages">
        {items.map((message) => (
          <OneMessage key={message.offset} message={message} isPending={message.offset >= stableEnd} />
        ))}
      </ol>
    </>
  );
}

function Turning({ page: { start, end, from, before } }: { readonly page: MessagePage }): JSX.Element {
  return (
    <span class="actions">
      <button type="button" disabled={before >= end} onClick={() => setQuery({ before: null }, 'new entry')}>
        newest
      </button>
      <button type="button" disabled={from <= start} onClick={() => setQuery({ before: String(from) }, 'new entry')}>
        older →
      </button>
    </span>
  );
}

function OneMessage(props: { readonly message: Message; readonly isPending: boolean }): JSX.Element {
  const { offset, wallMs, key, value, headers } = props.message;
  return (
    <li>
      <p class="when">
        <b>{count(offset)}</b> <Time at={wallMs} /> {props.isPending && <span class="label">pending</span>}
      </p>
      <div>
        {key !== null && (
          <p class="key">
            <span class="label">key</span> <Bytes content={key} />
          </p>
        )}
        {value === null ? <p class="none">no value: it deletes the key</p> : <Bytes content={value} />}
        {headers.map(({ name, value: header }, index) => (
          <p key={index} class="key">
            <span class="label">header</span> {name !== null && <Bytes content={name} />}{' '}
            {header !== null && <Bytes content={header} />}
          </p>
        ))}
      </div>
    </li>
  );
}

function Bytes({ content: { parts, bytes, isCut } }: { readonly content: Content }): JSX.Element {
  if (bytes === 0) return <span class="none">empty</span>;
  return (
    <span class="bytes" dir="auto">
      {parts.map((part, index) =>
        typeof part === 'string' ? (
          part
        ) : (
          <span
            key={index}
            class="hex"
            title={counted(part.hex.length / 2, 'byte that is not text', 'bytes that are not text')}
          >
            {part.hex.replace(/..(?=.)/g, '$& ')}
          </span>
        ),
      )}
      {isCut && <span class="label"> … {size(bytes)} in all</span>}
    </span>
  );
}
