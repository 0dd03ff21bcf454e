"""A server whose state file cannot grow."""

import os
import random
import shlex

import pytest
from botocore.exceptions import ClientError
from conftest import client_of, create_orders, key, put


def test_a_write_that_is_refused_for_a_full_disk_has_no_effect(serve, tmp_path, monkeypatch):
    limited = tmp_path / "limited"
    limited.write_text(f"#!/bin/sh\ntrap '' XFSZ\nulimit -f 50\nexec {shlex.quote(os.environ['RINGSCOPE'])} \"$@\"\n")
    limited.chmod(0o755)
    monkeypatch.setenv("RINGSCOPE", str(limited))
    client = client_of(serve())
    create_orders(client)
    for number, size, status in [(1, 200_000, 500), (2, 1, 503)]:
        with pytest.raises(ClientError) as refusal:
            put(client, number, content=random.Random(1).randbytes(size))
        assert refusal.value.response["ResponseMetadata"]["HTTPStatusCode"] == status
    assert "Item" not in client.get_item(TableName="Orders", Key=key(2), ConsistentRead=True)
