/** Values with which a release fits on one machine with two cores. */
import { VERSION } from '../../containers/images.ts';
import { CLUSTER_ID } from '../pod.ts';

/** What stands before the names of the images in the cluster. */
const REPOSITORY = process.env.QUORATE_TEST_REPOSITORY ?? 'localhost';
export const IMAGES: { readonly server: string; readonly controller: string } = {
  server: `${REPOSITORY}/quorate-server`,
  controller: `${REPOSITORY}/quorate`,
};
export const SERVER_IMAGE: string = `${IMAGES.server}:${VERSION}`;

export const RESOURCES = { requests: { cpu: '200m', memory: '512Mi' } } as const;
export const HEAP = { name: 'KAFKA_HEAP_OPTS', value: '-Xmx300m' } as const;
export const POOL: object = { resources: RESOURCES, env: [HEAP] };
export const CONFIG = {
  'log.cleaner.dedupe.buffer.size': 2_097_152,
  'offsets.topic.num.partitions': 3,
  'transaction.state.log.num.partitions': 3,
} as const;
export const VALUES: object = { clusterId: CLUSTER_ID, image: IMAGES, singleMachine: true, config: CONFIG };
