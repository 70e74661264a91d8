# .github/workflows/night.yml: health, certificates and a backup, each also if the one before it has failed.
# The runner is that of change.yml. ops.asc has the public keys of those who may open a backup.
name: night
on:
  schedule:
    - cron: 17 2 * * *
  workflow_dispatch:
permissions:
  contents: read
jobs:
  night:
    runs-on: self-hosted
    concurrency: cluster
    steps:
      - uses: actions/checkout@v5
      - run: kubegraft status --deep -i inventory/hosts.ini
      - if: ${{ !cancelled() }}
        run: kubegraft certs --expiring 30d -i inventory/hosts.ini
      - if: ${{ !cancelled() }}
        run: kubegraft backup --into backups --recipient ops.asc -i inventory/hosts.ini
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: backup
          path: backups
          retention-days: 14
