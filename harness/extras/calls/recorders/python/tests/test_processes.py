"""Test runners, scripts and subprocesses."""

import pytest

APP = "\n".join(f"def {name}(): pass" for name in "imported before during after waiting spawned forked own".split())


@pytest.mark.parametrize("options", [[], ["-p", "xdist", "-n", "1"]], ids=["plain", "xdist"])
def test_pytest_names_tests_and_set_up(project, options):
    project.write(
        app=APP,
        test_app="""
        import app, pytest, unittest
        app.imported()
        @pytest.fixture
        def thing(): yield; app.after()
        def test_plain(thing): app.during()
        @pytest.mark.asyncio
        async def test_async(): app.waiting()
        class Old(unittest.TestCase):
            def setUp(self): app.before()
            def test_old(self): app.own()
        """,
    )
    assert project.record("-m", "pytest", "-p", "pytest_asyncio.plugin", *options).tests == {
        "imported": ("set-up", True),
        "during": ("test_app.py::test_plain", False),
        "after": ("test_app.py::test_plain", True),
        "waiting": ("test_app.py::test_async", False),
        "before": ("test_app.py::Old::test_old", True),
        "own": ("test_app.py::Old::test_old", False),
    }


def test_a_runner_that_the_project_starts_names_its_tests(project):
    project.write(
        app=APP,
        manage="""
        import unittest
        def main(): unittest.main("test_app")
        main()
        """,
        test_app="""
        import app, unittest
        class A(unittest.TestCase):
            def setUp(self): app.before()
            def test_a(self): app.during()
        """,
    )
    assert project.record("manage.py", files="app manage").tests == {
        "main": (None, False),
        "before": ("A.test_a", True),
        "during": ("A.test_a", False),
    }


def test_unittest_names_tests_and_set_up(project):
    project.write(
        app=APP,
        test_app="""
        import app, unittest
        app.imported()
        class A(unittest.TestCase):
            def setUp(self): app.before()
            def test_a(self): app.during()
            def tearDown(self): app.after()
        class B(unittest.IsolatedAsyncioTestCase):
            async def asyncSetUp(self): app.own()
            async def test_b(self): app.waiting()
        """,
    )
    recording = project.record("-m", "unittest")
    assert recording["during"]["test"]["file"] == "test_app.py"
    assert recording.tests == {
        "imported": ("set-up", True),
        "before": ("A.test_a", True),
        "during": ("A.test_a", False),
        "after": ("A.test_a", True),
        "own": ("B.test_b", True),
        "waiting": ("B.test_b", False),
    }


def test_a_subprocess_belongs_to_the_running_test(project):
    project.write(
        app=APP,
        test_app="""
        import app, multiprocessing, subprocess, sys, unittest
        class A(unittest.TestCase):
            def setUp(self):
                code = "import app; print(flush=True); input(); app.waiting()"
                self.server = subprocess.Popen([sys.executable, "-c", code], stdin=-1, stdout=-1)
                self.server.stdout.readline()
            def test_a(self):
                self.server.communicate(b"go")
                subprocess.run([sys.executable, "-c", "import app; app.own()"], env={"PYTHONPATH": "."}, check=True)
                subprocess.run([sys.executable, "-I", "-c", ""])
                for method, target in [("fork", app.forked), ("spawn", app.spawned)]:
                    process = multiprocessing.get_context(method).Process(target=target)
                    process.start(); process.join()
        """,
    )
    recording = project.record("-m", "unittest")
    assert recording.tests == dict.fromkeys(["waiting", "own", "forked", "spawned"], ("A.test_a", False))
    assert ["python -I" in gap["reason"] for gap in recording.gaps] == [True]


@pytest.mark.parametrize("command", ["app.py", "./app.py", "-m app", "-m coverage run app.py"])
def test_the_main_script_is_recorded_and_sees_the_same_world(project, command):
    project.write(
        app="""
        import sys
        def main(): print(__name__, __file__, sorted(globals()), sys.argv, sys.path); sys.exit(3)
        main()
        """
    )
    recording = project.record(*command.split(), "x", status=3)
    assert recording.tree == "main!SystemExit"
    assert recording.tests == {"main": (None, False)}
    assert recording.process.stdout == project.run(*command.split(), "x").stdout


def test_lazy_imports_and_unpacking_in_comprehensions_are_recorded(project):
    project.write(
        stock="""
        print("loaded")
        def rows(n): return [n, n]
        def prices(n): return {n: n}
        """,
        app="""
        lazy import stock
        lazy from stock import prices
        def main():
            print("started")
            print([*stock.rows(n) for n in [1]], {**prices(n) for n in [2]}, list(*stock.rows(n) for n in [3]))
        main()
        """,
    )
    recording = project.record("app.py", files="app stock")
    assert recording.process.stdout == "started\nloaded\n[1, 1] {2: 2} [3, 3]\n"
    assert (recording.tree, recording.gaps) == ("main(rows prices rows)", [])


def test_a_hidden_sitecustomize_still_runs(project):
    project.write(app=APP, own__sitecustomize="NAME = 'own'")
    code = "import app, sitecustomize; app.own(); print(sitecustomize.NAME)"
    recording = project.record("-c", code, path=["own"])
    assert (recording.tree, recording.process.stdout) == ("own", "own\n")


def test_files_that_cannot_be_recorded_are_gaps(project):
    project.write(
        broken="def f(:",
        app=APP,
        test_app="""
        import importlib.machinery, importlib.util, sys
        try: import broken
        except SyntaxError: pass
        class Loader(importlib.machinery.SourceFileLoader):
            def source_to_code(self, data, path, *name): return compile(data, path, "exec").replace(co_name="own")
        spec = importlib.util.spec_from_loader("app", Loader("app", "app.py"))
        sys.modules["app"] = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(sys.modules["app"])
        """,
    )
    assert [gap["file"] for gap in project.record(files="app broken").gaps] == ["broken.py", "app.py"]


def test_an_old_python_is_a_gap_and_still_runs(project):
    code = "import sys; sys.version_info = (3, 14); import sitecustomize; print('ran')"
    recording = project.record("-S", "-c", code)
    assert recording.process.stdout == "ran\n"
    assert ["3.15 or later" in gap["reason"] for gap in recording.gaps] == [True]
    assert ['"loss"' in path.read_text() for path in project.folder.glob("python-*.results")] == [True]
