/** Dialogs for changes of partitions' brokers, settings, feature levels, users and ACLs. */
import type { JSX } from 'preact';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import type { FeatureList, Setting } from '../../../src/server/console/api.ts';
import { Change, type ChangeDraft, Field, type Fields, Options } from './changes.tsx';

const PERMISSIONS = ['ALLOW', 'DENY'];
const RESOURCES = ['TOPIC', 'GROUP', 'CLUSTER', 'TRANSACTIONAL_ID', 'DELEGATION_TOKEN', 'USER'];
const OPERATIONS = [
  ...['READ', 'WRITE', 'DESCRIBE', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'ALL'],
  ...['CLUSTER_ACTION', 'IDEMPOTENT_WRITE', 'TWO_PHASE_COMMIT', 'CREATE_TOKENS', 'DESCRIBE_TOKENS'],
];

export function MovePartition(props: {
  readonly topic: string;
  readonly partition: number;
  readonly replicas: readonly number[];
}): JSX.Element {
  const { topic, partition, replicas } = props;
  const read = ({ brokers = '' }: Fields): ChangeDraft => {
    const ids = brokers.split(/[\s,]+/).filter((id) => id !== '');
    return { kind: 'move-partition', topic, partition, replicas: ids.map(Number) };
  };
  return (
    <Change name="Move to other brokers" verb="Move it" read={read}>
      <Field label="Brokers" name="brokers" required pattern="[0-9, ]+" defaultValue={replicas.join(', ')} />
      <p class="none">Broker ids, the preferred leader first.</p>
    </Change>
  );
}

export function CancelMove({ topic, partition }: { readonly topic: string; readonly partition: number }): JSX.Element {
  const read = (): ChangeDraft => ({ kind: 'move-partition', topic, partition, replicas: null });
  return <Change name={`Cancel the move of ${topic}-${partition}`} label="Cancel" verb="Cancel the move" read={read} />;
}

export function SetFeature({ feature }: { readonly feature: FeatureList['items'][number] }): JSX.Element {
  const { name, level, levels } = feature;
  const read = (fields: Fields): ChangeDraft => ({ kind: 'set-feature', feature: name, level: Number(fields.level) });
  const options = levels.map((each) => [String(each.level), each.name] as const);
  return (
    <Change name={`Change the level of ${name}`} label="Change" verb="Change it" read={read}>
      <Options label="Level" name="level" chosen={String(level)} options={options} />
    </Change>
  );
}

export function SetSetting(props: {
  readonly resourceType: 'TOPIC' | 'BROKER';
  readonly resourceName: string;
  readonly settings: readonly Setting[];
}): JSX.Element {
  const { resourceType, resourceName, settings } = props;
  const read = ({ name = '', value = '', default: isDefault }: Fields): ChangeDraft => {
    return { kind: 'set-setting', resourceType, resourceName, name, value: isDefault === undefined ? value : null };
  };
  return (
    <Change name="Change a setting" verb="Change it" read={read}>
      <Options label="Setting" name="name" options={settings.map(({ name }) => [name, name])} />
      <Field label="Value" name="value" />
      <Field label="Default" name="default" type="checkbox" />
    </Change>
  );
}

export function SetPassword(): JSX.Element {
  const read = ({ user = '', password = '' }: Fields): ChangeDraft => ({ kind: 'set-password', user, password });
  return (
    <Change name="Add a user" verb="Add the user" read={read}>
      <Field label="Name" name="user" required />
      <Field label="Password" name="password" type="password" required autocomplete="new-password" />
    </Change>
  );
}

export function RemoveUser({ user }: { readonly user: string }): JSX.Element {
  const read = (): ChangeDraft => ({ kind: 'remove-user', user });
  return <Change name={`Remove user ${user}`} label="Remove" verb="Remove the user" read={read} />;
}

export function AddAcl(): JSX.Element {
  const read = ({ prefixed, ...fields }: Fields): ChangeDraft => {
    const acl = { ...fields, patternType: prefixed === undefined ? 'LITERAL' : 'PREFIXED' } as Acl;
    const isCluster = acl.resourceType === 'CLUSTER';
    return { kind: 'add-acl', acl: isCluster ? { ...acl, resourceName: 'kafka-cluster' } : acl };
  };
  const same = (values: readonly string[]): readonly (readonly [string, string])[] => values.map((one) => [one, one]);
  return (
    <Change name="Add an ACL" verb="Add it" read={read}>
      <Field label="Principal" name="principal" required defaultValue="User:" />
      <Options label="Permission" name="permissionType" options={same(PERMISSIONS)} />
      <Options label="Operation" name="operation" options={same(OPERATIONS)} />
      <Options label="Resource" name="resourceType" options={same(RESOURCES)} />
      <Field label="Name" name="resourceName" defaultValue="*" />
      <Field label="Prefix" name="prefixed" type="checkbox" />
      <Field label="Host" name="host" required defaultValue="*" />
    </Change>
  );
}

export function RemoveAcl({ acl }: { readonly acl: Acl }): JSX.Element {
  const { principal, operation, resourceName } = acl;
  const name = `Remove the ACL of ${principal} for ${operation} on ${resourceName}`;
  return <Change name={name} label="Remove" verb="Remove it" read={(): ChangeDraft => ({ kind: 'remove-acl', acl })} />;
}
