apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: notebooks.lab.example.com }
spec:
  group: lab.example.com
  scope: Namespaced
  names: { kind: Notebook, plural: notebooks, singular: notebook }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true }
