"""A program behaves the same with and without recording."""

import json

import pytest

LIBRARY = """
import logging, warnings
class Store:
    def open(self): return self
    def warn(self): warnings.warn("old", stacklevel=2); return self
    def log(self): logging.warning("here", stacklevel=2)
    def fail(self, *args, **kwargs): raise KeyError("no")
    async def later(self): raise KeyError("late")
"""


def test_tracebacks_warnings_logs_and_introspection_are_the_same(project):
    project.write(
        store=LIBRARY,
        app='''
        import asyncio, inspect, logging, pickle, traceback, store
        logging.basicConfig(format="%(filename)s:%(lineno)d %(funcName)s")
        class Service:
            def run(self, db: "Store", *, x=1):
                """Runs."""
                db.warn().log()
                print(locals().keys(), inspect.stack()[0].lineno, inspect.stack()[1].lineno)
                (db
                    .open()
                    .warn()
                    .fail(1))
            def __del__(self): self.close()
            def close(self): print("closed")
        async def wait(db): await db.later()
        def rows(): yield
        def deep(): deep()
        def wrong(db): db.missing(1)
        def keywords(db):
            (db
                .fail(x=1))
        for function in Service.run, wait, rows:
            print(inspect.signature(function), function.__doc__, inspect.getsourcelines(function))
            print(function.__code__.co_flags, function.__code__.co_varnames, pickle.dumps(function))
        for action in lambda: asyncio.run(wait(db)), lambda: wrong(db), lambda: keywords(db):
            db = store.Store(); db.missing = None
            try: action()
            except Exception: traceback.print_exc()
        try: deep()
        except RecursionError as error: print(all(line for _, line in traceback.walk_tb(error.__traceback__)))
        service = Service()
        service.run(db)
        ''',
    )
    recording = project.record("app.py", files="app store", functions="close", status=1)
    plain = project.run("app.py")
    assert "run!KeyError(warn log open warn fail!KeyError)" in recording.tree
    assert recording.process.stdout == plain.stdout
    assert recording.process.stderr == plain.stderr


@pytest.mark.parametrize("runner", [["unittest"], ["pytest", "-q", "--tb=short", "--no-header"]], ids=lambda r: r[0])
def test_failure_reports_are_the_same(project, runner):
    project.write(
        store=LIBRARY,
        app="import store\ndef run(): store.Store().fail()",
        test_app="import app, unittest\nclass A(unittest.TestCase):\n    def test_a(self): app.run()",
    )
    recorded, plain = project.record("-m", *runner, files="app store", status=1).process, project.run("-m", *runner)
    reports = [(process.stdout + process.stderr).splitlines() for process in (recorded, plain)]
    first, second = ([line for line in report if " in 0." not in line and " in 1." not in line] for report in reports)
    assert first == second


BRANCHES = """
import contextlib, store
count = 0
def ends_in_if(db, x):
    if x:
        db.open()
def ends_in_loop(db, items):
    for item in items:
        if item:
            continue
        db.open()
def condition(db, x):
    global count
    if db.open() and x:
        return db.open(
        )
    elif db.open() is None:
        count += 1
    while db.open() and x:
        break
def handlers(db, x):
    try:
        if x:
            db.fail()
    except KeyError:
        return 1
    finally:
        db.open()
def managed(db, x):
    with contextlib.suppress(KeyError), transaction(db):
        if x:
            db.fail()
def raises(db, x):
    if x:
        db.fail()
    return None
@contextlib.contextmanager
def transaction(db):
    yield db.open()
def rows(db, items):
    for item in items:
        yield db.open()
async def wait(db, x):
    if x:
        await db.later()
def nested(db, x):
    def inner():
        return [db.open() for _ in x if db.open()]
    if x:
        return inner(), (lambda: db.open())()
def matching(db, x):
    match x:
        case []:
            db.open()
        case [0]:
            pass
def one_line(db, x): return db.open() if x else None
def only_documented(db, x):
    "Nothing."
"""


@pytest.mark.parametrize("core", ["ctrace", "sysmon"])
@pytest.mark.parametrize("values", ["[]", "[1]", "[], [0, 1]"])
def test_line_and_branch_coverage_are_the_same(project, values, core):
    project.env["COVERAGE_CORE"] = core
    project.write(
        store=LIBRARY,
        app=BRANCHES,
        test_app=f"""
        import coverage, inspect
        measurement = coverage.Coverage(branch=True, data_file=None); measurement.start()
        import app, store
        for name, function in vars(app).items():
            for value in [{values}] if inspect.isfunction(function) and name != "transaction" else []:
                try:
                    result = function(store.Store(), value)
                    if name == "rows": list(result)
                    if name == "wait": result.send(None)
                except (KeyError, StopIteration): pass
        measurement.stop(); measurement.json_report(outfile="-")
        """,
    )
    recording = project.record(files="app store")
    assert recording["open"] and not recording.gaps
    assert covered(recording.process) == covered(project.run("test_app.py"))


def covered(process):
    kinds = "executed_lines", "missing_lines", "executed_branches", "missing_branches"
    files = json.loads(process.stdout)["files"]
    return {f"{name} {kind} {item}" for name, file in files.items() for kind in kinds for item in file[kind]}


def test_frozen_clocks_and_patched_functions_do_not_disturb_recording(project):
    project.write(
        app="def run(): pass",
        late="def load(): pass",
        test_app="""
        import app, contextlib, freezegun
        from unittest.mock import patch
        app.run()
        with freezegun.freeze_time("2001-01-01"), contextlib.ExitStack() as stack:
            names = "builtins.open io.open os.write os.open os.getpid os.replace json.dumps json.loads".split()
            mocks = [stack.enter_context(patch(name)) for name in names]
            import late
            late.load()
        assert not any(mock.called for mock in mocks)
        """,
    )
    recording = project.record(files="app late")
    assert recording.tree == "run load"
    assert 100 < recording["load"]["start"] - recording["run"]["end"] < 60_000_000


def test_bytecode_files_neither_bypass_recording_nor_keep_it(project):
    project.write(app="def run(): pass", test_app="import app; app.run()")
    project.run("test_app.py")
    before = {path: path.read_bytes() for path in project.root.rglob("*.*")}
    assert project.record().tree == "run"
    assert {path: path.read_bytes() for path in project.root.rglob("*.*")} == before
    next(project.root.rglob("*.pyc")).unlink()
    assert project.record().tree == "run"
    assert not any(b"asdrawn" in path.read_bytes() for path in project.root.rglob("*.*"))


@pytest.mark.parametrize(
    ("dump", "load"),
    [
        ("cloudpickle.dumps(job)", "pickle.loads(data)"),
        ("marshal.dumps(job.__code__)", "types.FunctionType(marshal.loads(data), {})"),
        ("textwrap.dedent(inspect.getsource(job)).encode()", "exec(data, globals()) or job"),
    ],
    ids=["cloudpickle", "marshal", "source"],
)
def test_a_function_runs_in_a_process_without_the_recorder(project, dump, load):
    project.write(
        app="""
        def make():
            job = lambda items: [items.pop()]
            return job
        def make_def():
            def job(items):
                def inner(): yield items.pop()
                return [*inner(), *map(lambda text: text.upper(), [items.pop() for _ in "ab"])]
            return job
        """,
        test_app=f"""
        import app, cloudpickle, inspect, marshal, subprocess, sys, textwrap
        worker = "import marshal, pickle, sys, types; data = sys.stdin.buffer.read(); print(({load})([*'abc']))"
        for job in app.make(), app.make_def():
            subprocess.run([sys.executable, "-I", "-c", worker], input={dump}, check=True)
        """,
    )
    recording = project.record(functions="pop")
    assert (recording.tree, recording.process.stdout) == ("make make_def", "['c']\n['c', 'B', 'A']\n")


def test_long_and_deep_statements_are_recorded(project):
    branches = "".join(f"    elif db.is_{number}(): pass\n" for number in range(100))
    loops = "".join(f"{'    ' * depth}for _ in db.rows():\n" for depth in range(1, 16))
    chain = "db" + ".next()" * 40
    project.write(
        app=f"def run(db):\n    if not db: pass\n{branches}{loops}{'    ' * 16}{chain}",
        test_app="import app, unittest.mock; app.run(unittest.mock.MagicMock())",
    )
    recording = project.record()
    assert (recording.tree, recording.gaps) == ("run(is_0~ rows~)", [])


def test_declarations_keep_their_meaning_in_both_copies_of_a_body(project):
    project.write(
        app="""
        total = 0
        def run(db):
            count = 0
            def step():
                nonlocal count
                if db:
                    global total
                count += db.one(); total += db.one()
            for _ in range(3000): step()
            return count
        """,
        test_app="""
        import app
        class Fake:
            def one(self): return 1
        assert app.run(Fake()) == app.total == 3000
        """,
    )
    assert project.record().tree.startswith("run(step(one~ one~) ")


@pytest.mark.parametrize("broadly", [{}, {"repeats_max": 20}])
def test_an_audit_hook_still_guards_and_is_not_recorded(project, broadly):
    project.write(
        store="def save(): pass\ndef forbidden(): yield 'shop.erase'",
        app="""
        import store, sys
        def guard(event, args):
            if event in store.forbidden(): raise PermissionError(event)
        sys.addaudithook(guard)
        sys.addaudithook(hook=lambda event, args: store.save())
        def run():
            store.save()
            sys.audit("shop.erase")
        """,
        test_app="""
        import app
        for _ in range(2):
            try: app.run()
            except PermissionError as error: print(error)
        """,
    )
    recording = project.record(files="app store", functions="run save guard", **broadly)
    assert (recording.process.stdout, recording.process.stderr) == ("shop.erase\n" * 2, "")
    assert (recording.tree, recording.gaps) == ("run!PermissionError(save) run!PermissionError(save)", [])
