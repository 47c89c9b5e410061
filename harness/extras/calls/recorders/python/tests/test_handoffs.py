"""A call belongs to the code that asked for it, and happens when its work does."""

import pytest

STORE = "class Store:\n    def save(self, item=0): pass"
STAND_INS = {
    "real": ("db = store.Store()", "save"),
    "subclass": ("class Fake(store.Store):\n    def save(self, item): pass\ndb = Fake()", "save~"),
    "closure": ("db = store.Store(); db.save = (lambda seen: lambda item, *, x=1: seen.append(x))([])", "save~"),
    "mock": ("db = store.Store(); db.save = Mock()", "save~"),
    "side effect": ("db = Mock(**{'save.side_effect': lambda item: 1})", "save~"),
    "real side effect": ("db = Mock(**{'save.side_effect': store.Store().save})", "save"),
    "autospec": ("db = create_autospec(store.Store)()", "save~"),
    "spy": ("db = Mock(wraps=store.Store())", "save"),
}


@pytest.mark.parametrize("files", ["app store", "app store helper"])
@pytest.mark.parametrize("kind", STAND_INS)
def test_a_function_that_is_passed_on_is_one_call_with_its_own_name(project, kind, files):
    set_up, expected = STAND_INS[kind]
    project.write(
        store=STORE,
        helper="def attempt(action, *args): return action(*args)",
        app="""
        import functools, helper
        from concurrent.futures import ThreadPoolExecutor
        def run(db):
            helper.attempt(db.save, 1)
            with ThreadPoolExecutor() as pool: pool.submit(functools.partial(db.save, 2)).result()
            db.save(3)
        """,
        test_app=f"import app, store\nfrom unittest.mock import *\n{set_up}\napp.run(db)",
    )
    recording = project.record(files=files, functions="save")
    assert (recording.tree, recording.gaps) == (f"run(attempt({expected}) {expected} {expected})", [])


def test_a_fake_that_is_passed_on_keeps_its_identity_signature_and_errors(project):
    project.write(
        app="async def run(db, use): await use(db.save)",
        test_app="""
        import app, asyncio, inspect, types
        async def fake(item, flag=True): raise KeyError(item, flag)
        async def use(function):
            assert function is fake and inspect.iscoroutinefunction(fake)
            assert str(inspect.signature(fake)) == "(item, flag=True)"
            try: await function(1)
            except KeyError as error: assert error.args == (1, True)
        asyncio.run(app.run(types.SimpleNamespace(save=fake), use))
        """,
    )
    assert project.record(functions="save").tree == "run(use~(save~!KeyError))"


def test_a_fake_is_restored_after_its_test(project):
    project.write(
        app="def run(db): return list(map(db.save, [1]))",
        test_app="""
        import app, types
        def fake(item): pass
        code = fake.__code__
        def test_one(): app.run(types.SimpleNamespace(save=fake))
        def test_two(): assert fake.__code__ is code and not vars(fake); test_one()
        """,
    )
    assert project.record("-m", "pytest", functions="save").tree == "run(save~) run(save~)"


@pytest.mark.parametrize("job", ["db.save", "lambda: db.save()", "work"])
def test_a_function_that_runs_out_of_sight_is_a_gap_of_the_call_that_passed_it(project, job):
    project.write(
        store=STORE,
        app=f"""
        jobs = []
        def run(db, is_at_once):
            def work(): db.save()
            jobs.append({job})
            if is_at_once: jobs.pop()()
        def other(db): pass
        """,
        test_app="import app, store, sys; app.run(store.Store(), 'now' in sys.argv); app.other(0)",
    )
    recording = project.record(files="app store", functions="save")
    assert recording.unfollowed == ["run save"]
    assert recording.gaps[0]["reason"].startswith("app.py:4 ")
    assert project.record("test_app.py", "now", files="app store", functions="save").gaps == []


def test_a_function_that_is_only_mentioned_or_skips_its_call_is_no_gap(project):
    project.write(
        store=STORE,
        app="""
        import asyncio
        def run(db):
            def work():
                if not db: db.save()
            db.save
            asyncio.run(asyncio.to_thread(work))
        """,
        test_app="import app, store; app.run(store.Store())",
    )
    assert project.record(files="app store", functions="save").gaps == []


def test_jobs_in_a_thread_queue_belong_to_their_senders(project):
    project.write(
        store=STORE,
        limiter="""
        import queue, threading
        jobs = queue.Queue()
        def work():
            while True: action, done = jobs.get(); action(); done.set()
        def limit(action): done = threading.Event(); jobs.put((action, done)); done.wait()
        threading.Thread(target=work, daemon=True).start()
        """,
        app="import limiter\ndef first(db): limiter.limit(db.save)\ndef second(db): limiter.limit(lambda: db.save())",
        test_app="import app, store; app.first(store.Store()); app.second(store.Store())",
    )
    recording = project.record(files="app store", functions="save")
    assert (recording.tree, recording.gaps) == ("first(limit(save)) second(save)", [])


def test_a_worker_that_the_first_caller_started_serves_each_caller(project):
    project.write(
        store=STORE,
        app="""
        import asyncio
        class Writer:
            jobs = None
            async def write(self, db):
                if not self.jobs: self.jobs = asyncio.Queue(); self.task = asyncio.create_task(self.work())
                done = asyncio.Future()
                await self.jobs.put((db, done)); await done
            async def work(self):
                while True: db, done = await self.jobs.get(); db.save(); done.set_result(1)
        """,
        test_app="""
        import app, asyncio, store
        async def main(writer): await asyncio.gather(*[writer.write(store.Store()) for _ in range(3)])
        asyncio.run(main(app.Writer()))
        """,
    )
    tree = project.record(files="app store", functions="write save").tree
    assert tree == "write(work!CancelledError save) write(save) write(save)"


def test_plain_data_and_a_drawn_consumer_do_not_change_the_parent(project):
    project.write(
        store=STORE,
        app="""
        import queue
        jobs = queue.Queue()
        def add(item): jobs.put(item)
        def drain(db): jobs.get(); db.save()
        """,
        test_app="""
        import app, store, threading
        for item in 1, print:
            thread = threading.Thread(target=app.add, args=[item]); thread.start(); thread.join()
            app.drain(store.Store())
        """,
    )
    assert project.record(files="app store", functions="drain save").tree == "add drain(save) add drain(save)"


@pytest.mark.parametrize(
    "start",
    [
        "threading.Timer(0.02, db.send).start()",
        "asyncio.create_task(later(db))",
        "asyncio.get_running_loop().call_soon(db.send)",
    ],
)
def test_background_work_knows_when_it_was_handed_off(project, start):
    project.write(
        app=f"""
        import asyncio, threading
        async def later(db): db.send()
        async def run(db):
            db.before(); {start}; db.after()
            while not db.send.called: await asyncio.sleep(0.001)
        """,
        test_app="import app, asyncio, unittest.mock; asyncio.run(app.run(unittest.mock.Mock()))",
    )
    recording = project.record(functions="send")
    work = recording["later" if "later" in start else "send"]
    assert recording["before"]["end"] < work.get("handedOff", work["start"]) < recording["after"]["start"]
    assert "handedOff" not in recording["after"]


def record_coroutines(project, body):
    project.write(
        app=f"import asyncio\nasync def run(db, spawn):\n    {body}",
        test_app="import app, asyncio, unittest.mock as mock; asyncio.run(app.run(mock.AsyncMock(), mock.Mock()))",
    )
    return project.record()


@pytest.mark.parametrize(
    ("body", "tree"),
    [
        ("db.a(); await db.b()", "a~? b~"),
        ("a = db.a(); await db.b()", "a~? b~"),
        ("a = db.a(); await db.b(); await a", "b~ a~"),
        ("a = db.a(); await db.b(); asyncio.create_task(a).cancel()", "b~ a~..."),
        ("a = db.a(); spawn(a)", "spawn~ a~..."),
        ("await asyncio.gather(db.a(), db.b())", "a~ b~"),
    ],
)
def test_a_coroutine_is_sent_when_something_starts_it(project, body, tree):
    assert record_coroutines(project, body).tree == f"run({tree})"


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ("asyncio.create_task(db.a()); await asyncio.sleep(0); await db.b()", "never"),
        ("task = asyncio.ensure_future(db.a()); await asyncio.sleep(0); await db.b()", "never"),
        ("task = asyncio.create_task(db.a()); await asyncio.sleep(0); await db.b(); await task", "late"),
        ("task = asyncio.create_task(db.a()); await asyncio.wait([task]); await db.b()", "in time"),
        ("db.task = asyncio.create_task(db.a()); await db.task; await db.b()", "unknown"),
    ],
)
def test_the_first_use_of_a_task_is_recorded_even_if_it_has_finished(project, body, expected):
    recording = record_coroutines(project, body)
    time, next_start = recording["a"].get("awaited", "unknown"), recording["b"]["start"]
    assert recording["a"]["end"] < next_start
    assert expected == (
        "never" if not time else time if time == "unknown" else "late" if time > next_start else "in time"
    )


def test_a_statement_is_recorded_where_it_runs_and_not_where_it_is_prepared(project):
    project.write(
        app="""
        async def run(db):
            await db.prepare("DELETE FROM loans")
            insert = await db.prepare("INSERT INTO loans VALUES ($1)")
            query = await db.text("SELECT 1")
            await db.execute(query); await insert.get_parameters(); await insert.fetch(1)
        """,
        test_app="import app, asyncio, unittest.mock; asyncio.run(app.run(unittest.mock.AsyncMock()))",
    )
    calls = project.record().calls
    assert not {"prepare", "text"} & {call["name"] for call in calls}
    statements = [(call["name"], call["statement"]) for call in calls if "statement" in call]
    assert statements == [("execute", "SELECT 1"), ("fetch", "INSERT INTO loans VALUES ($1)")]


def test_a_fake_that_is_passed_on_keeps_its_signature(project):
    project.write(
        app="import inspect\ndef run(send): return str(inspect.signature(send))",
        test_app="import app\ndef fake(to: str, n=1) -> int: pass\nprint(app.run(fake))",
    )
    assert project.record(functions="run send").process.stdout == "(to: str, n=1) -> int\n"
