/** Words that the manual and the messages replace with a standard term, such as diagram, check, report, active and warning. */
export const NONSTANDARD: RegExp =
  /\b(drawings?|judg(e[ds]?|ing|ements?)|told|owe[ds]|nobody|under way|beside each other|remark(s|ed)?|bound met|unkeyed|keyless|look-alikes?|sent unseen|slip of the pen|set off by|front door)\b/gi;
