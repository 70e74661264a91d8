name: lab
description: Prepares a hosted runner for the lab, and runs ./test as root.
inputs:
  options:
    description: The options of ./test.
    required: true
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
    - shell: bash
      env:
        OPTIONS: ${{ inputs.options }}
      run: |
        trap 'sudo chown -R "$USER" .' EXIT
        sudo -H env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" ./test $OPTIONS
