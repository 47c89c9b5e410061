"""Usage: python3 -m lending MEMBER BOOK"""

import sqlite3
import sys
from contextlib import closing

from .desk import Desk
from .mailer import Mailer
from .repository import LoanRepository
from .service import LoanService

with closing(sqlite3.connect(":memory:")) as database:
    print(Desk(LoanService(LoanRepository(database), Mailer())).scan(*sys.argv[1:]))
