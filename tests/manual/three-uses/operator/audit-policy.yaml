apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
omitManagedFields: true
rules:
  - level: Metadata # never the body of a Secret or a token
    resources:
      - { group: '', resources: [secrets, serviceaccounts/token] }
      - { group: authentication.k8s.io }
  - level: None
    resources:
      - { group: coordination.k8s.io }
  - level: RequestResponse # owners, finalizers and states are in the bodies
    verbs: [create, update, patch, delete]
  - level: Metadata
