name: lab
description: Prepares a hosted runner for the lab, and runs ./test as root.
inputs:
  options:
    description: The options of ./test.
    required: true
  addons:
    description: Whether to download Calico, kube-vip and the node cache for the stories.
    default: "false"
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with: {distribution: temurin, java-version: "25"}
    - name: Turn off swap and free disk space, for the kubelets
      shell: bash
      run: |
        sudo swapoff -a
        sudo rm -rf /usr/local/lib/android /usr/share/dotnet /usr/local/.ghcup /opt/hostedtoolcache/CodeQL
    - name: Download the add-ons
      if: ${{ inputs.addons == 'true' }}
      shell: bash
      run: |
        ./kubegraft fetch -i lab/addons/inventory.ini --into "$RUNNER_TEMP/addons"
        echo "KUBEGRAFT_LAB_ADDONS=$RUNNER_TEMP/addons" >>"$GITHUB_ENV"
    - shell: bash
      env:
        OPTIONS: ${{ inputs.options }}
      run: |
        trap 'sudo chown -R "$USER" .' EXIT
        sudo -H env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "KUBEGRAFT_LAB_ADDONS=${KUBEGRAFT_LAB_ADDONS:-}" ./test $OPTIONS || {
          [ $? = 3 ] && echo '::warning::A story could not run on this machine; see the end of the log.'
        }
