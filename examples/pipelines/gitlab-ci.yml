# .gitlab-ci.yml: the plan as a comment on the merge request, exactly that plan after the merge, and a schedule's jobs.
# Variables of the project: KUBEGRAFT_IMAGE (where you have pushed the image), COMMENT_TOKEN (scope api), and as files
# SSH_KEY and KNOWN_HOSTS. ops.asc has the public keys of those who may open a backup.
# A plan runs with that key before any review: whoever can push a branch here is root on the cluster.
variables:
  # Everybody may write to the runner's folder, and there the file counts only if it is named.
  ANSIBLE_CONFIG: $CI_PROJECT_DIR/ansible.cfg

default:
  image:
    name: $KUBEGRAFT_IMAGE
    entrypoint: [""]
  before_script:
    - install -D -m 600 "$SSH_KEY" ~/.ssh/id_ed25519
    - install -m 600 "$KNOWN_HOSTS" ~/.ssh/known_hosts
    # A plan is kept under the checksum of its inventory, which a squash or a rebase does not change.
    - sum=$(find inventory -type f -exec sha256sum {} + | sort | sha256sum | cut -c 1-64)
    - project=$CI_API_V4_URL/projects/$CI_PROJECT_ID
    - saved=$project/packages/generic/plans/$sum/plan.json

plan:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      changes: [inventory/**/*]
  script:
    - |
      code=0
      kubegraft plan -i inventory/hosts.ini -o markdown --out plan.json >plan.md || code=$?
      # A refusal is worth a comment, too.
      if [ -s plan.md ]; then
        curl -fsS -H "PRIVATE-TOKEN: $COMMENT_TOKEN" --data-urlencode body@plan.md \
          "$project/merge_requests/$CI_MERGE_REQUEST_IID/notes"
      fi
      [ "$code" = 0 ] || exit "$code"
      curl -fsS -H "JOB-TOKEN: $CI_JOB_TOKEN" --upload-file plan.json "$saved"

apply:
  timeout: 6 hours
  rules:
    - if: $CI_PIPELINE_SOURCE == "push" && $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      changes: [inventory/**/*]
  resource_group: cluster
  script:
    - 'curl -fsSL -H "JOB-TOKEN: $CI_JOB_TOKEN" -o plan.json "$saved"'
    - kubegraft apply plan.json

status:
  rules: &night
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - kubegraft status --deep -i inventory/hosts.ini

certs:
  rules: *night
  script:
    - kubegraft certs --expiring 30d -i inventory/hosts.ini

backup:
  rules: *night
  resource_group: cluster
  script:
    - kubegraft backup --into backups --recipient ops.asc -i inventory/hosts.ini
  artifacts:
    # With a host down the job fails, and the backup is good.
    when: always
    paths: [backups]
    expire_in: 14 days
