"""Starts a PostgreSQL server that Debezium can read, on a loopback port."""

import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from worker import free_port

PASSWORD = "tiger-lily-4711"


def programs() -> Path | None:
    """The folder of initdb and pg_ctl, or None if PostgreSQL is not installed."""
    found = shutil.which("pg_ctl") or max(Path("/usr/lib/postgresql").glob("*/bin/pg_ctl"), default=None)
    return Path(found).resolve().parent if found else None


class Postgres:
    """A context manager. The user and the database are both named postgres."""

    def __init__(self, folder: Path, port: int = 0) -> None:
        self.port = port or free_port()
        self.psql = folder / "psql"
        self._programs = folder
        self._user = "nobody" if os.geteuid() == 0 else None  # PostgreSQL refuses to run as root.
        self._home = Path(tempfile.mkdtemp(prefix="samsa-postgres-"))

    def sql(self, statement: str) -> None:
        address = ["-h", "127.0.0.1", "-p", str(self.port), "-U", "postgres"]
        environment = os.environ | {"PGPASSWORD": PASSWORD}
        subprocess.run([self.psql, "-q", *address, "-c", statement], check=True, timeout=60, env=environment)

    def _run(self, program: str, *words: str, check: bool = True) -> None:
        command = [str(self._programs / program), "-D", "data", *words]
        subprocess.run(command, check=check, timeout=180, user=self._user, cwd=self._home, stdout=subprocess.DEVNULL)

    def __enter__(self) -> Postgres:
        try:
            if self._user:
                shutil.chown(self._home, self._user)
            (self._home / "password").write_text(PASSWORD)
            (self._home / "password").chmod(0o644)
            self._run("initdb", "-U", "postgres", "--pwfile=password", "--auth=scram-sha-256", "--no-sync")
            options = f"-p {self.port} -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c wal_level=logical"
            self._run("pg_ctl", "-w", "-l", "log", "-o", options + " -c fsync=off", "start")
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self._run("pg_ctl", "-m", "immediate", "stop", check=False)
        shutil.rmtree(self._home, ignore_errors=True)
