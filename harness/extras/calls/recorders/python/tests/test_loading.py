"""Other libraries' import hooks, and installed copies."""

import pytest

TYPED = """
import store
{decorator}
def run(count: int): store.save()
"""
CHECKS_TYPES = """
from shop import app
app.run(1)
try: app.run("one")
except Exception: pass
else: raise AssertionError("the hook did not check the type")
"""


@pytest.mark.parametrize(
    ("hook", "decorator"),
    [
        ("import beartype.claw; beartype.claw.beartype_package('shop')", ""),
        ("import typeguard; typeguard.install_import_hook('shop')", ""),
        ("", "import typeguard\n@typeguard.typechecked"),
    ],
    ids=["beartype", "typeguard", "typechecked"],
)
def test_a_type_checker_and_the_recorder_both_work(project, hook, decorator):
    project.write(shop__app=TYPED.format(decorator=decorator), store="def save(): pass", test_app=hook + CHECKS_TYPES)
    for _ in "without bytecode files", "with them":
        recording = project.record(files="shop/app store", functions="run save")
        assert [call["name"] for call in recording.calls if call.get("callerFile") and "file" in call] == ["save"]
        assert (recording["save"]["parent"]["name"], recording.gaps) == ("run", [])
    assert project.run("test_app.py").returncode == 0


def test_a_hook_for_another_package_leaves_the_project_and_libraries_recorded(project):
    project.write(
        app="import asyncio\ndef run(db): asyncio.run(asyncio.to_thread(getattr(db, 'save')))",
        test_app="""
        import beartype.claw; beartype.claw.beartype_package("other")
        import app, flask, unittest.mock
        site = flask.Flask("site")
        site.get("/", endpoint="index")(lambda: app.run(unittest.mock.Mock()) or "")
        site.test_client().get("/")
        """,
    )
    assert project.record(functions="save").tree == "[server GET / 200](run(save~))"


def test_a_pytest_plugin_is_recorded_and_keeps_its_assertion_messages(project):
    project.write(app="def run(n): assert n == 2", test_app="import app\ndef test_it(): app.run(1)")
    recording = project.record("-m", "pytest", "-p", "app", status=1)
    assert (recording.tree, recording.gaps) == ("run!AssertionError", [])
    assert "assert 1 == 2" in recording.process.stdout


def install(project, *modules):
    for module in modules:
        path = project.root / "venv/site-packages" / f"{module}.py"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("def run(): pass")


@pytest.mark.parametrize("module", ["shop/app", "app"])
def test_an_installed_copy_that_runs_in_place_of_the_source_is_a_gap(project, module):
    install(project, module)
    project.write(test_app=f"from {module.replace('/', '.')} import run; run()")
    recording = project.record(files=f"src/{module}", path=["venv/site-packages"])
    assert [gap["file"] for gap in recording.gaps if "installed copy" in gap["reason"]] == [f"src/{module}.py"]


@pytest.mark.parametrize("imported", ["shop.oven.types", "shop.core"])
def test_a_library_whose_path_ends_like_a_project_file_is_no_copy(project, imported):
    install(project, "oven/types")
    project.write(shop__core="", shop__oven__types="", test_app=f"import oven.types, {imported}")
    assert project.record(files="shop/oven/types", path=["venv/site-packages"]).gaps == []


@pytest.mark.parametrize("linked", ["shop", "shop/app.py"])
def test_a_link_from_site_packages_to_the_source_is_the_source(project, linked):
    project.write(src__shop__app="def run(): pass", test_app="import shop.app; shop.app.run()")
    link = project.root / "venv/site-packages" / linked
    link.parent.mkdir(parents=True)
    link.symlink_to(project.root / "src" / linked)
    recording = project.record(files="src/shop/app", path=["venv/site-packages"])
    assert (recording["run"]["file"], recording.gaps) == ("src/shop/app.py", [])


def test_a_library_that_the_recorder_patches_may_be_the_project(project):
    project.write(
        aiohttp__client="import store\nclass ClientSession:\n    def close(self): store.save()",
        store="def save(): pass",
        test_app="from aiohttp.client import ClientSession; ClientSession().close()",
    )
    (project.root / "aiohttp/__init__.py").touch()
    recording = project.record(files="aiohttp/client store")
    assert (recording.tree, recording.gaps) == ("close(save)", [])


def test_a_file_that_is_compiled_outside_the_import_system_is_a_gap(project):
    project.write(
        app="def run(): pass",
        test_app="""
        import sys, types
        app = sys.modules["app"] = types.ModuleType("app")
        app.__file__ = "app.py"
        exec(open("app.py").read(), vars(app))
        """,
    )
    assert [gap["file"] for gap in project.record().gaps if "bypasses recording" in gap["reason"]] == ["app.py"]
