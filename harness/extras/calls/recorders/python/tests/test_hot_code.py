"""Hot code that no diagram names stops being recorded, and nothing that a diagram names is lost."""

import pytest

ATLAS = """
def distance(n): return n
def search(n, db):
    if n == 4000: db.save()
def store(n, db):
    if n == 4000: db.execute("INSERT INTO routes VALUES (1)")
"""


def record(project, body, **plan):
    project.write(
        atlas=ATLAS,
        app=f"import atlas\ndef run(db):\n    {body}",
        test_app="import app, unittest.mock\nfor _ in 'ab': app.run(unittest.mock.Mock())",
    )
    return project.record(files="app atlas", functions="run save", **plan)


@pytest.mark.parametrize("prose", [[], ["app.py", "atlas.py"]])
def test_a_hot_function_stays_below_the_limit_and_is_recorded_again_in_the_next_run(project, prose):
    recording = record(project, "for n in range(50_000): atlas.distance(n)", proseFiles=prose)
    assert recording.gaps == []
    assert [20 <= len(root["children"]) <= 40 for root in recording.roots] == [True, True]


def test_a_hot_loop_stops_entering_the_recorder(project):
    project.write(
        atlas=ATLAS,
        app="import atlas\ndef run(n):\n    for step in range(n): atlas.distance(step)",
        test_app="""
        import app, sys
        entered = []
        sys.setprofile(lambda frame, event, _: event == "call" and entered.append(frame.f_code.co_name))
        app.run(50_000)
        assert entered.count("distance") == 50_000 and entered.count("enter") + entered.count("begin") < 2500
        """,
    )
    assert project.record(files="app atlas").tree.startswith("run(distance ")


def test_with_prose_an_undrawn_call_is_recorded_again_after_each_drawn_call(project):
    body = "for _ in range(30): [atlas.distance(n) for n in range(2000)]; db.save()"
    recording = record(project, body, calls_max=9999, proseFiles=["app.py"])
    assert recording.tree.count("distance save~") == 60
    assert recording.tree.count("save~ distance") == 58


@pytest.mark.parametrize(("function", "rare"), [("search", "save"), ("store", "execute")])
def test_a_rare_drawn_call_or_statement_in_a_hot_function_keeps_its_sender(project, function, rare):
    recording = record(project, f"for n in range(5000): atlas.{function}(n, db)")
    assert recording.tree.count(f"{function}({rare}~)") == 2
    assert recording.gaps == []


def test_with_known_entries_only_the_calls_in_and_around_a_run_are_recorded(project):
    project.write(
        atlas="def distance(): pass\ndef visit(db): db.log(); distance(); plan(db)\ndef plan(db): db.log(); db.save()",
        app="import atlas\ndef main(db): db.save(); atlas.distance(); atlas.visit(db)",
        test_app="import app, unittest.mock; app.main(unittest.mock.Mock())",
    )
    recording = project.record(files="app atlas", functions="plan save", entries=["plan"])
    assert recording.tree == "main(visit(plan(log~ save~)))"


def test_a_recording_has_the_site_of_each_call_and_nothing_inside_a_repeated_call_that_it_cuts(project):
    project.write(
        app="""
        import stock
        def order(): reserve_all()
        def reserve_all():
            for n in range(3000): stock.reserve(n)
        """,
        stock="import mail\ndef reserve(n):\n    if n in (1, 3, 2999): mail.warn()",
        mail="def warn(): pass",
        test_app="import app\napp.order()",
    )
    recording = project.record(files="app stock mail", repeats_max=2)
    assert recording.tree == "order(reserve_all(reserve reserve(warn)))"
    assert [call.get("callerLine") for call in recording.calls] == [None, 2, 4, 4, 3]
    # A call that ends while hot code is turned off is marked too.
    assert recording.cut == ["reserve_all", "order"]
