# Which lines of the log are the arrows of lab.mmd. In a phrase, * is any text and {name} is a value.
# REVIEW: each value of run is one run, such as run=1045.
parameters: { run: run }
instance: run

messages:
  # Replace "needs review" by one of the lines below, or by { unobservable: REASON }.
  Submit sample: { line: 'received sample S-{run} from front desk' }
  #   { line: 'received sample S-{run} from front desk' }
  #       5 lines such as good.log:2: INFO [lab] received sample S-1045 from front desk
  #   { line: 'assay on sample S-{run}' }
  #       5 lines such as good.log:7: INFO [analyzer] running potassium assay on sample S-1045
  #   { line: 'L for sample S-{run}' }
  #       5 lines such as good.log:12: INFO [lab] analyzer returned 3.9 mmol/L for sample S-1043
  #   { line: 'result for sample S-{run} in chart' }
  #       5 lines such as good.log:13: INFO [records] stored result for sample S-1043 in chart

  # Replace "needs review" by one of the lines below, or by { unobservable: REASON }.
  Run assay: { line: 'running potassium assay on sample S-{run}' }
  #   { line: 'running potassium assay on sample S-{run}' }
  #       5 lines such as good.log:7: INFO [analyzer] running potassium assay on sample S-1045

  # Replace "needs review" by one of the lines below, or by { unobservable: REASON }.
  Measured value: { line: 'analyzer returned * mmol/L for sample S-{run}' }
  #   { line: 'received sample S-{run} from front desk' }
  #       5 lines such as good.log:2: INFO [lab] received sample S-1045 from front desk
  #   { line: 'running potassium assay on sample S-{run}' }
  #       5 lines such as good.log:7: INFO [analyzer] running potassium assay on sample S-1045
  #   { line: 'analyzer returned * mmol/L for sample S-{run}' }
  #       5 lines such as good.log:12: INFO [lab] analyzer returned 3.9 mmol/L for sample S-1043
  #   { line: 'stored result for sample S-{run} in chart' }
  #       5 lines such as good.log:13: INFO [records] stored result for sample S-1043 in chart

  # Replace "needs review" by one of the lines below, or by { unobservable: REASON }.
  Flag as critical: { line: 'sample S-{run} is critical' }
  #   { line: 'sample S-{run} is critical' }
  #       2 lines such as good.log:19: WARNING [lab] sample S-1044 is critical
  #   { line: 'stored result for sample S-{run} in chart' }
  #       5 lines such as good.log:13: INFO [records] stored result for sample S-1043 in chart
  #   { line: 'received sample S-{run} from front desk' }
  #       5 lines such as good.log:2: INFO [lab] received sample S-1045 from front desk
  #   { line: 'running potassium assay on sample S-{run}' }
  #       5 lines such as good.log:7: INFO [analyzer] running potassium assay on sample S-1045

  # Replace "needs review" by one of the lines below, or by { unobservable: REASON }.
  Page on-call doctor: { line: 'WARNING [pager] paging on-call doctor about * S-{run}' }
  #   { line: 'WARNING [pager] paging on-call doctor about * S-{run}' }
  #       2 lines such as good.log:20: WARNING [pager] paging on-call doctor about sample S-1044
  #   { line: 'doctor acknowledged page for sample S-{run}' }
  #       2 lines such as good.log:24: INFO [lab] doctor acknowledged page for sample S-1042

  # 2 lines such as good.log:24: INFO [lab] doctor acknowledged page for sample S-1042
  Acknowledged: { line: 'doctor acknowledged page * S-{run}' }

  # Replace "needs review" by one of the lines below, or by { unobservable: REASON }.
  Store result: { line: 'stored result for sample S-{run} in chart' }
  #   { line: 'stored result for sample S-{run} in chart' }
  #       5 lines such as good.log:13: INFO [records] stored result for sample S-1043 in chart
  #   { line: 'result ready for sample S-{run}, patient notified' }
  #       5 lines such as good.log:26: INFO [frontdesk] result ready for sample S-1043, patient notified
  #   { line: 'result * S-{run},' }
  #       10 lines such as good.log:13: INFO [records] stored result for sample S-1043 in chart

  # 5 lines such as good.log:26: INFO [frontdesk] result ready for sample S-1043, patient notified
  Result ready: { line: 'result ready for * S-{run},' }
