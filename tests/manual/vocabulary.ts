/** Words to avoid in the manual, messages, comments and test names. Standard terms include diagram, check, report and warning. */
export const NONSTANDARD: RegExp =
  /\b(drawings?|judg(e[ds]?|ing|ements?)|told|owe[ds]|nobody|under way|beside each other|remark(s|ed)?|bound met|unkeyed|keyless|look-alikes?|sent unseen|slip of the pen|set off by|front door|nameless|allot(s|ted|ting)?|takers?|doubted|second look)\b/gi;
