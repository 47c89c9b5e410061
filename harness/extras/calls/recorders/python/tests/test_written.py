"""Calls as they are written, and handlers by their registration."""

BUS = """
    class Bus:
        handlers = {}
        def on(self, name, handler): self.handlers[name] = handler
        def route(self, name): return lambda handler: self.on(name, handler) or handler
        def call(self, name, *args, **options): return self.handlers[name](*args)
        def submit(self, job): pass
    def run(day): return day
"""
APP = """
    from bus import Bus, run as dump_run
    bus = Bus()
    bus.on("Rooms:assign", lambda guest: 1 / guest)
    @bus.route("/keys")
    def issue(): pass
    class Desk:
        bus, day = bus, 1
        def check_in(self, guest):
            self.bus.call("Rooms:assign", guest, topic='it\\'s', wait=1 + 1)
            self.bus.call("/keys")
            dump_run(f"day-{self.day}")
            self.bus.submit(issue)
            for one in sorted([1, 2, 3, 4], key=lambda one: one):
                self.note("seen", one)
            self.note("left", self.day)
        def note(self, kind, value): pass
"""
ASSIGN = r"bus.call('Rooms:assign', guest, topic='it\'s', wait=…)"


def record(project, guest=1, **plan):
    project.write(bus=BUS, app=APP, test_app=f"import app; app.Desk().check_in({guest})")
    return project.record(**plan)


def texts(recording):
    calls = recording["check_in"]["children"]
    return [call["written"] for call in calls if call.get("written")]


def registrations(recording):
    return {call["name"]: call["registration"] for call in recording.calls if call.get("registration")}


def test_a_broad_recording_has_calls_as_written_and_a_repeat_limit_for_each_literal(project):
    recording = record(project, files="app bus", repeats_max=2)
    notes = ["note('seen', one)", "note('seen', one)", "note('left', day)"]
    assert texts(recording) == [ASSIGN, "bus.call('/keys')", "dump_run('day-*')", "bus.submit(issue)", *notes]
    assert registrations(recording) == {"<anonymous>": "bus.on('Rooms:assign', …)", "issue": "bus.route('/keys')"}


def test_a_drawn_alias_word_of_a_literal_or_argument_is_recorded_in_any_file(project):
    recording = record(project, files="", functions="check_in assign dump_run issue")
    assert texts(recording) == [ASSIGN, "dump_run('day-*')", "bus.submit(issue)"]
    assert recording["run"]["written"] == "dump_run('day-*')"


def test_a_handler_is_recorded_if_its_registration_is_drawn(project):
    assert list(registrations(record(project, files="", functions="on route"))) == ["<anonymous>", "issue"]


def test_other_handlers_are_left_out(project):
    assert registrations(record(project, files="", functions="check_in")) == {}


def test_a_lambda_ends_with_its_error(project):
    recording = record(project, guest=0, files="", functions="on", status=1)
    assert recording["<anonymous>"]["error"] == "ZeroDivisionError"
