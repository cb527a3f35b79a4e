"""Writes deliveries in their routes' formats, and sends those of many families in each call."""
import json
from collections import defaultdict, deque
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from county import County, as_csv, identity_number
from history import KEYLESS, RESTARTED, SEQUENCE, STATED, Delivery, History, Phase, Route
from ledger import Row, table_after

Cells = dict[str, object]
Parcel = tuple[History, Delivery]
SPARE_FAMILY = 0  # has rows that a table needs, and is not judged


class Batch(NamedTuple):
    """What deliveries must have in common to share a call."""
    call: str
    target: str  # the feed, the layout, or the file to retract
    date: str = ""
    retracted_in: Phase | None = None


def date_of(delivery: Delivery) -> str:
    return f"2026-12-{1 + delivery.step:02}"


def layout_of(route: Route) -> str:
    return "民政局-低保" if route.is_list else "keyless" if route == KEYLESS else "医保局-国家平台"


def cells(history: History, delivery: Delivery, row: Row) -> Cells:
    route, prefix = delivery.route, f"F{history.family}-"
    person = identity_number(history.family + row.person)
    has_blanks = (history.original or history).mishap == "blank cells"
    if route.is_list:
        entry: Cells = {"id": prefix + row.key, "身份证号": person, "保障人口": row.yuan // 1000 or 1,
                        "状态": "正常" if row.is_valid else "停发",
                        # A read is a whole list, and would end the other entries of its kind.
                        "城乡类别": "城镇" if route.form == "read" else "农村"}
        if delivery.role == "blank":
            entry["保障人口"] = None
        return entry | ({"统计日期": date_of(delivery)} if route.form == "file" else {})
    bill: Cells = {
        "SETL_ID": prefix + row.key, "CERTNO": person, "SETL_TIME": f"2026-11-{row.day:02}",
        "MED_TYPE": "21", "PSN_PAY": str(row.yuan), "VALI_FLAG": str(int(row.is_valid)),
        "INIT_SETL_ID": row.names and prefix + row.names}
    if route == KEYLESS:  # its layout ignores the key, and knows a correction by the total
        bill["MEDFEE_SUMAMT"] = 700000 + 1000 * ord(row.name)
    if has_blanks and route.order and delivery.step % 2:  # without an order, it hides a repeat
        bill["MED_TYPE"] = None
    if delivery.role == "blank" and row.is_valid and not row.bill:
        bill["PSN_PAY"] = None
    if has_blanks and route.form == "message" and not row.is_valid:
        if row.key != row.bill:  # the key alone would void the refund's bill
            return {title: bill[title] for title in ("SETL_ID", "VALI_FLAG")}
    return bill


def spare_cells(like: Delivery, row: Row) -> Cells:
    return cells(History(like.route, "", [], [], family=SPARE_FAMILY), like, row)


def cloud_event(family: int, row: Row) -> Cells:
    event: Cells = {"specversion": "1.0", "source": "yibao", "id": f"F{family}-{row.key}",
                    "type": "medical.bill", "subject": f"person/Q{family}",
                    "time": f"2026-11-{row.day:02}T10:00:00+08:00"}
    if row.names:
        event["reverses"] = f"F{family}-{row.names}"
    return event | ({"data": {"kind": "inpatient", "self_paid": row.yuan}} if row.is_valid else {})


def captured_change(history: History, delivery: Delivery, row: Row) -> Cells:
    earlier = [each for step in history.ledger for each in step][:delivery.step]
    last = table_after([tuple(earlier)]).get(row.name)
    after = cells(history, delivery, row)
    second = datetime.fromisoformat(f"{date_of(delivery)}T09:00+08:00").timestamp()
    source = {"table": "entries" if delivery.route.is_list else "bills",
              "ts_ms": int(second) * 1000, "lsn": 1000000 * (1 + delivery.step) + history.family}
    if row.state == "deleted":
        return {"op": "d", "before": dict([*after.items()][:1]), "after": None, "source": source}
    operation = "u" if last and last.state != "deleted" else "c"
    return {"op": operation, "before": None, "after": after, "source": source}


class Sender:
    def __init__(self, county: County, histories: list[History]) -> None:
        self.county = county
        self.files = 0
        self.wrong_files: dict[History, str] = {}  # those that are not yet retracted
        self.tables: dict[str, dict[int, list[Cells]]] = {}  # subscribed rows, by layout and family
        # The numbers are so high that a late one never looks like a counter that has restarted.
        numbered = sorted({(each.step, history.family) for history in histories
                           for each in history.deliveries if each.route == SEQUENCE})
        self.numbers = {message: n for n, message in enumerate(numbered, 10000000)}
        self.counter = 1000000  # of the sender that restarts, and sends in order

    def restart_counter(self) -> None:
        self.counter = 0

    def send(self, deliveries: dict[History, list[Delivery]]) -> None:
        """Sends each family's deliveries in order, always taking the largest possible batch."""
        queues = {history: deque(sent) for history, sent in deliveries.items()}
        waiting: dict[Batch, list[Parcel]] = defaultdict(list)
        served = list(queues)
        while True:
            for history in served:
                if queues[history]:
                    delivery = queues[history].popleft()
                    waiting[self.batch_of(history, delivery)].append((history, delivery))
            if not waiting:
                break
            batch = max(waiting, key=lambda batch: self.urgency(batch, len(waiting[batch])))
            parcels = waiting.pop(batch)
            self.send_batch(batch, parcels)
            served = [history for history, _ in parcels]
        for layout in self.tables:  # the second long read that misses a row deletes it
            self.read(layout)

    def batch_of(self, history: History, delivery: Delivery) -> Batch:
        route = delivery.route
        date = date_of(delivery) if route.form == "file" and route.order else ""
        if delivery.role == "retraction":
            return Batch("retract", self.wrong_files[history])
        if delivery.role == "wrong":
            phase = next(each.phase for each in history.deliveries if each.role == "retraction")
            return Batch(route.form, layout_of(route), date, phase)
        if route.form in ("file", "read"):
            return Batch(route.form, layout_of(route), date)
        return Batch("publish", "民政局" if route.is_list else "医保局")

    def urgency(self, batch: Batch, size: int) -> int:
        """Returns the size of a batch, but 0 for a retraction that some family is not ready for."""
        if batch.call == "retract" and size < list(self.wrong_files.values()).count(batch.target):
            return 0
        return size

    def send_batch(self, batch: Batch, parcels: list[Parcel]) -> None:
        if batch.call == "publish":  # messages from a pipe belong to no import
            self.county.run("event", "publish", "--feed", batch.target, "-",
                            stdin=b"".join(self.lines(parcels)))
        elif batch.call == "retract":
            self.county.run("event", "retract", batch.target, "--by", "XQ", "--reason", "报错了")
            for history, _ in parcels:
                del self.wrong_files[history]
        elif batch.call == "read":
            # A read misses a row only if it has an older one.
            oldest = spare_cells(parcels[0][1], Row("A", "A", 1, 1000))
            table = self.tables.setdefault(batch.target, {SPARE_FAMILY: [oldest]})
            for history, delivery in parcels:
                table[history.family] = [cells(history, delivery, row) for row in delivery.rows
                                         if row.state != "deleted"]
            self.read(batch.target)
        else:
            self.send_file(batch, parcels)

    def send_file(self, batch: Batch, parcels: list[Parcel]) -> None:
        self.files += 1
        path = Path(f"file{self.files}.{'jsonl' if batch.call == 'event' else 'csv'}")
        if batch.call == "event":
            path.write_bytes(b"".join(self.lines(parcels)))
            self.county.run("event", "publish", str(path))
        else:
            rows = [cells(history, delivery, row) for history, delivery in parcels
                    for row in delivery.rows]
            # One new row keeps small files apart, and lets each of them be retracted.
            new = Row("A", f"W{self.files}", 1 + self.files % 30, self.files)
            path.write_bytes(as_csv([*rows, spare_cells(parcels[0][1], new)]))
            self.county.run("event", "import", str(path), "--feed", batch.target,
                            *(("--as-of", batch.date) if batch.date else ()))
        if batch.retracted_in is not None:
            self.wrong_files |= {history: str(path) for history, _ in parcels}

    def read(self, layout: str) -> None:
        rows = [row for rows in self.tables[layout].values() for row in rows]
        self.county.upload_read(layout, as_csv(rows))

    def lines(self, parcels: list[Parcel]) -> Iterator[bytes]:
        for history, delivery in parcels:
            for row in delivery.rows:
                if delivery.route.form == "event":
                    message = cloud_event(history.family, row)
                elif delivery.route.form == "change":
                    message = captured_change(history, delivery, row)
                else:
                    message = cells(history, delivery, row) | {"via": delivery.route.name}
                    if delivery.route == STATED:
                        message["at"] = f"{date_of(delivery)} 09:00:00"
                    elif delivery.route in (SEQUENCE, RESTARTED):
                        message["n"] = self.number(history, delivery)
                yield json.dumps(message).encode() + b"\n"

    def number(self, history: History, delivery: Delivery) -> int:
        message = delivery.step, history.family
        if message not in self.numbers:
            self.counter += 1
            self.numbers[message] = self.counter
        return self.numbers[message]
