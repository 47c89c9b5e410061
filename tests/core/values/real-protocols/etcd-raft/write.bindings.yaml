participants: { C: c*, L: n*, F: n* }
