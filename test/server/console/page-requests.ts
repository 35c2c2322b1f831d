/** Sends requests to a controller's console as its page does. */

export interface PageResponse<T> {
  readonly status: number;
  readonly body: T;
}

export async function getJson<T>(url: string): Promise<PageResponse<T>> {
  const response = await fetch(url);
  return { status: response.status, body: (await response.json()) as T };
}

export async function postJson<T>(url: string, body: unknown): Promise<PageResponse<T>> {
  const headers = { 'Content-Type': 'application/json', 'X-Quorate-Console': '1' };
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) });
  return { status: response.status, body: (await response.json()) as T };
}

/** The data of server-sent events, as they come. Ends with the loop that reads them. */
export async function* eventsOf<T>(url: string): AsyncGenerator<T> {
  const ending = new AbortController();
  try {
    const response = await fetch(url, { signal: ending.signal });
    let text = '';
    for await (const chunk of (response.body ?? []) as AsyncIterable<Uint8Array>) {
      text += new TextDecoder().decode(chunk);
      const events = text.split('\n\n');
      text = events.pop() ?? '';
      for (const event of events) {
        const data = event.split('\n').find((line) => line.startsWith('data: '));
        if (data !== undefined) yield JSON.parse(data.slice('data: '.length)) as T;
      }
    }
  } finally {
    ending.abort();
  }
}
