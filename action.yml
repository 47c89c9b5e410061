name: asdrawn
description: Check traces against the sequence diagrams in your docs, and annotate the arrows that fail.
branding:
  icon: check-circle
  color: blue

inputs:
  args:
    description: Arguments for "asdrawn check", one per line. None are needed with asdrawn.config.yaml.
    default: ''
  working-directory:
    description: The folder of the project that has asdrawn installed.
    default: .
  artifact-name:
    description: The name under which the HTML report is uploaded. Set it to an empty string to skip the upload.
    default: asdrawn-report

outputs:
  exit-code:
    description: The exit code of "asdrawn check".
    value: ${{ steps.check.outputs.exit-code }}
  html:
    description: The path of the HTML report, if one was written.
    value: ${{ steps.check.outputs.html }}

runs:
  using: composite
  steps:
    - id: check
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      # The input is passed through the environment, so the shell never evaluates it.
      env:
        ASDRAWN_ARGS: ${{ inputs.args }}
      run: |
        if ! npx --no --offline -- asdrawn --version >/dev/null 2>&1; then
          echo '::error::asdrawn is not installed. Add it to devDependencies and run "npm ci" before this step.'
          echo 'exit-code=2' >>"$GITHUB_OUTPUT"
          exit 2
        fi
        html="$(mktemp -d "$RUNNER_TEMP/asdrawn.XXXXXX")/asdrawn.html"
        args=(check --github --html "$html")
        while IFS= read -r line; do
          if [ -n "$line" ]; then args+=("$line"); fi
        done <<<"$ASDRAWN_ARGS"
        code=0
        npx --no -- asdrawn "${args[@]}" || code=$?
        echo "exit-code=$code" >>"$GITHUB_OUTPUT"
        if [ -f "$html" ]; then echo "html=$html" >>"$GITHUB_OUTPUT"; fi
        exit "$code"
    - if: ${{ !cancelled() && inputs.artifact-name != '' && steps.check.outputs.html != '' }}
      uses: actions/upload-artifact@v4
      with:
        name: ${{ inputs.artifact-name }}
        path: ${{ steps.check.outputs.html }}
