/** A test skips itself where the machine lacks something. With TEST_NO_SKIPS, which CI sets, that fails the run. */
import type { Reporter, TestCase, TestModule } from 'vitest/node';

export const FORBIDS_SKIPS: boolean = Boolean(process.env.TEST_NO_SKIPS);

/** The names of the tests that CI may skip. */
const OPTIONAL: readonly RegExp[] = [
  // CI installs no tools from PyPI.
  /^(hadolint|docker-compose|kubernetes-validate) accepts /,
  // Many containers have no IPv6.
  /an IPv6 listener|at 0\.0\.0\.0 accepts a client|its own probe reach a listener at ::/,
];

export class NoSkips implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    // A failed hook skips its tests too, and is reported already.
    const skipped = modules
      .filter((module) => module.ok())
      .flatMap(({ children }) => [...children.allTests('skipped')]);
    for (const { module, fullName } of skipped.filter(isRequired)) {
      console.error(`error: this machine lacks something for a test in ${module.relativeModuleId}: ${fullName}`);
      process.exitCode = 1;
    }
  }
}

/** vitest also counts a test as skipped if `-t` does not select it. */
function isRequired({ fullName, project }: TestCase): boolean {
  const name = fullName.replaceAll(' > ', ' ');
  const isSelected = project.globalConfig.testNamePattern?.test(name) ?? true;
  return isSelected && !OPTIONAL.some((pattern) => pattern.test(name));
}
