packages:
  - apps/*
  - packages/*
  - e2e

# packages/testbed/bootstrap.sh installs Node 26, so the machine's own Node may be older.
nodeVersion: 26.10.0
# The bootstrap script installs exactly this pnpm; pnpm must not try to fetch another one by itself.
pmOnFail: ignore
allowBuilds:
  esbuild: true
  protobufjs: false
  '@scarf/scarf': false
  msw: false
patchedDependencies:
  # It builds an error, with a stack, for each row of another width, even if it is told to accept such rows.
  csv-parse@7.0.3: packages/panel/patches/csv-parse@7.0.3.patch
  # It compares authenticators as UTF-8 text, in which all invalid bytes are equal.
  radius@1.1.4: packages/adapters/patches/radius@1.1.4.patch
