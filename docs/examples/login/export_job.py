"""Exports the accounts. The job has no instrumentation, and reads its base URLs from the environment."""

import base64
import json
import os
from urllib.parse import urlencode
from urllib.request import Request, urlopen

PROVIDER_URL = os.environ["PROVIDER_URL"]
APP_URL = os.environ["APP_URL"]
CREDENTIALS = "Basic " + base64.b64encode(b"export:example-secret-of-the-job").decode()


def call(url: str, authorization: str, form: dict[str, str] | None = None) -> bytes:
    data = None if form is None else urlencode(form).encode()
    with urlopen(Request(url, data, {"Authorization": authorization})) as response:
        return response.read()


def export_accounts() -> list[str]:
    grant = json.loads(call(f"{PROVIDER_URL}/token", CREDENTIALS, {"grant_type": "client_credentials"}))
    token = grant["access_token"]
    accounts = json.loads(call(f"{APP_URL}/api/accounts", f"Bearer {token}"))
    if os.environ.get("BUG") != "no-revocation":
        call(f"{PROVIDER_URL}/token/revocation", CREDENTIALS, {"token": token})
    return accounts


if __name__ == "__main__":
    print(f"exported {len(export_accounts())} accounts")
