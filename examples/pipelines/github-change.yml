# .github/workflows/change.yml: the plan as a comment on the pull request, and exactly that plan after the merge.
# The runner has kubegraft, gh, a key for the hosts, and their keys in known_hosts.
# A plan runs with that key before any review: whoever can push a branch here is root on the cluster.
# Use a private repository, and switch workflows of forks off.
name: change
on:
  pull_request:
    types: [opened, synchronize, reopened, closed]
    branches: [main]
    paths: [inventory/**]
permissions:
  contents: read
env:
  GH_TOKEN: ${{ github.token }}
  PULL_REQUEST: ${{ github.event.pull_request.number }}
  REVIEWED: ${{ github.event.pull_request.head.sha }}
jobs:
  plan:
    if: github.event.action != 'closed' && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: self-hosted
    permissions:
      contents: read
      pull-requests: write
    steps:
      - uses: actions/checkout@v5
      - run: |
          code=0
          kubegraft plan -i inventory/hosts.ini -o markdown --out plan.json >plan.md || code=$?
          # A refusal is worth a comment, too.
          if [ -s plan.md ]; then gh pr comment "$PULL_REQUEST" --body-file plan.md; fi
          exit "$code"
      - uses: actions/upload-artifact@v6
        with:
          name: plan-${{ github.event.pull_request.head.sha }}
          path: plan.json
  apply:
    if: github.event.pull_request.merged
    runs-on: self-hosted
    concurrency: cluster
    permissions:
      contents: read
      actions: read
    steps:
      - uses: actions/checkout@v5
        with:
          ref: ${{ github.event.pull_request.merge_commit_sha }}
      - run: gh run download --name "plan-$REVIEWED"
      - run: kubegraft apply plan.json
