# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
# REVIEW: each value of run is one run, such as run=S1.
parameters: { run: run }
instance: run

messages:
  # 2 lines such as good/lis-0.clef:2: {"@m":"Submit sample S1","@t":"2026-03-09T10:15:00.0000000Z","SampleId":"S1","SourceContext":"Lis.Workflow"}
  Submit sample: { line: 'Submit sample {run}"' }

  # 2 lines such as good/lis-0.clef:3: {"@m":"Result received for S2","@t":"2026-03-09T10:15:00.4110000Z","SampleId":"S2","SourceContext":"Lis.Workflow"}
  Result received: { line: 'Result received for {run}"' }

  # 2 lines such as good/lis-0.clef:4: {"@m":"Request review of S1","@t":"2026-03-09T10:15:00.5480000Z","SampleId":"S1","SourceContext":"Lis.Workflow"}
  Request review: { line: 'Request review of {run}"' }

  # 2 lines such as good/lis-0.clef:5: {"@m":"Publish report S2","@t":"2026-03-09T10:15:00.9590000Z","SampleId":"S2","SourceContext":"Lis.Workflow"}
  Publish report: { line: 'Publish report {run}"' }
skew: 0
