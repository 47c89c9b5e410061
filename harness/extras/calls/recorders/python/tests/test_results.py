"""The results of tests, errors in the runners' hooks, and recordings that are cut short."""

import ast
import json
import random
import re
import shutil
from pathlib import Path

import pytest
from conftest import Project

APP = "def ring(): pass"
CASES = """
    import unittest, app
    class Till(unittest.TestCase):
        def test_passes(self): app.ring()
        def test_fails(self): self.fail()
        def test_cleanup(self): self.addCleanup(self.fail)
        def test_skips(self): self.skipTest("no")
        @unittest.expectedFailure
        def test_known(self): self.fail()
        def test_rows(self):
            for row in (0, 1):
                with self.subTest(row): self.assertTrue(row)
"""


def records_of(project: Project) -> list[dict[str, str]]:
    return [json.loads(line) for path in project.folder.glob("*.results") for line in path.read_text().splitlines()]


def names_of(project: Project, kind: str) -> set[str]:
    return {record["name"].split("test_")[-1] for record in records_of(project) if record["kind"] == kind}


@pytest.mark.parametrize("runner", ["unittest", "pytest", "pytest -p xdist.plugin -n 1"])
def test_each_test_has_its_result(project: Project, runner: str) -> None:
    project.write(app=APP, test_app=CASES)
    project.record("-m", *runner.split(), status=1)
    assert names_of(project, "failed") == {"fails", "cleanup", "rows"}
    assert names_of(project, "passed") - names_of(project, "failed") == {"passes"}
    assert names_of(project, "skipped") == {"skips"}
    assert names_of(project, "ended") == {"known"}


def test_a_skipped_subtest_does_not_skip_its_test(project: Project) -> None:
    project.write(app=APP, test_app=CASES.replace("self.assertTrue(row)", "row or self.skipTest('no')"))
    project.record("-m", "unittest", status=1)
    assert names_of(project, "skipped") == {"skips"}


def test_fixtures_and_files_fail_too(project: Project) -> None:
    tests = """
        import pytest
        @pytest.fixture
        def late():
            yield
            raise OSError
        def test_setup(missing): pass
        def test_teardown(late): pass
    """
    project.write(app=APP, test_app=tests, test_broken="import missing")
    project.record("-m", "pytest", "--continue-on-collection-errors", status=1)
    assert names_of(project, "failed") == {"setup", "teardown", "broken.py"}


@pytest.mark.parametrize(("limit", "is_intact"), [(0, False), (10**6, True)])
def test_a_file_that_cannot_grow_is_reported(project: Project, limit: int, is_intact: bool) -> None:
    script = f"""
        import app, resource, unittest
        resource.setrlimit(resource.RLIMIT_FSIZE, ({limit}, {limit}))
        class Till(unittest.TestCase):
            def test_passes(self): app.ring()
        unittest.main()
    """
    project.write(app=APP, test_app=script)
    (project.folder / "intact").touch()
    project.record("-B", "test_app.py")
    assert (project.folder / "intact").exists() == is_intact


def inject_error(path: Path, pattern: str, seed: int) -> None:
    """Raises an error before one statement of a hook whose name matches."""
    tree = ast.parse(path.read_text())
    hooks = [node for node in tree.body if isinstance(node, ast.FunctionDef) and re.match(pattern, node.name)]
    body, at = random.Random(seed).choice([(hook.body, at) for hook in hooks for at in range(len(hook.body))])
    body[at:at] = ast.parse("raise RuntimeError('injected')").body
    path.write_text(ast.unparse(tree))


@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize(("runner", "hooks"), [("unittest", "_(?!.*pytest)"), ("pytest", "_(?!unittest_(res|s))")])
def test_an_error_in_any_hook_leaves_the_results_as_they_were(
    project: Project, tmp_path_factory: pytest.TempPathFactory, runner: str, hooks: str, seed: int
) -> None:
    project.folder = shutil.copytree(project.folder, tmp_path_factory.mktemp("faulty") / "records")
    inject_error(project.folder / "python/asdrawn_calls/runners.py", hooks, seed)
    project.write(app=APP, test_app=CASES)
    runs = [project.run("-m", runner, "-v"), project.record("-m", runner, "-v", status=1).process]
    plain, recorded = (re.findall(r".*(?: \.\.\. |%\]).*", run.stdout + run.stderr) for run in runs)
    assert len(plain) >= 5
    assert recorded == plain
    assert any("injected" in record.get("reason", "") for record in records_of(project))


def test_an_object_that_cannot_be_inspected_does_not_stop_the_program(project: Project) -> None:
    project.write(
        app="""
        class Closed(type):
            @property
            def __mro__(cls): raise ValueError("closed")
        class Till(metaclass=Closed):
            def ring(self): return 1
        def run(): return Till().ring()
        """,
        test_app="import app\nassert app.run() == 1",
    )
    project.record()
    assert ["a call could not be recorded" in record["reason"] for record in records_of(project)] == [True]
