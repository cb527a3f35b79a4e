"""Turns a true ledger into a history: the deliveries of one route, after one mishap."""
from dataclasses import dataclass, replace
from enum import IntEnum
from random import Random
from typing import Literal

from ledger import Costs, Hospital, Row, Step, paid, table_after, true_costs


@dataclass(frozen=True)
class Route:
    name: str
    form: Literal["event", "message", "change", "read", "file"]
    order: str  # the scale on which the sender orders its deliveries, if it does
    kinds: frozenset[str]  # the changes that the route can express
    is_list: bool = False


ENTRIES = frozenset({"amount", "void"})
BILLS = ENTRIES | {"day", "second bill", "equal bill", "named", "refund", "full refund",
                   "revised refund", "settled again"}
ROWS = BILLS | {"net", "fallen"}
IN_MESSAGES = ROWS | {"keyed", "charged again", "refund twice", "new key"}
IN_FILES = ROWS | {"keyed", "reused key", "new key"}
IN_DATABASES = frozenset({"delete", "move"})

EVENTS = Route("CloudEvents", "event", "time", BILLS)
STATED = Route("stated", "message", "time", IN_MESSAGES)
SEQUENCE = Route("sequence", "message", "number", IN_MESSAGES)
RESTARTED = Route("restarted", "message", "", IN_MESSAGES)  # numbers order nothing across runs
PLAIN = Route("plain", "message", "", IN_MESSAGES)
CAPTURE = Route("capture", "change", "time", ROWS | IN_DATABASES)
READS = Route("subscription", "read", "read", ROWS | IN_DATABASES)
DATED = Route("dated files", "file", "time", IN_FILES)
UNDATED = Route("undated files", "file", "", IN_FILES)
KEYLESS = Route("keyless files", "file", "time", frozenset({"amount", "second bill"}))
LIST_FILES = Route("list in files", "file", "time", ENTRIES, True)
LIST_CAPTURE = Route("list by capture", "change", "time", ENTRIES | IN_DATABASES, True)
LIST_READS = Route("list by subscription", "read", "read", ENTRIES | {"delete"}, True)

DISORDER = ("none", "one resent", "all resent", "reordered", "late")
WRONG = ("wrong file, retracted at once", "wrong file, retracted later")
OF_MESSAGES = (*DISORDER, *WRONG, "files first", "blank cells")
OF_FILES = (*DISORDER, *WRONG, "overlapping", "overlapping, one late")
MISHAPS = {
    EVENTS: (*DISORDER, *WRONG),
    STATED: OF_MESSAGES,
    SEQUENCE: (*OF_MESSAGES, "counter restarts"),
    PLAIN: OF_MESSAGES,
    CAPTURE: OF_MESSAGES,
    READS: ("none", *WRONG, "files first", "blank cells"),
    DATED: (*OF_FILES, "blank cells"),
    UNDATED: (*OF_FILES, "blank cells"),
    KEYLESS: OF_FILES,
    LIST_FILES: (*OF_FILES, "blank cells"),
    LIST_CAPTURE: DISORDER,
    LIST_READS: ("none",),
}


class Phase(IntEnum):
    EARLY = 0  # before the upgrade
    ON_TIME = 1
    LATE = 2  # two days and a restart later


@dataclass(frozen=True)
class Delivery:
    route: Route
    step: int  # the place in the ledger, which gives the delivery its date or number
    rows: Step
    role: Literal["true", "blank", "wrong", "retraction"] = "true"
    phase: Phase = Phase.ON_TIME


@dataclass(eq=False)
class History:
    route: Route
    mishap: str
    ledger: list[Step]
    deliveries: list[Delivery]  # in the order of arrival
    original: "History | None" = None  # of a twin, which has its deliveries in another order
    family: int = 0

    @property
    def truth(self) -> Costs:
        return true_costs(self.ledger)

    @property
    def households(self) -> list[int]:
        has_move = any(row.person for step in self.ledger for row in step)
        return [self.family, self.family + 1][:1 + has_move]


def as_events(ledger: list[Step]) -> list[Step]:
    """Returns an event for each change of what a bill costs. It reverses the bill's last event."""
    events: list[Step] = []
    for n in range(len(ledger)):
        table = table_after(ledger[:n + 1])
        for bill in (row for row in table.values() if not row.bill):
            last = table_after(events).get(bill.name, replace(bill, yuan=0, state="void"))
            yuan = paid(table, bill)
            if yuan != last.yuan or (yuan and bill.day != last.day):
                events.append((Row(bill.name, f"{bill.name}{len(events)}", bill.day, yuan,
                                   names=last.key if last.is_valid else "",
                                   state="valid" if yuan else "void"),))
    return events


def in_order(route: Route, ledger: list[Step]) -> list[Delivery]:
    """Returns the deliveries of a sender that has no mishap."""
    steps = ledger
    if route.form == "event":
        steps = as_events(ledger)
    elif route.form == "read":
        steps = [tuple(table_after(ledger[:n + 1]).values()) for n in range(len(ledger))]
    elif route.form != "file":
        steps = [(row,) for step in ledger for row in step]
    return [Delivery(route, n, step) for n, step in enumerate(steps)]


def whole_table(route: Route, sent: list[Delivery], step: int) -> Delivery:
    rows = table_after(delivery.rows for delivery in sent[:step + 1]).values()
    return Delivery(route, step, tuple(row for row in rows if row.state != "deleted"))


def wrong_file(dice: Random, right: Delivery) -> Delivery:
    route, rows = right.route, []
    for row in right.rows:
        yuan = row.yuan or 5000
        wrong = replace(row, yuan=dice.choice((yuan * 10, yuan // 10)), state="valid")
        if route.form == "event":
            wrong = replace(wrong, key=row.key + "W")
        elif "void" in route.kinds and row.is_valid and dice.random() < 0.3:
            wrong = replace(row, state="void")
        rows.append(wrong)
    return Delivery(route if route.form in ("event", "file") else DATED, right.step, tuple(rows),
                    "wrong")


def after_mishap(dice: Random, mishap: str, sent: list[Delivery]) -> list[Delivery]:
    route, n = sent[0].route, dice.randrange(len(sent))
    if mishap.startswith("overlapping"):
        sent = [whole_table(route, sent, step) for step in range(len(sent))]
    if mishap == "one resent":
        return [*sent, replace(sent[n], phase=dice.choice((Phase.ON_TIME, Phase.LATE)))]
    if mishap == "all resent":
        phase = dice.choice((Phase.ON_TIME, Phase.LATE))
        return sent + [replace(delivery, phase=phase) for delivery in sent]
    if mishap == "reordered":
        return dice.sample(sent, len(sent))
    if mishap.endswith("late"):
        return [*sent[:n], *sent[n + 1:], replace(sent[n], phase=Phase.LATE)]
    if mishap == "counter restarts":
        return [replace(delivery, route=RESTARTED, phase=Phase(1 + (delivery.step > n)))
                for delivery in sent]
    if mishap in WRONG:
        wrong = wrong_file(dice, sent[n])
        end = n if mishap == WRONG[0] else dice.randint(n + 1, len(sent))
        return [*sent[:n], wrong, *sent[n:end], replace(wrong, role="retraction"), *sent[end:]]
    if mishap == "files first":
        n = max(0, min(n, len(sent) - 2))
        first = whole_table(DATED if route.order == "time" else dice.choice((DATED, UNDATED)),
                            sent, n)
        # A subscription has to see a row before it can miss it.
        return [first, *sent[dice.choice((0, n if route.form == "read" else n + 1)):]]
    if mishap == "blank cells":
        rows = whole_table(route, sent, len(sent)).rows
        bills = tuple(row for row in rows if row.is_valid and not row.bill)
        if bills:
            return [*sent, Delivery(route, len(sent), rows if route.form == "read" else bills[:1],
                                    "blank")]
    return sent


def draw_history(dice: Random, route: Route, mishap: str, longest: int) -> History:
    kinds = set(route.kinds)
    if mishap not in ("none", "reordered", "late"):
        kinds -= {"refund twice", "reused key", "new key"}  # a second doubt would hide these
    if mishap == "files first":
        kinds -= {"move"}  # in a file, another person's row with the same key is another bill
    ledger = Hospital(dice, kinds).draw()[:longest]
    deliveries = after_mishap(dice, mishap, in_order(route, ledger))
    return History(route, mishap, ledger, deliveries)


def draw_twin(dice: Random, original: History) -> History | None:
    """Returns the same deliveries in another order, if they all have dates or all have numbers."""
    sent = [replace(delivery, phase=Phase.ON_TIME) for delivery in original.deliveries]
    if {delivery.route.order for delivery in sent} not in ({"time"}, {"number"}):
        return None
    order = dice.sample(sent, len(sent))
    places = [n for n, delivery in enumerate(order) if delivery.role in ("wrong", "retraction")]
    for n, role in zip(places, ("wrong", "retraction")):
        order[n] = next(delivery for delivery in sent if delivery.role == role)
    if order == sent:
        return None
    if order[-1].role == "true" and dice.random() < 0.3:
        order[-1] = replace(order[-1], phase=Phase.LATE)
    return History(original.route, "twin", original.ledger, order, original)


def cut_for_upgrade(dice: Random, history: History) -> None:
    """Moves a random first part of the deliveries before the upgrade."""
    sent = history.deliveries
    cut = dice.randint(0, sum(delivery.phase != Phase.LATE for delivery in sent))
    sent[:cut] = [replace(delivery, phase=Phase.EARLY) for delivery in sent[:cut]]
