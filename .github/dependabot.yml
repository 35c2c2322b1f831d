version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      development:
        dependency-type: development
        update-types: [minor, patch]
    ignore:
      # Newer major versions describe a Node release later than the oldest one in package.json.
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/install]
    schedule:
      interval: monthly
    cooldown:
      default-days: 7

  - package-ecosystem: gomod
    directory: /examples/go-broker
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
