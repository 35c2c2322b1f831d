import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

const SCRIPT = `#!/usr/bin/env bash
heap=1
# Any words about kafka-storage.sh
./bin/kafka-storage.sh format -g
KRAFT_METADATA_LOG_DIR=data
if [ -d "$KRAFT_METADATA_LOG_DIR" ]; then
  if true; then
    rm data/__cluster_metadata-0/quorum-state
  fi
fi
agent=1
exec tini -- bin/kafka-server-start.sh file
`;

const convert = (input: string) => spawnSync('bash', ['deploy/strimzi/exec-script.sh'], { input, encoding: 'utf8' });

test("removes the steps of Strimzi's script that change the volumes, whatever its comments say", () => {
  expect(convert(SCRIPT)).toMatchObject({
    status: 0,
    stdout: '#!/usr/bin/env bash\nheap=1\nagent=1\nexec tini -- "$@"\n',
  });
});

test.each([
  ['agent=1', 'rm -r data/__cluster_metadata-0'],
  ['format -g', 'format \\\n  -g'],
  ['kafka-server-start.sh', 'other.sh'],
])('fails if %j becomes %j', (known, other) => {
  expect(convert(SCRIPT.replace(known, other))).toMatchObject({ status: 1, stdout: '' });
});
