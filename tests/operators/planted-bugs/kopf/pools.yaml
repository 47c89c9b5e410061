---
apiVersion: ci.example.com/v1
kind: RunnerPool
metadata: {namespace: team-a, name: linux}
spec: {runners: 3}
---
apiVersion: ci.example.com/v1
kind: RunnerPool
metadata: {namespace: team-a, name: gpu}
spec: {runners: 1}
---
apiVersion: ci.example.com/v1
kind: RunnerPool
metadata: {namespace: team-b, name: linux}
spec: {runners: 2}
