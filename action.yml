name: asdrawn
description: Check traces against the sequence diagrams in your docs, and annotate the arrows that fail.
branding:
  icon: check-circle
  color: blue

inputs:
  command:
    description: The command to run, which is check, conformance or fuzz.
    default: check
  args:
    description: Arguments for the command, without shell quoting. Put each path on a line of its own. With asdrawn.config.yaml, check needs none.
    default: ''
  working-directory:
    description: The folder of the project that has asdrawn installed.
    default: .
  artifact-name:
    description: The name under which the HTML report is uploaded, with the failing scenarios of fuzz. Set it to an empty string to skip the upload.
    default: asdrawn-report

outputs:
  exit-code:
    description: The exit code of the command.
    value: ${{ steps.check.outputs.exit-code }}
  html:
    description: The path of the HTML report, if one was written.
    value: ${{ steps.check.outputs.html }}

runs:
  using: composite
  steps:
    - id: node
      shell: bash
      run: |
        version="$(node --version 2>/dev/null || echo v0)"
        major="${version%%.*}"
        if [ "${major#v}" -lt 26 ]; then echo 'is-needed=true' >>"$GITHUB_OUTPUT"; fi
    - if: ${{ steps.node.outputs.is-needed == 'true' }}
      uses: actions/setup-node@v6
      with:
        node-version: 26
        package-manager-cache: false
    - id: check
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      # The inputs are passed through the environment, so the shell never evaluates them.
      env:
        ASDRAWN_COMMAND: ${{ inputs.command }}
        ASDRAWN_ARGS: ${{ inputs.args }}
      run: |
        if ! problem="$(npx --no --offline -- asdrawn --version 2>&1)"; then
          # An installed asdrawn refuses an older Node, which a version manager of the project may have chosen.
          grep -q 'Node.* 26' <<<"$problem" ||
            problem='asdrawn is not installed. Add it to devDependencies and run "npm ci" before this step.'
          echo "::error::${problem//$'\n'/ }"
          echo 'exit-code=2' >>"$GITHUB_OUTPUT"
          exit 2
        fi
        # Each line is one argument, and may contain spaces. But "--trace run.jsonl" and "docs -- npm test" are split.
        ASDRAWN_ARGS="$(node -e '
          const words = [];
          for (const line of (process.env.ASDRAWN_ARGS ?? "").split(/\r?\n/)) {
            const isSplit = !words.includes("--") && /^(?:--?[a-z-]* |[^-].* --(?:[a-z ]|$))/.test(line);
            const [options, command] = line.trim().split(/(?:^| +)(--(?: .*)?)$/);
            const parts = options.split(/ +(?=--[a-z])/).flatMap((part) => part.split(/(?<=^--?[a-z-]+) +/));
            words.push(...(isSplit ? [...parts, ...(command?.split(/ +/) ?? [])] : [line]));
          }
          console.log(words.join("\n"));
        ')"
        folder="$(mktemp -d "$RUNNER_TEMP/asdrawn.XXXXXX")"
        case "${ASDRAWN_COMMAND:-check}" in
          check)
            args=(check --github)
            # A skipped test could hide a lost call. But a shard runs only some tests, and -u would forget the others.
            own="$(sed '/^--$/,$d' <<<"$ASDRAWN_ARGS")"
            grep -qxE -e '--save-result(=.*)?|--update-lock|-u' <<<"$own" || args+=(--all-tests)
            ;;
          conformance) args=(conformance --github) ;;
          # Each workflow run has its own seed, and keeps it when it is run again. The replay command names this folder.
          fuzz) folder="$PWD/reports/fuzz" args=(fuzz --seed "${GITHUB_RUN_ID:-1}") ;;
          *)
            echo '::error::The input "command" must be check, conformance or fuzz.'
            echo 'exit-code=2' >>"$GITHUB_OUTPUT"
            exit 2
            ;;
        esac
        html="$folder/asdrawn.html"
        args+=(--html "$html")
        while IFS= read -r line; do
          if [ -n "$line" ]; then args+=("$line"); fi
        done <<<"$ASDRAWN_ARGS"
        code=0
        npx --no -- asdrawn "${args[@]}" || code=$?
        echo "exit-code=$code" >>"$GITHUB_OUTPUT"
        if [ -f "$html" ]; then echo "html=$html" >>"$GITHUB_OUTPUT"; fi
        if [ -n "$(ls -A "$folder" 2>/dev/null)" ]; then echo "folder=$folder" >>"$GITHUB_OUTPUT"; fi
        exit "$code"
    - if: ${{ !cancelled() && inputs.artifact-name != '' && steps.check.outputs.folder != '' }}
      # The upload fails on GitHub Enterprise Server and Gitea, which says nothing about the diagrams.
      continue-on-error: true
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact-name }}
        # Traces and logs have every field, so they stay on the runner.
        path: |
          ${{ steps.check.outputs.folder }}/*.html
          ${{ steps.check.outputs.folder }}/scenario.json
          ${{ steps.check.outputs.folder }}/failures
          ${{ steps.check.outputs.folder }}/faults
