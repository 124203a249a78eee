# Dependency build scripts are disabled; `dependenciesMeta` in package.json lists the exceptions.
enableScripts: false

enableTelemetry: false

nodeLinker: node-modules

# The peer dependencies of Backstage's own packages cannot all be satisfied.
logFilters:
  - code: YN0002
    level: discard
  - code: YN0004
    level: discard
  - code: YN0060
    level: discard
  - code: YN0086
    level: discard
