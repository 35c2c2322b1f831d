// Lists the npm packages that the build has copied into dist, in CycloneDX's format, which scanners for vulnerabilities
// read. The bundler names them in the files with their licenses.
import { readFileSync, writeFileSync } from 'node:fs';

const LICENSE_FILES = ['dist/program/LICENSES.md', 'dist/console/page/LICENSES.md'];
const HEADING = /^## (\S+) - (\d\S*)(?: \(.+\))?$/gm;

/** @type {{ name: string, version: string }} */
const own = JSON.parse(readFileSync('package.json', 'utf8'));
const bundled = LICENSE_FILES.flatMap(packagesIn).map(({ name, version }) => componentOf('library', name, version));
const list = {
  bomFormat: 'CycloneDX',
  specVersion: '1.5',
  version: 1,
  metadata: { component: componentOf('application', own.name, own.version) },
  components: [...new Map(bundled.map((component) => [component.purl, component])).values()],
};
writeFileSync('dist/bundled.cdx.json', `${JSON.stringify(list, null, 2)}\n`);

/** @param {string} file */
function packagesIn(file) {
  const headings = [...readFileSync(file, 'utf8').matchAll(HEADING)];
  if (headings.length === 0) throw new Error(`${file} names no package: has the bundler changed its format?`);
  return headings.map(([, name = '', version = '']) => ({ name, version }));
}

/** @param {string} type @param {string} name @param {string} version */
function componentOf(type, name, version) {
  return { type, name, version, purl: `pkg:npm/${name.replace('@', '%40')}@${version}` };
}
