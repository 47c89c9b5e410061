"""Starts recording in this process."""

import atexit
import os

from . import concurrency, loading, mocks, queues, runners, web
from .audit_hooks import watch_audit_hooks
from .calls import restart_after_fork, write_open_calls
from .output import output

PATCHES: dict[str, loading.Patch] = {
    "_pytest.config": runners.patch_pytest_config,
    "_pytest.assertion.rewrite": loading.patch_assertion_rewriter,
    "unittest": runners.patch_unittest,
    "unittest.async_case": runners.patch_async_unittest,
    "unittest.mock": mocks.patch_mock,
    "django.core.management": runners.patch_django_commands,
    "threading": concurrency.patch_threading,
    "concurrent.futures.thread": concurrency.patch_thread_pool,
    "asyncio": concurrency.patch_asyncio,
    "queue": queues.patch_queue,
    "subprocess": concurrency.patch_subprocess,
    "django.core.handlers.base": web.patch_django,
    "http.client": web.patch_http_client,
    "httpx._client": web.patch_httpx,
    "aiohttp.client": web.patch_aiohttp,
    "runpy": loading.patch_compile,
    "coverage.execfile": loading.patch_compile,
    "typeguard._decorators": loading.patch_compile,
}


def start_recording() -> None:
    output.flush()
    loading.watch_imports(PATCHES)
    loading.watch_main_script()
    watch_audit_hooks()
    atexit.register(mocks.release_fakes)
    atexit.register(write_open_calls)
    atexit.register(loading.report_unrecorded_files)
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=restart_after_fork)
