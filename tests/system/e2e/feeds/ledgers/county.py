"""Talks to the daemon through the CLI and the control socket, in the test's working folder."""
import base64
import csv
import io
import json
import re
import socket
import subprocess
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from http.client import HTTPConnection
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

PIECE = 180000  # the most bytes in one request of an upload
MOST_OPENED = 100  # `event show` is slow, so further refusals without a key excuse nobody
KEY = re.compile(r"\bF(\d+)-[A-Z]")  # a key begins with its family
QUESTIONS = ("changed_back", "refund_included", "same_record")


def identity_number(household: int) -> str:
    year, month, serial = 1940 + household // 10800, 1 + household // 900 % 12, 1 + household % 900
    digits = f"610999{year}{month:02}15{serial:03}"
    checksum = 0
    for digit in digits:
        checksum = (checksum + int(digit)) * 2 % 11
    return digits + "10X98765432"[checksum]


def as_csv(rows: Sequence[Mapping[str, object]]) -> bytes:
    text = io.StringIO()
    writer = csv.DictWriter(text, list(rows[0]))
    writer.writeheader()
    writer.writerows(rows)
    return text.getvalue().encode()


class UnixConnection(HTTPConnection):
    def connect(self) -> None:
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.connect(f"data/{self.host}")


class County:
    def __init__(self) -> None:
        self.reads = 0
        self.ask_script("begin")

    def ask_script(self, request: str) -> None:
        """Has ledgers.t restart the daemon or move its clock, and waits until that is done."""
        print(request)
        self.tool = input()
        self.control = UnixConnection("control")

    def run(self, *arguments: str, stdin: bytes = b"") -> None:
        """Runs the CLI. Any failure but refused rows ends the test."""
        done = subprocess.run([self.tool, *arguments, "--format", "json"], input=stdin,
                              capture_output=True)
        if done.returncode and not re.search(rb'"refused_count":[1-9]', done.stdout):
            raise RuntimeError(f"{arguments}: {done.stderr.decode()}")
        self.control.close()  # the daemon closes a connection that has been idle for long

    def call(self, path: str, body: object = None, via: HTTPConnection | None = None) -> Any:
        connection = via or self.control
        while True:
            connection.request("POST" if body else "GET", f"/api/v1/{path}",
                               json.dumps(body).encode() if body else None,
                               {"Content-Type": "application/json", "Host": "localhost"})
            response = connection.getresponse()
            answer = json.load(response)
            if response.status >= 400:
                raise RuntimeError(f"{path}: {answer}")
            if response.status != 202:
                return answer

    def items(self, path: str) -> Iterator[Any]:
        query = {"limit": 1000}
        while True:
            page = self.call(f"{path}?{urlencode(query)}")
            yield from page["items"]
            if "next_cursor" not in page:
                return
            query["cursor"] = page["next_cursor"]

    def register(self, households: list[int]) -> None:
        """Registers families of one person, with a high income, so that few alerts take time."""
        Path("households.csv").write_bytes(as_csv([
            {"id": f"F{n}", "area": 610999101201, "name": "周明", "kind": "none", "members_n": 1,
             "income_12m": 9000000} for n in households]))
        Path("persons.csv").write_bytes(as_csv([
            {"id": f"Q{n}", "household": f"F{n}", "name": "周明", "idno": identity_number(n)}
            for n in households]))
        self.run("event", "import", "households.csv", "persons.csv")

    def upload_read(self, layout: str, table: bytes) -> None:
        """Hands over a long read of a subscribed table, as the reader does."""
        self.reads += 1
        reader, offset = UnixConnection("control.reader"), 0
        while True:
            upload = self.call("upload/send", {
                "subscription": layout, "feed": layout, "key": f"read{self.reads}", "name": "r.csv",
                "confirm": True, "size": len(table), "offset": offset,
                "data": base64.b64encode(table[offset:offset + PIECE]).decode()}, reader)
            state, offset = upload["state"]["name"], upload["received_bytes"]
            if state == "done":
                break
            if state == "failed" or (state == "ready" and not upload["is_confirmed"]):
                raise RuntimeError(f"a read was not stored: {upload}")
            if offset == len(table):
                time.sleep(0.01)
        reader.close()
        self.control.close()

    def cost(self, household: int, is_list: bool) -> int:
        """Returns the yuan that the rules count, or 1000 for each person that a list covers.

        The result is negative if the rules do not know the sum."""
        rule, unit = ("covered", 1000) if is_list else ("hospital_bills", 1)
        explained = self.call(f"explain?household=F{household}&rule={rule}")["explained_rules"]
        return round(unit * float(explained[0]["terms"][0]["left_side"].get("quantity", -1)))

    def questions(self) -> dict[int, list[tuple[int, str]]]:
        """Returns the number and kind of each household's open questions."""
        found: dict[int, list[tuple[int, str]]] = {}
        for item in self.items("review/list"):
            if item["kind"]["name"] in QUESTIONS and item["state"]["name"] == "waiting":
                household = int(item["household"]["id"][1:])
                found.setdefault(household, []).append((item["review"], item["kind"]["name"]))
        return found

    def answer(self, review: int, approve: bool) -> None:
        self.call("review/approve" if approve else "review/decline",
                  {"review": review, "by": "XQ", "reason": "问过医院"})

    def refused_families(self, families: Iterable[int]) -> set[int]:
        """Returns the families with a listed row, apart from rows that have a blank amount."""
        items = [item for item in self.items("event/rejected")
                 if item["kind"]["name"] != "bad_field"]
        keys = set(KEY.findall(json.dumps(items)))
        tails = set()  # some refusals show only the end of an identity number
        for item in [item for item in items if not KEY.search(json.dumps(item))][:MOST_OPENED]:
            text = json.dumps(self.call(f"event/show?number={item['number']}"))
            keys.update(KEY.findall(text))
            tails.update([] if KEY.search(text) else re.findall(r"\*{4}(\w{4})", text))
        return {n for n in families if str(n) in keys or identity_number(n)[-4:] in tails}
