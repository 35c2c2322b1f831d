// `npm run release`: builds the files of a release into the folder release/. It publishes nothing.
import { mkdirSync, readFileSync } from 'node:fs';
import { runTask } from './tasks.mjs';

/** @typedef {import('./run-steps.mjs').Step} Step */

/** @type {{ version: string }} */
const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
const ENGINE = process.env.CONTAINER_ENGINE || 'docker';
const TARBALL = `release/quorate-${version}.tgz`;
/** The name of each image, and its stage in the Dockerfile. */
const IMAGES = Object.entries({ quorate: 'controller', 'quorate-server': 'server' });

/** @type {Step} */
const PACKAGE = ['package', 'npm pack --loglevel warn --pack-destination release'];
/** @type {Step} */
const ARCHIVE = ['archive', `node tools/build-archive.mjs ${TARBALL} release`];
/** Helm would give its file the name of the package. @type {Step} */
const CHART = [
  'chart',
  [
    'helm package deploy/helm/quorate --destination release/chart',
    `mv release/chart/quorate-${version}.tgz release/quorate-chart-${version}.tgz`,
    'rmdir release/chart',
  ].join(' && '),
];
/** @type {Step[]} */
const IMAGE_FILES = IMAGES.map(([name]) => {
  const file = `release/${name}-image-${version}-linux-${process.arch}.tar`;
  return [`file of ${name}`, `${ENGINE} save --output ${file} ${name}:${version} && gzip --force ${file}`];
});
/** @type {Step} */
const CHECKSUMS = ['checksums', 'cd release && sha256sum quorate-* >SHA256SUMS'];

mkdirSync('release', { recursive: true });
await runTask('npm run release', {
  '': {
    help: 'all of these, in this order',
    steps: () => [PACKAGE, ARCHIVE, CHART, ...images(''), ...IMAGE_FILES, CHECKSUMS],
  },
  package: { help: 'the tarball for npm', steps: () => [PACKAGE] },
  archive: { help: 'that tarball with its dependencies and this Node', steps: () => [ARCHIVE] },
  chart: { help: 'the Helm chart (needs Helm)', steps: () => [CHART] },
  images: { help: 'both images; the arguments go to `docker build`, or to CONTAINER_ENGINE', steps: images },
  'image-files': { help: 'the images as files for `docker load`', steps: () => IMAGE_FILES },
  checksums: { help: 'SHA256SUMS', steps: () => [CHECKSUMS] },
});

/** @param {string} args @returns {Step[]} */
function images(args) {
  // In its default format, podman would drop the health check.
  const build = `BUILDAH_FORMAT=docker ${ENGINE} build --file deploy/docker/Dockerfile ${args}`;
  return IMAGES.map(([name, stage]) => [`image ${name}`, `${build} --target ${stage} --tag ${name}:${version} .`]);
}
