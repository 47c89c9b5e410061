join: [path, filename, vidid]
participants:
  Video service: central
messages:
  ask for permission: { match: POST /api/hooks/tus, when: http.request.body.Type == "pre-create" }
  announce the finished file: { match: POST /api/hooks/tus, when: http.request.body.Type == "post-finish" }
  archive the file: PUT /raw-upload/*
loops:
  for each part: 1+
unordered:
  - ['204', announce the finished file, line 17, archive the file]
