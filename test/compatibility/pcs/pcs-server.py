"""Runs Debian's unmodified pcs for the tests. Importing pcs takes longer than most of its commands, so this server
imports it once and forks for each command. A request is a JSON list of arguments on a Unix socket."""
import json
import os
import signal
import socket
import sys
import tempfile
import traceback

from pcs.entry_points.cli import main

LIMIT_SECONDS = 150


def become_pcs(arguments, stdout, stderr):
    os.dup2(stdout.fileno(), 1)
    os.dup2(stderr.fileno(), 2)
    signal.alarm(LIMIT_SECONDS)
    sys.argv = ["pcs", *arguments]
    try:
        code = main()
    except SystemExit as stop:
        code = stop.code
    except Exception:
        traceback.print_exc()
        code = 1
    sys.stdout.flush()
    sys.stderr.flush()
    os._exit(code or 0)


def run(arguments):
    with tempfile.TemporaryFile("w+") as stdout, tempfile.TemporaryFile("w+") as stderr:
        child = os.fork()
        if child == 0:
            become_pcs(arguments, stdout, stderr)
        code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
        stdout.seek(0)
        stderr.seek(0)
        return {"code": code, "stdout": stdout.read(), "stderr": stderr.read()}


server = socket.create_server(sys.argv[1], family=socket.AF_UNIX)
while True:
    with server.accept()[0] as client, client.makefile() as request:
        client.sendall(json.dumps(run(json.loads(request.readline()))).encode())
