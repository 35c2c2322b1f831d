/** Makes base images without a registry: Debian by debootstrap, the Node that runs this, and Kafka from Maven. */
import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { KAFKA_VERSION, kafkaClassPath, log4jClassPath } from '../../src/jvm/kafka-release.ts';
import { runCommand } from '../machines/command.ts';
import { BASES, type Bases, build, show } from './images.ts';
import { CACHE, tryPodman } from './podman.ts';

const PARTS = join(CACHE, 'parts');
const OWN = {
  DEBIAN_IMAGE: 'quorate-test-debian',
  NODE_IMAGE: 'quorate-test-node',
  KAFKA_IMAGE: `quorate-test-kafka:${KAFKA_VERSION}`,
} as const;

const lacks = (image: string): boolean => !tryPodman('image', 'exists', image).isOk;

/** Makes those that are not in the store. */
export async function makeBases(): Promise<Bases> {
  mkdirSync(PARTS, { recursive: true });
  if (lacks(OWN.DEBIAN_IMAGE)) makeDebian();
  if (lacks(OWN.NODE_IMAGE)) makeNode();
  if (lacks(OWN.KAFKA_IMAGE)) await makeKafka();
  return OWN;
}

function makeDebian(): void {
  const root = part('debian', (dir) => show(['debootstrap', '--variant=minbase', 'trixie', dir]));
  const script = 'tar -C "$0" --exclude="*.deb" -c . | podman import --change "ENV PATH=$2" - "$1"';
  const path = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
  show(['bash', '-o', 'pipefail', '-c', script, root, OWN.DEBIAN_IMAGE, path]);
}

/** As in Node's own image, `node` is one file. The image for Strimzi copies only that file. */
function makeNode(): void {
  part('node', (dir) => {
    show(['npm', 'install', '--global', `--prefix=${dir}`, `npm@${runCommand(['npm', '--version']).trim()}`]);
    copyFileSync(process.execPath, join(dir, 'bin', 'node'));
  });
  // npm in the image must trust the same proxy as npm on the host.
  const { NODE_EXTRA_CA_CERTS } = process.env;
  const certificates = join(PARTS, 'certificates.pem');
  if (NODE_EXTRA_CA_CERTS) copyFileSync(NODE_EXTRA_CA_CERTS, certificates);
  else writeFileSync(certificates, '');
  build(`${BASES}/Dockerfile`, 'node', OWN.NODE_IMAGE, OWN, PARTS);
}

/** As in a download of Kafka, it logs with Log4j. So the tests read the image's file for Log4j. */
async function makeKafka(): Promise<void> {
  const release = dirname(await kafkaClassPath(KAFKA_VERSION));
  const [, log4jVersion = ''] = /log4j-core-([\d.]+)\.jar/.exec(readdirSync(release).join('/')) ?? [];
  const home = join(PARTS, 'kafka');
  rmSync(home, { recursive: true, force: true });
  for (const folder of ['bin', 'libs']) mkdirSync(join(home, folder), { recursive: true });
  for (const folder of [release, dirname(await log4jClassPath(log4jVersion))]) {
    for (const jar of readdirSync(folder).filter((name) => !name.startsWith('slf4j-simple-')))
      copyFileSync(join(folder, jar), join(home, 'libs', jar));
  }
  copyFileSync(`${BASES}/kafka-server-start.sh`, join(home, 'bin', 'kafka-server-start.sh'));
  build(`${BASES}/Dockerfile`, 'kafka', OWN.KAFKA_IMAGE, OWN, PARTS);
}

/** A folder in the cache. It gets its name when it is complete. */
function part(name: string, fill: (dir: string) => void): string {
  const dir = join(PARTS, name);
  if (existsSync(dir)) return dir;
  // An interrupted debootstrap may have left mounts there.
  show(['rm', '-rf', '--one-file-system', `${dir}.partial`]);
  fill(`${dir}.partial`);
  renameSync(`${dir}.partial`, dir);
  return dir;
}
