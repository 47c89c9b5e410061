# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
messages:
  # 1 line, good.log:5: info: Payroll.Runner[0] Load timesheets for run 2026-03
  Load timesheets: { line: 'Load timesheets for' }

  # 1 line, good.log:7: info: Payroll.Runner[0] Calculate withholding for run 2026-03
  Calculate withholding: { line: 'Calculate withholding for' }

  # 1 line, good.log:9: info: Payroll.Runner[0] Submit transfer for run 2026-03
  Submit transfer: { line: 'Submit transfer for' }

  # 1 line, good.log:11: info: Payroll.Runner[0] Send payslips for run 2026-03
  Send payslips: { line: 'Send payslips for' }
errors: violate
forbid: { failed: { line: "fail: * Submit transfer" } }
