"""Which calls are recorded, and with which fields."""


def test_bodies_are_chosen_by_file_or_name(project):
    project.write(
        app="""
        import other
        def run(): helper(); drawn(); other.named(); other.unnamed()
        def helper(): drawn()
        def drawn(): pass
        """,
        other="def named(): pass\ndef unnamed(): pass",
        test_app="import app; app.run()",
    )
    recording = project.record(functions="drawn named")
    assert recording.tree == "run(helper(drawn) drawn named)"
    expected = {"file": "other.py", "line": 1, "callerFile": "app.py", "callerLine": 2, "module": "other.py"}
    assert expected.items() <= recording["named"].items()


def test_a_function_of_a_stub_library_is_a_mock(project):
    project.write(
        app="def run(store): store.put()",
        pretend="def recorder(): return lambda: None",
        test_app="import app, pretend, types; app.run(types.SimpleNamespace(put=pretend.recorder()))",
    )
    assert project.record(files="app").tree == "run(put~)"


def test_every_kind_of_mock_is_seen_at_its_call_site(project):
    project.write(
        store="""
        class Store:
            def put(self): pass
        def a(): pass
        def b(): pass
        def c(x): pass
        def d(): pass
        """,
        app="""
        import store
        from store import b as renamed, c
        class Service:
            def run(self, fake, specced):
                store.a(); renamed(); c(1); store.d(); fake.get(); specced.put(); self.helper()
            def helper(self): pass
        """,
        test_app="""
        from unittest.mock import Mock, create_autospec, patch
        import app, store
        class Fake:
            def get(self): pass
        store.a, app.renamed, app.c, store.d = Mock(), lambda: 1, [].append, create_autospec(store.d)
        with patch.object(app.Service, "helper"):
            app.Service().run(Fake(), Mock(spec=store.Store))
        """,
    )
    recording = project.record(files="app store")
    assert recording.tree == "run(a~ b~ c~ d~ get~ put~ helper~)"
    assert [recording[name]["owners"] for name in ("get", "put", "helper")] == [["Fake"], ["Store"], ["Service"]]
    assert recording["b"]["module"] == "store.py"
    assert "file" not in recording["a"]


def test_a_mock_knows_the_class_that_it_stands_for(project):
    project.write(
        store="class Gateway:\n    def charge(self): pass\n    def refund(self): pass",
        app="""
        import store
        class Shop:
            def __init__(self): self.a = store.Gateway()
            def buy(self): self.a.charge()
            def undo(self): self.a.refund()
        """,
        test_app="""
        from unittest.mock import patch
        import app
        with patch("store.Gateway.charge"): app.Shop().buy()
        with patch("store.Gateway"): app.Shop().undo()
        """,
    )
    recording = project.record()
    assert recording.tree == "Shop buy(charge~) Shop(Gateway~) undo(refund~)"
    assert recording["charge"]["owners"] == recording["refund"]["owners"] == ["Gateway"]


def test_a_drawn_mock_that_a_library_calls_is_recorded_once(project):
    project.write(
        app="import asyncio\nasync def run(app): await asyncio.to_thread(app.store.save); app.store.save()",
        test_app="import app, asyncio, unittest.mock; asyncio.run(app.run(unittest.mock.Mock()))",
    )
    recording = project.record(functions="save")
    assert recording.tree == "run(save~ save~)"
    assert recording["save"]["receiver"] == ["app", "store"]


def test_spies_and_decorated_functions_are_one_real_call(project):
    project.write(
        store="""
        import functools
        def twice(function):
            def wrapper(*args):
                function(*args)
                return function(*args)
            return wrapper
        @twice
        def a(): inner()
        @functools.cache
        def b(): pass
        def c(): pass
        def d(): pass
        def inner(): pass
        """,
        app="import store\ndef run(): store.a(); store.b(); store.c(); store.d()",
        test_app="""
        from unittest.mock import Mock, create_autospec
        import app, store
        store.c, store.d = Mock(wraps=store.c), create_autospec(store.d, side_effect=store.d)
        app.run()
        """,
    )
    recording = project.record(files="app store", functions="inner")
    assert recording.tree == "twice run(a(inner inner) b c d)"
    assert {call["file"] for call in recording["run"]["children"]} == {"store.py"}


def test_a_function_that_calls_its_namesake_is_two_calls(project):
    project.write(
        app="import cache\ndef run(): cache.save()",
        cache="import store\ndef save(): store.save()",
        store="def save(): pass",
        test_app="import app; app.run()",
    )
    assert project.record(files="app store", objects="cache").tree == "run(save(save))"


def test_constructors_have_the_class_name_and_owners_cover_inheritance(project):
    project.write(
        models="""
        from dataclasses import dataclass
        @dataclass
        class Plain:
            x: int
        @dataclass
        class Checked:
            def __post_init__(self): pass
        class Base:
            def __init__(self): pass
            def save(self): pass
        class Child(Base):
            def __init__(self): super().__init__()
        """,
        app="from models import *\ndef run(): Plain(1); Checked(); Child().save()",
        test_app="import app; app.run(); app.Child()",
    )
    recording = project.record(files="app models")
    assert recording.tree == "run(Plain Checked Child(__init__) save) Child(__init__)"
    assert recording["save"]["owners"] == ["Base", "Child"]
    assert (recording["Plain"]["file"], recording["Plain"]["line"]) == ("models.py", 3)


def test_libraries_and_statements_are_recorded_but_collections_and_arguments_are_not(project):
    project.write(
        app="""
        import math, sqlite3
        from collections import UserDict
        def run(tools, secret):
            tools.append(math.floor(1.5)); UserDict().get(secret); secret.upper()
            cursor = sqlite3.connect(":memory:").cursor()
            cursor.execute("create table users (name)")
            cursor.execute("insert into users values (?)", [secret])
        """,
        test_app="import app; app.run([], 'hunter2')",
    )
    recording = project.record(objects="tools", functions="get")
    assert recording.tree == "run(connect cursor execute execute)"
    assert {call["library"] for call in recording["run"]["children"]} == {"sqlite3"}
    assert recording.calls[-1]["statement"] == "insert into users values (?)"
    assert "hunter2" not in str(recording.calls)


def test_a_statement_may_begin_with_comments(project):
    project.write(
        app="""
        import sqlite3
        def run():
            cursor = sqlite3.connect(":memory:").cursor()
            cursor.execute("-- users\\n/* once */ create table users (name)")
            cursor.execute("-- delete from users")
        """,
        test_app="import app; app.run()",
    )
    assert ["statement" in call for call in project.record().calls[-2:]] == [True, False]


def test_open_is_a_library_call_in_a_participant_or_where_it_is_drawn(project):
    project.write(
        app="import other\ndef run(): open(__file__).close(); other.read()",
        other="def read(): open(__file__).close()",
        test_app="import app; app.run()",
    )
    assert project.record().tree == "run(open close)"
    recording = project.record(functions="open")
    assert recording.tree == "run(open close open)"
    assert {call["library"] for call in recording["run"]["children"]} == {"io"}


def test_an_error_ends_its_call_wherever_it_is_caught(project):
    project.write(
        app="""
        import contextlib, sys
        def attempt(action):
            with contextlib.suppress(KeyError): action()
        def run(bad, good):
            try: bad.a()
            except KeyError: good.b()
            with contextlib.suppress(KeyError): [bad.c() for _ in "x"]
            attempt(lambda: bad.d())
            with contextlib.suppress(KeyError): list(bad.e() for _ in "x")
            good.f(good.g())
            if bad.h(): pass
        def leave(): sys.exit(0)
        """,
        test_app="""
        from unittest.mock import Mock
        import app
        try: app.run(Mock(**{f"{name}.side_effect": KeyError for name in "acdeh"}), Mock())
        except KeyError: app.leave()
        """,
    )
    expected = (
        "run!KeyError(a~!KeyError b~ c~!KeyError attempt(action!KeyError(d~!KeyError))"
        " e~!KeyError g~ f~ h~!KeyError) leave"
    )
    assert project.record().tree == expected


def test_a_generator_is_the_parent_only_of_its_own_calls(project):
    project.write(
        store="""
        from contextlib import contextmanager
        def rows(db):
            db.first(); yield
            db.second(); yield from [1]
        @contextmanager
        def transaction(db):
            db.begin()
            try: yield
            except KeyError: db.rollback()
        """,
        app="""
        import store
        def run(db):
            for _ in store.rows(db): db.use()
            with store.transaction(db):
                db.work(); raise KeyError
            db.last()
        """,
        test_app="import app, unittest.mock; app.run(unittest.mock.Mock())",
    )
    recording = project.record(files="app store")
    assert recording.tree == "run(rows(first~ second~) use~ use~ transaction(begin~ rollback~) work~ last~)"
    assert recording["transaction"]["end"] > recording["rollback"]["end"]
    assert recording["transaction"]["ranCallback"] and recording["rows"]["ranCallback"]


def test_a_missing_await_shows_in_the_times(project):
    project.write(
        store="""
        import asyncio
        async def save(db): await asyncio.sleep(0); await db.write()
        async def late(): await asyncio.sleep(0)
        async def never(): pass
        async def rows(db): yield await db.read()
        """,
        app="""
        import asyncio, store
        async def run(db):
            await store.save(db)
            task = asyncio.create_task(store.late())
            store.never()
            db.next()
            await asyncio.gather(task, db.bad(), return_exceptions=True)
            async for _ in store.rows(db): await db.use()
        """,
        test_app="""
        import app, asyncio, unittest.mock as mock
        asyncio.run(app.run(mock.AsyncMock(next=mock.Mock(), **{"bad.side_effect": KeyError})))
        """,
    )
    recording = project.record(files="app store")
    assert recording.tree == "run(save(write~) late never? next~ bad~!KeyError rows(read~) use~)"
    assert recording["save"]["end"] < recording["late"]["start"] < recording["next"]["end"] < recording["late"]["end"]
    assert recording.process.stderr == project.run("test_app.py").stderr != ""


def test_threads_and_pools_keep_the_caller_as_parent(project):
    project.write(
        store="def a(): pass\ndef b(): pass\ndef c(): pass",
        app="""
        import asyncio, threading, store
        from concurrent.futures import ThreadPoolExecutor
        pool = ThreadPoolExecutor(1)
        def first():
            thread = threading.Thread(target=store.a); thread.start(); thread.join()
            pool.submit(store.b).result()
        async def second():
            await asyncio.get_running_loop().run_in_executor(pool, store.b)
            await asyncio.to_thread(store.c)
        """,
        test_app="import app, asyncio; app.first(); asyncio.run(app.second()); app.pool.submit(app.store.c)",
    )
    assert project.record(files="app store").tree == "first(a b) second(b c) c"


def test_the_limit_is_a_gap_for_one_outermost_call(project):
    project.write(
        app="def run(n):\n    return sum([step() for _ in range(n)])\ndef step(): return 1",
        test_app="import app; assert app.run(9) == 9; app.run(2)",
    )
    recording = project.record(functions="step", calls_max=2)
    assert recording.tree == "run(step step) run(step step)"
    assert [gap["root"] for gap in recording.gaps] == [recording.roots[0]["id"]]


def test_a_broad_recording_has_helpers_and_few_repeats(project):
    project.write(
        app="def run():\n    for _ in range(3): step(); drawn()\ndef step(): pass\ndef drawn(): pass",
        test_app="import app; app.run(); app.run()",
    )
    recording = project.record(functions="drawn", repeats_max=2)
    assert recording.tree == " ".join(["run(step drawn step drawn drawn)"] * 2)


def test_an_undrawn_function_that_is_entered_again_is_a_call_of_its_own(project):
    project.write(
        app="""
        import oven
        def bake(batches):
            warm()
            if batches > 1: bake(batches - 1)
        def warm(): oven.heat()
        """,
        oven="def heat(): pass",
        test_app="import app; app.bake(2)",
    )
    assert project.record(files="app oven", functions="heat").tree == "bake(warm(heat) bake(warm(heat)))"
