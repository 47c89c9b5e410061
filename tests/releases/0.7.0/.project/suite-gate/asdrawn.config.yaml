version: 1
specs:
  - docs
command:
  - node
  - --test
calls: true
reports:
  html: reports/asdrawn.html
# REVIEW: a drawn call must be awaited before its caller goes on
unawaited: violate
# REVIEW: a run may not go on after an error that is not drawn
errors: violate
