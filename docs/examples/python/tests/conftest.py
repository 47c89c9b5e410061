"""Starts the services under OpenTelemetry. PostgreSQL and Redis must be running."""

import os
import socket
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager

import django
import pytest
import requests
from django.core.management import call_command

os.environ["DJANGO_SETTINGS_MODULE"] = "boxoffice.settings"
django.setup()

GUNICORN = ["opentelemetry-instrument", "gunicorn", "boxoffice.wsgi", "--no-control-socket", "--threads=4", "--bind"]
CELERY = ["opentelemetry-instrument", "celery", "--app=boxoffice.celery", "worker", "--concurrency=2"]
TRAEFIK = [
    "traefik",
    "--global.checknewversion=false",
    "--global.sendanonymoususage=false",
    "--providers.file.filename=routes.yml",
]


@pytest.fixture(scope="session")
def base_url() -> Iterator[str]:
    load_sample_data()
    bookings, proxy = free_address(), free_address()
    payments = os.environ.get("PAYMENTS_ADDRESS") or free_address()
    payments_url = os.environ.get("PAYMENTS_URL", f"http://{payments}")  # --proxy sets it.
    traefik = [*TRAEFIK, f"--entrypoints.web.address={proxy}"]
    if endpoint := os.environ.get("OTEL_EXPORTER_OTLP_ENDPOINT"):
        traefik.append(f"--tracing.otlp.http.endpoint={endpoint}/v1/traces")
    with ExitStack() as stack:
        stack.enter_context(service("worker", CELERY, C_FORCE_ROOT="1"))
        stack.enter_context(service("payments", [*GUNICORN, payments]))
        stack.enter_context(service("bookings", [*GUNICORN, bookings], PAYMENTS_URL=payments_url))
        wait_until(lambda: is_healthy(payments) and is_healthy(bookings))
        stack.enter_context(service("traefik", traefik, BOOKINGS_URL=f"http://{bookings}"))
        wait_until(lambda: is_healthy(proxy))
        yield f"http://{proxy}"


@contextmanager
def service(name: str, command: list[str], **variables: str) -> Iterator[None]:
    """Runs a process that inherits the OTEL_* variables."""
    env = {
        "OTEL_TRACES_EXPORTER": "none",  # asdrawn turns it on.
        **os.environ,
        **variables,
        "PYTHONPATH": ".",
        "OTEL_SERVICE_NAME": name,
        # The default, gRPC, is not safe in servers that fork, as Gunicorn and Celery do.
        "OTEL_EXPORTER_OTLP_PROTOCOL": "http/protobuf",
        "OTEL_METRICS_EXPORTER": "none",
        "OTEL_LOGS_EXPORTER": "none",
    }
    with subprocess.Popen(command, env=env) as process:
        try:
            yield
        finally:
            process.terminate()  # Unlike kill, this lets the service export its last spans.


def load_sample_data() -> None:
    from bookings.models import Event
    from bookings.services import cache

    call_command("migrate", run_syncdb=True, verbosity=0)
    for pk, seats in [(11, 1000), (12, 1000), (13, 0)]:
        Event.objects.update_or_create(pk=pk, defaults={"name": f"Concert {pk}", "seats_left": seats})
    cache.set("session:s001", 1)


def free_address() -> str:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return f"127.0.0.1:{server.getsockname()[1]}"


def is_healthy(address: str) -> bool:
    try:
        return requests.get(f"http://{address}/healthz", timeout=30).ok
    except requests.RequestException:
        return False


def wait_until(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.2)
