/**
 * Dialogs for changes. Each change starts with a dry run, which shows its effect and its command before anything
 * happens.
 */
import type { ComponentChildren, InputHTMLAttributes, JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ApiFailure, ChangeRequest, ChangeResult } from '../../../src/server/console/api.ts';
import { post } from '../live/responses.ts';
import { followsKafka } from '../live/ticks.ts';
import { CommandLine, Failure } from '../look/bits.tsx';

export type ChangeDraft = ChangeRequest extends infer Request
  ? Request extends unknown
    ? Omit<Request, 'dryRun'>
    : never
  : never;

export type Fields = Readonly<Record<string, string>>;

/** The current step of the dialog. */
type Step =
  | { readonly kind: 'asked' }
  | { readonly kind: 'tried'; readonly draft: ChangeDraft; readonly result: ChangeResult }
  | { readonly kind: 'done'; readonly result: ChangeResult };

export interface ChangeProps {
  /** Title of the dialog, and text of the button. */
  readonly name: string;
  /** A shorter text for the button, such as in a table row. */
  readonly label?: string;
  /** Text of the button that makes the change. */
  readonly verb: string;
  /** Reads the change from the input fields, by name. Boxes that are not ticked are missing. */
  readonly read: (fields: Fields) => ChangeDraft;
  /** Input fields. Without any, the dry run starts at once. */
  readonly children?: ComponentChildren;
  /** false: there is no button. An open dialog stays, so that it can show the result of its own change. */
  readonly isOffered?: boolean;
  /** For a dialog whose button is elsewhere. */
  readonly opensAtOnce?: boolean;
  /** More about a result than its message. */
  readonly details?: (result: ChangeResult) => ComponentChildren;
}

export function Change(props: ChangeProps): JSX.Element | null {
  return followsKafka.value ? null : <ChangeDialog {...props} />;
}

function ChangeDialog({
  name,
  label = name,
  verb,
  read,
  children,
  isOffered = true,
  opensAtOnce = false,
  details,
}: ChangeProps): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const [step, setStep] = useState<Step>({ kind: 'asked' });
  const [failure, setFailure] = useState<ApiFailure | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [opened, countOpened] = useState(0);

  const send = async (draft: ChangeDraft, dryRun: boolean): Promise<void> => {
    setBusy(true);
    const response = await post('/api/changes', { ...draft, dryRun });
    setBusy(false);
    setFailure('failure' in response ? response.failure : null);
    if ('failure' in response) return;
    const result = response.data as ChangeResult;
    const shown = {
      ...draft,
      ...(result.plan && { planId: result.plan.id }),
      ...(result.lackCodes && { acceptedLacks: result.lackCodes }),
    };
    setStep(dryRun && result.isNeedless !== true ? { kind: 'tried', draft: shown, result } : { kind: 'done', result });
  };
  const open = (): void => {
    setStep({ kind: 'asked' });
    setFailure(null);
    countOpened(opened + 1);
    dialog.current?.showModal();
    if (children === undefined) void send(read({}), true);
  };
  useEffect(() => {
    if (opensAtOnce) open();
  }, []);
  // The fields are new at each opening, so the one that the browser has focused is gone.
  useLayoutEffect(() => {
    if (opened > 0) dialog.current?.querySelector<HTMLElement>('fieldset :is(input, select)')?.focus();
  }, [opened]);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (step.kind === 'tried') void send(step.draft, false);
    else void send(read(Object.fromEntries(new FormData(event.currentTarget as HTMLFormElement)) as Fields), true);
  };
  const close = (): void => dialog.current?.close();

  return (
    <>
      {isOffered && (
        <button type="button" aria-label={label === name ? undefined : name} onClick={open}>
          {label}…
        </button>
      )}
      <dialog ref={dialog} aria-label={name} onClose={() => setStep({ kind: 'asked' })}>
        <form onSubmit={submit}>
          <h2>{name}</h2>
          {/* A new key for each opening clears the fields. */}
          {children !== undefined && (
            <fieldset key={opened} disabled={step.kind !== 'asked'}>
              {children}
            </fieldset>
          )}
          {step.kind !== 'asked' && (
            <div class="outcome" role="status">
              <p>{step.result.message}</p>
              {details?.(step.result)}
              <CommandLine command={step.result.command} />
            </div>
          )}
          {isBusy && details !== undefined && <p class="none">Please wait…</p>}
          <Failure failure={failure} />
          <p class="buttons">
            {step.kind === 'tried' && children !== undefined && (
              <button type="button" onClick={() => setStep({ kind: 'asked' })}>
                Back
              </button>
            )}
            <button type="button" onClick={close}>
              {step.kind === 'done' ? 'Close' : 'Cancel'}
            </button>
            {step.kind === 'asked' && children !== undefined && (
              <button type="submit" class="first" disabled={isBusy}>
                What will happen?
              </button>
            )}
            {step.kind === 'tried' && (
              <button type="submit" class="first" disabled={isBusy}>
                {verb}
              </button>
            )}
          </p>
        </form>
      </dialog>
    </>
  );
}

/** A labelled input field. */
export function Field({ label, ...input }: { readonly label: string } & InputHTMLAttributes): JSX.Element {
  return (
    <label>
      {label} <input autocomplete="off" spellcheck={false} {...input} />
    </label>
  );
}

export function Options(props: {
  readonly label: string;
  readonly name: string;
  readonly chosen?: string;
  readonly options: readonly (readonly [value: string, text: string])[];
}): JSX.Element {
  const { label, name, chosen, options } = props;
  return (
    <label>
      {label}{' '}
      <select name={name}>
        {options.map(([value, text]) => (
          <option key={value} value={value} selected={value === chosen}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

export function CreateTopic(): JSX.Element {
  const read = ({ name = '', partitions, replicas, settings = '' }: Fields): ChangeDraft => {
    const size = { partitions: Number(partitions), replicationFactor: Number(replicas) };
    return { kind: 'create-topic', name, ...size, configs: configsIn(settings) };
  };
  return (
    <Change name="Create a topic" verb="Create it" read={read}>
      <Field label="Name" name="name" required />
      <Field label="Partitions" name="partitions" type="number" min="1" defaultValue="3" required />
      <Field label="Replicas" name="replicas" type="number" min="1" defaultValue="3" required />
      <label>
        Settings <textarea name="settings" rows={3} spellcheck={false} placeholder="cleanup.policy=compact" />
      </label>
    </Change>
  );
}

/** One `name=value` on each line. The controller says what is wrong with any other line. */
function configsIn(text: string): readonly { readonly name: string; readonly value: string }[] {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  return lines.map((line) => {
    const [name = '', ...value] = line.split('=');
    return { name: name.trim(), value: value.join('=').trim() };
  });
}

/** For one topic, or for all if `topic` is null. */
export function ElectLeaders({ topic }: { readonly topic: string | null }): JSX.Element {
  const read = (): ChangeDraft => ({ kind: 'elect-leaders', topic, partition: null });
  return <Change name="Elect preferred leaders" verb="Elect them" read={read} />;
}

export function TransferLeadership({ voters }: { readonly voters: readonly number[] }): JSX.Element {
  const read = ({ to = '' }: Fields): ChangeDraft => ({
    kind: 'transfer-leadership',
    to: to === '' ? null : Number(to),
  });
  const options = voters.map((id) => [String(id), `controller ${id}`] as const);
  return (
    <Change name="Transfer leadership" verb="Transfer it" read={read}>
      <Options label="To" name="to" options={[['', 'the most up-to-date voter'], ...options]} />
    </Change>
  );
}
