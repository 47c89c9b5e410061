"""Missing `await`s in `check` and `fuzz --calls`, through the CLI that is built beside the recorder."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

DIST = Path(os.environ.get("ASDRAWN_PYTHON_RECORDER") or Path(__file__).parents[5] / "dist/python").resolve().parent

DIAGRAM = """sequenceDiagram
actor Member
Member->>Renewals: renew(loan)
Renewals->>Loans: lock_loan(loan)
par
    Renewals->>Loans: find_loan(loan)
and
    Renewals->>Holds: count_holds(loan)
end
Renewals->>Loans: extend_loan(loan)
Loans-->>Renewals: extended
Renewals-)Mailer: send_receipt(loan)
Renewals->>Ledger: add_entry(loan)
Renewals-->>Member: due date
"""

RENEWALS = """
import asyncio
import os
import threading

BUG = os.environ["BUG"]

class Renewals:
    def __init__(self, loans, holds, mailer, ledger):
        self.loans, self.holds, self.mailer, self.ledger = loans, holds, mailer, ledger

    async def renew(self, loan):
        await self.loans.lock_loan(loan)
        due, _ = await asyncio.gather(self.loans.find_loan(loan), self.holds.count_holds(loan))
        self.extending = asyncio.create_task(self.loans.extend_loan(loan))
        await asyncio.sleep(0)
        # Stands for a loaded machine: every run but the first is paused for longer than any delay.
        if "paused" in BUG and os.path.exists("ran"):
            threading.Event().wait(0.6)
        open("ran", "w").close()
        for _ in range(5):
            await asyncio.sleep(0)
        if "unawaited" not in BUG:
            await self.extending
        self.receipt = asyncio.ensure_future(self.mailer.send_receipt(loan))
        await self.ledger.add_entry(loan)
        return due + 14
"""

TESTS = """
import time
import unittest
from unittest.mock import AsyncMock, patch

from renewals import Renewals

class RenewalsTest(unittest.IsolatedAsyncioTestCase):
    async def test_adds_two_weeks(self):
        loans = AsyncMock(**{"find_loan.return_value": 1})
        with patch("time.monotonic", return_value=time.monotonic()), patch("time.sleep"):
            self.assertEqual(await Renewals(loans, AsyncMock(), AsyncMock(), AsyncMock()).renew("Emma"), 15)
"""


@pytest.mark.parametrize(
    ("bug", "statuses"),
    [
        ("unawaited", ["held", "held", "held", "violated", "held"]),
        ("unawaited, paused", ["held", "held", "held", "violated", "held"]),
        ("paused", ["held"] * 5),
    ],
)
def test_a_missing_await_that_check_passes_is_found_with_a_frozen_clock(project, bug, statuses):
    project.write(renewals=RENEWALS, test_renewals=TESTS)
    (project.root / "renew.mmd").write_text(DIAGRAM)

    def run(name):
        command = ["node", DIST / "asdrawn.js", name, "renew.mmd", "--calls", "--json", "--", sys.executable]
        env = project.env | {"BUG": bug}
        return subprocess.run([*command, "-m", "unittest"], cwd=project.root, env=env, capture_output=True, timeout=120)

    assert run("check").returncode == 0
    (project.root / "ran").unlink()
    report = json.loads(run("fuzz").stdout)
    assert [row["cells"][0]["status"] for row in report["tables"][0]["rows"]] == statuses
    assert (report["exitCode"], len(report["findings"])) == (statuses.count("violated"),) * 2


@pytest.mark.parametrize(
    ("save", "status", "text"),
    [
        ("await self.save()", 0, "conforms"),
        ("self.save()", 1, "never sent"),
        ("asyncio.create_task(self.save()); await asyncio.sleep(0)", 1, "await"),
        ("task = asyncio.create_task(self.save()); await asyncio.sleep(0); await task", 0, "conforms"),
    ],
)
def test_check_finds_a_dropped_await_without_delays_and_accepts_background_work(project, save, status, text):
    project.write(
        wiki=f"""
        import asyncio
        class Wiki:
            async def edit(self, mailer, index):
                {save}
                self.mail = asyncio.create_task(self.notify(mailer))
                await index.refresh()
            async def save(self): pass
            async def notify(self, mailer): await mailer.send()
        """,
        test_wiki="""
        import asyncio, wiki
        from unittest.mock import AsyncMock
        async def main(page): await page.edit(AsyncMock(), AsyncMock()); await page.mail
        asyncio.run(main(wiki.Wiki()))
        """,
    )
    arrows = ["User->>Wiki: edit()", "Wiki->>Wiki: save()", "Wiki-)Mailer: send()", "Wiki->>Index: refresh()"]
    (project.root / "edit.mmd").write_text("\n".join(["sequenceDiagram", *arrows]))
    (project.root / "edit.bindings.yaml").write_text("unawaited: violate")
    command = ["node", DIST / "asdrawn.js", "check", "edit.mmd", "--calls", "--", sys.executable, "test_wiki.py"]
    result = subprocess.run(command, cwd=project.root, env=project.env, capture_output=True, text=True, timeout=120)
    assert (result.returncode, text in result.stdout) == (status, True), result.stdout
