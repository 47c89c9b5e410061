version: 1
specs: ../../../docs/contributing/architecture.md
command: node tests/architecture/own-gate/flows.ts
calls: true
unawaited: violate
participants:
  Program: harness/cli/program.ts
  CheckCommand: harness/cli/actions/check-command.ts
  Settings: harness/cli/steps/settings.ts
  Diagrams: harness/cli/steps/diagrams.ts
  Recording: harness/cli/steps/recording.ts
  Verdict: harness/cli/steps/streamed-verdict.ts
  Output: harness/cli/steps/output.ts
  Search: harness/control-plane/scenario-search/fuzz.ts
  Runner: harness/control-plane/scenario-search/run.ts
  Target: harness/control-plane/scenario-search/custom-target.ts
  Checker: harness/checking/driver/check.ts
  Shrinker: harness/control-plane/scenario-search/shrink.ts
