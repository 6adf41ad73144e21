"""Requests to the JSON gateway that prepare an abuse."""

import json
import urllib.error
import urllib.request

ROOT = {"name": "root", "password": "right"}


def sign_in(port):
    """Turns authentication on, and returns a token of root."""
    for path, body in (("auth/user/add", ROOT), ("auth/user/grant", {"user": "root", "role": "root"}),
                       ("auth/enable", {})):
        post(port, path, body)
    return post(port, "auth/authenticate", ROOT)["token"]


def sign_out(port, token):
    """Turns authentication off, as it was before."""
    post(port, "auth/disable", {}, token)
    post(port, "auth/user/delete", {"name": "root"})


def compact(port):
    """Removes old revisions. Otherwise, the largest puts of several rounds would fill the quota."""
    post(port, "kv/compaction", {"revision": post(port, "kv/range", {"key": "AA=="})["header"]["revision"]})


def post(port, path, body, token=None):
    request = urllib.request.Request(f"http://127.0.0.1:{port}/v3/{path}", json.dumps(body).encode(),
                                     {"Authorization": token} if token else {})
    try:
        with urllib.request.urlopen(request, timeout=60) as answer:
            return json.load(answer)
    except urllib.error.HTTPError as refusal:
        refusal.add_note(refusal.read().decode())
        raise
