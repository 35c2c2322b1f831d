// Writes the version in package.json into the chart, and into the image tags of the files for Kubernetes.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const FOLDER = join('deploy', 'kubernetes');
const CHART = join('deploy', 'helm', 'quorate', 'Chart.yaml');
const { version } = JSON.parse(readFileSync('package.json', 'utf8'));

for (const name of readdirSync(FOLDER)) {
  const path = join(FOLDER, name);
  writeFileSync(path, readFileSync(path, 'utf8').replace(/(image: quorate[\w-]*):\S+/g, `$1:${version}`));
}
writeFileSync(CHART, readFileSync(CHART, 'utf8').replace(/^(version|appVersion): .*/gm, `$1: ${version}`));
