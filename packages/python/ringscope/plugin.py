"""The plugin for pytest. It does nothing until a test uses its fixture, or `ringscope = true` is set."""

from __future__ import annotations

import gc
import os
import sys
from collections.abc import Generator, Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit
from urllib.request import getproxies_environment

import pytest

from . import RingscopeError, Server

_SERVER = pytest.StashKey[Server]()
# The running test, if its changes will be undone, and the server's activity until it began.
_TEST = pytest.StashKey["tuple[pytest.Item, str]"]()

# `ringscope shake` loads a plugin of its own by PYTHONPATH, which the command may have replaced.
if _hooks := os.environ.get("RINGSCOPE_SHAKE_HOOKS"):
    sys.path.append(_hooks)
    pytest_plugins = ["ringscope_shake"]


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addini("ringscope", "start Ringscope before conftest.py is imported", type="bool", default=False)
    parser.addini("ringscope_options", "options of `ringscope serve`", type="args", default=[])


def pytest_load_initial_conftests(early_config: pytest.Config) -> None:
    if early_config.getini("ringscope"):
        try:
            _start(early_config)
        except RingscopeError as error:
            raise pytest.UsageError(str(error)) from None


@pytest.fixture(scope="session")
def ringscope(pytestconfig: pytest.Config) -> Server:
    """The server of this worker, which new boto3 clients use. Each test's changes to it are undone after that test."""
    if _SERVER not in pytestconfig.stash:
        if endpoint := _endpoint_of_early_client():
            pytest.fail(
                f"A DynamoDB client was created before Ringscope started, so it would send its requests to {endpoint}. "
                "Add `ringscope = true` to pytest's configuration, or create the client in a fixture.",
                pytrace=False,
            )
        try:
            _start(pytestconfig)
        except RingscopeError as error:
            raise pytest.fail.Exception(str(error), pytrace=False) from None
    return pytestconfig.stash[_SERVER]


@pytest.fixture(autouse=True)
def _ringscope_undo(request: pytest.FixtureRequest) -> Iterator[None]:
    """As a plugin's autouse fixture, this runs after all fixtures of wider scopes, and before the test's own."""
    server = request.config.stash.get(_SERVER, None)
    if server and ("ringscope" in request.fixturenames or request.config.getini("ringscope")):
        before = _waiting_rules(server)
        server.tell("snapshot before-test")
        request.config.stash[_TEST] = (request.node, _activity(server))
        yield
        del request.config.stash[_TEST]
        unused = _waiting_rules(server) - before
        server.tell("restore before-test")
        for rule in sorted(unused):
            request.node.warn(pytest.PytestWarning(f"This rule still waited for a request when the test ended: {rule}"))
    else:
        yield


@pytest.hookimpl(hookwrapper=True)
def pytest_fixture_setup(fixturedef: Any, request: pytest.FixtureRequest) -> Generator[None, None, None]:
    """Keeps the work of a shared fixture that a test sets up late, by `getfixturevalue`."""
    stash = request.config.stash
    if fixturedef.scope == "function" or _TEST not in stash:
        yield
        return
    server, (test, at_start) = stash[_SERVER], stash[_TEST]
    before = _activity(server)
    yield
    after = _activity(server)
    if before == at_start:
        server.tell("snapshot before-test")
        stash[_TEST] = (test, after)
    elif after != before:
        # Its changes are undone with the test's earlier ones, so the next test sets it up again.
        test.addfinalizer(lambda: fixturedef.finish(request))


def _activity(server: Server) -> str:
    """Returns a text that changes with each request, table and fault."""
    requests = [line for line in server.tell("traffic").splitlines() if line.startswith("request:")]
    return server.tell("tables", "network") + "".join(requests)


def _waiting_rules(server: Server) -> set[str]:
    """Returns the rules that would act on one more request. `shake` leaves such rules of its own."""
    rules = [] if _hooks else server.tell("network").splitlines()
    return {it for it in rules if it.startswith("fail ") and " times=" not in it and " percent=" not in it}


def _options(config: pytest.Config) -> Iterator[str]:
    """Yields the server's options. The files of `--tables` are relative to pytest's configuration, if they are there."""
    folder, option = config.inipath.parent if config.inipath else Path(), ""
    for word in config.getini("ringscope_options"):
        option = word.partition("=")[0] if word.startswith("--") else option
        start, sign, file = word.rpartition("=")
        yield f"{start}{sign}{folder / file}" if option == "--tables" and (folder / file).exists() else word


def _start(config: pytest.Config) -> None:
    server = config.stash[_SERVER] = Server(list(_options(config)))
    config.add_cleanup(server.stop)
    environment = pytest.MonkeyPatch()
    config.add_cleanup(environment.undo)
    for name, value in {
        "AWS_ENDPOINT_URL_DYNAMODB": server.url,
        "AWS_ENDPOINT_URL_DYNAMODB_STREAMS": server.url,
        "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS": "false",
        "AWS_ACCESS_KEY_ID": "any",
        "AWS_SECRET_ACCESS_KEY": "any",
        "AWS_DEFAULT_REGION": os.environ.get("AWS_DEFAULT_REGION") or os.environ.get("AWS_REGION") or "us-east-1",
    }.items():
        environment.setenv(name, value)
    proxies = getproxies_environment()
    if "http" in proxies and proxies.get("no") != "*":
        for name in ["no_proxy", "NO_PROXY"]:
            environment.setenv(name, ",".join(filter(None, [proxies.get("no"), urlsplit(server.url).hostname])))
    for name in ["AWS_PROFILE", "AWS_SESSION_TOKEN", "AWS_SECURITY_TOKEN"]:
        environment.delenv(name, raising=False)


def _endpoint_of_early_client() -> str | None:
    """Returns the endpoint of a DynamoDB client of boto3, if one exists. It has read the environment already."""
    botocore = sys.modules.get("botocore.client")
    if not botocore:
        return None
    gc.collect()
    clients = (it.meta for it in gc.get_objects() if issubclass(type(it), botocore.BaseClient))
    return next((it.endpoint_url for it in clients if it.service_model.signing_name == "dynamodb"), None)
