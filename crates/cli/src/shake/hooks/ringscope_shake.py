"""The plugin by which pytest tells `ringscope shake` about its tests. `../hooks.rs` describes the files that both use."""

from __future__ import annotations

import json
import os
import re
import sys
import sysconfig
import uuid
from collections.abc import Generator, Iterator
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from types import FrameType
from typing import Any

import pytest

FOLDER = Path(__file__).parent
RUN = json.loads((FOLDER / "run.json").read_text(encoding="utf-8"))
TEST_CODE = re.compile(r"(^|/)(tests?/|test_[^/]*$|[^/]*_test\.py$|conftest\.py$)")
# pytest runs these functions of unittest as a part of the test itself.
TEARDOWNS = {"_callTearDown", "doCleanups"}


def pytest_configure(config: pytest.Config) -> None:
    # One run tries faults in many tests, so `-x` must not end it.
    config.option.maxfail = 0
    OBSERVER.root = getattr(config, "rootpath", OBSERVER.root)
    config.pluginmanager.register(OBSERVER)


class Observer:
    def __init__(self) -> None:
        self.root = Path.cwd()
        self.scope: list[str] = []
        self.is_teardown = False
        self.failure: str | None = None
        self.has_attempt_failed = False
        with suppress(ImportError):
            from botocore.handlers import BUILTIN_HANDLERS

            BUILTIN_HANDLERS.append(("before-send.dynamodb", self.label))

    def pytest_collection_modifyitems(self, config: pytest.Config, items: list[pytest.Item]) -> None:
        scopes = {tuple(scope) for scope in RUN["scopes"]}
        chosen = {item for item in items if any(tuple(scope_of(item)[:length]) in scopes for length in range(3))}
        config.hook.pytest_deselected(items=[item for item in items if item not in chosen])
        items[:] = [item for item in items if item in chosen]

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        # The command may go on to another pytest, which has the chosen tests.
        if RUN["scopes"] != [[]] and session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
            session.exitstatus = 0

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Item) -> Generator[None, None, None]:
        self.failure, self.has_attempt_failed = None, False
        self.enter(scope_of(item))
        append("results", {"scope": self.scope, "state": "running"})
        yield
        if self.failure:
            append("results", {"scope": self.scope, "state": {"failed": self.failure}})
        if not self.has_attempt_failed:
            append("results", {"scope": self.scope, "state": "passed"})
        self.enter([], is_teardown=True)

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef: Any) -> Generator[None, None, None]:
        """A fixture that tests share belongs to their file, because each of them can be the first."""
        before = self.scope
        self.enter(before if fixturedef.scope == "function" else before[:1], self.is_teardown)
        yield
        self.enter(before, self.is_teardown)

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self) -> None:
        """Plugins that retry a test begin each attempt here."""
        self.has_attempt_failed = False
        self.enter(self.scope)

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_teardown(self) -> None:
        self.enter(self.scope, is_teardown=True)

    @pytest.hookimpl(hookwrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self, item: pytest.Item, call: pytest.CallInfo[None]) -> Generator[None, Any, None]:
        report = (yield).get_result()
        self.has_attempt_failed |= report.failed
        if not report.failed or self.failure:
            return
        self.failure = report.longreprtext or "failed"
        if call.excinfo:
            file = scope_of(item)[0]
            lines = [entry.lineno + 1 for entry in call.excinfo.traceback if Path(entry.path) == self.root / file]
            error = call.excinfo.exconly(tryshort=True).split("\n")[0]
            self.failure = f"{file}:{lines[-1]}: {error}" if lines else error

    def enter(self, scope: list[str], is_teardown: bool = False) -> None:
        """Names the sender of the requests that follow, for other clients than botocore."""
        self.scope, self.is_teardown = scope, is_teardown
        append("senders", {"worker": os.getpid(), "scope": scope, "is_teardown": is_teardown})

    def label(self, request: Any, **_: object) -> None:
        frames = list(running())
        is_teardown = self.is_teardown or any(it.f_code.co_name in TEARDOWNS for it in frames)
        sender: dict[str, object] = {"label": uuid.uuid4().hex, "scope": self.scope, "is_teardown": is_teardown}
        if own := [(it, file) for it in frames if (file := project_file(it.f_code.co_filename, self.root))]:
            innermost, file = own[0]
            sender["former_caller"] = f"{innermost.f_globals.get('__name__')}.{innermost.f_code.co_name}"
            sender["is_test"] = self.is_test_code(file)
            lines: dict[str, str] = {}
            for frame, file in own[:1] if sender["is_test"] else (it for it in own if not self.is_test_code(it[1])):
                lines.setdefault(name_of(frame), f"{file}:{frame.f_lineno}")
            sender["stack"] = [{"function": function, "line": line} for function, line in lines.items()]
        append("senders", sender)
        request.headers["x-ringscope-label"] = sender["label"]

    def is_test_code(self, file: str) -> bool:
        return file in self.scope[:1] or bool(TEST_CODE.search(file))


def scope_of(item: pytest.Item) -> list[str]:
    return item.nodeid.split("::", 1)


def running() -> Iterator[FrameType]:
    """Yields the running functions below pytest, the innermost first."""
    frame: FrameType | None = sys._getframe()
    while frame and not str(frame.f_globals.get("__name__")).startswith("_pytest"):
        # Whether a comprehension has a frame depends on the version of Python.
        if not frame.f_code.co_name.endswith("comp>"):
            yield frame
        frame = frame.f_back


def name_of(frame: FrameType) -> str:
    """Names a method with the class of its object, so that the users of a shared base class differ."""
    code, parts = frame.f_code, [str(frame.f_globals.get("__name__"))]
    if code.co_argcount and code.co_varnames[0] in ("self", "cls"):
        owner = frame.f_locals.get(code.co_varnames[0])
        parts.append((owner if isinstance(owner, type) else type(owner)).__name__)
    return ".".join([*parts, code.co_name])


@lru_cache(maxsize=4096)
def project_file(name: str, root: Path) -> str | None:
    """Returns the path of a file inside the project, or `None` if it belongs to a library."""
    path = Path(name)
    for at, part in enumerate(path.parts[:-1]):
        if part in ("site-packages", "dist-packages"):
            # tox installs the project like a library.
            is_project = any((folder / path.parts[at + 1]).exists() for folder in (root, root / "src"))
            return "/".join(path.parts[at + 1 :]) if is_project else None
    if name.startswith(("<", str(FOLDER), sysconfig.get_path("stdlib"))):
        return None
    return path.relative_to(root).as_posix() if root in path.parents else path.name


def append(file: str, line: object) -> None:
    # Not `open`, which tests replace.
    descriptor = _open(str(FOLDER / file), os.O_WRONLY | os.O_APPEND)
    _write(descriptor, (json.dumps(line) + "\n").encode())
    _close(descriptor)


_open, _write, _close = os.open, os.write, os.close
# It must exist before conftest.py is imported, which may create a client.
OBSERVER = Observer()
