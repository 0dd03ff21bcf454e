"""A session that `ringscope run --calls` exports is a program that its interpreter accepts."""

import subprocess
import sys
from pathlib import Path

import pytest
from conftest import ringscope

SESSION = Path(__file__).parents[2] / "crates/files/src/calls/session.txt"
CHECKS = {"sh": ["bash", "-n"], "py": [sys.executable, "-m", "py_compile"], "mjs": ["node", "--check"]}


@pytest.mark.parametrize("ending", CHECKS)
def test_programs_have_valid_syntax(ending, tmp_path):
    program = tmp_path / f"session.{ending}"
    exported = ringscope("run", SESSION, "--calls", program)
    assert exported.returncode == 0, exported.stderr
    assert "Tacoma" in program.read_text(encoding="utf-8")
    subprocess.run([*CHECKS[ending], program], check=True)
