"""Draws a hospital's true ledger for one family, and computes what the family has really paid."""
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from random import Random
from typing import Literal


@dataclass(frozen=True)
class Row:
    """One version of a bill, a refund or a list's entry. A route sends only some of the fields."""
    name: str  # the true identity, which is never sent
    key: str  # the number that the hospital prints
    day: int  # in November
    yuan: int  # negative in a refund; an entry of a list covers one person for each 1000
    bill: str = ""  # the name of a refund's bill, which is never sent
    names: str = ""  # the key that the row refers to
    state: Literal["valid", "void", "deleted"] = "valid"
    person: int = 0  # 1 is a member of another family
    is_net: bool = False  # the bill's refunds no longer reduce it, which is never sent

    @property
    def is_valid(self) -> bool:
        return self.state == "valid"


Step = tuple[Row, ...]  # the rows that change together
Costs = tuple[int, int]  # of the family, and of the other family


def table_after(steps: Iterable[Step]) -> dict[str, Row]:
    """Returns the last version of each row, by name."""
    return {row.name: row for step in steps for row in step}


def refunded(table: dict[str, Row], bill: Row) -> int:
    return -sum(row.yuan for row in table.values() if row.bill == bill.name and row.is_valid)


def paid(table: dict[str, Row], bill: Row) -> int:
    deducted = 0 if bill.is_net else refunded(table, bill)
    return max(0, bill.yuan - deducted) if bill.is_valid else 0


def true_costs(steps: Iterable[Step]) -> Costs:
    table = table_after(steps)
    costs = [0, 0]
    for row in table.values():
        if not row.bill:
            costs[row.person] += paid(table, row)
    return costs[0], costs[1]


class Hospital:
    """Draws one ledger from the kinds of change that a route can express.

    Bills are whole thousands and partial refunds end in 10, so that amounts rarely agree by chance.
    A refund that names nothing has only one bill that it could belong to.
    """

    # After these changes, a later row could not show which record it is about.
    LAST = {"charged again", "net", "fallen", "refund twice", "reused key", "new key"}

    def __init__(self, dice: Random, kinds: set[str]) -> None:
        self.dice, self.kinds = dice, kinds
        self.naming = dice.choice(sorted(kinds & {"named", "keyed"}) + ["nothing"])
        self.amounts = dice.sample(range(8000, 60000, 1000), 30)
        self.days = dice.sample(range(2, 20), 18)
        self.steps: list[Step] = [(Row("A", "A", self.days.pop(), self.amounts.pop()),)]

    def draw(self) -> list[Step]:
        for _ in range(self.dice.choice((0, 1, 1, 2, 2, 2, 3, 3, 3, 4, 4))):
            changes = [change for change in self.changes() if change[0] in self.kinds]
            if not changes:
                break
            kind, step = self.dice.choice(changes)
            self.steps.append(step)
            if kind in self.LAST or (kind == "settled again" and self.naming == "nothing"):
                break
        return self.steps

    def changes(self) -> Iterator[tuple[str, Step]]:
        """Yields the possible next steps for one of the bills, each with its kind."""
        table = table_after(self.steps)
        bills = [row for row in table.values() if not row.bill]
        bill = self.dice.choice(bills)
        refunds = [row for row in table.values() if row.bill == bill.name]
        rest = bill.yuan - refunded(table, bill)
        other = Row(name := "ABCDEF"[len(bills)], name, self.days.pop(), self.amounts.pop())
        if not bill.is_valid:
            yield "void", (replace(bill, state="valid"),)
        elif rest == 0:
            yuan = self.dice.choice((bill.yuan, other.yuan))
            yield "charged again", (replace(bill, yuan=yuan, is_net=True),)
        else:
            yield from self.bill_changes(bill, rest, other)
            yield from self.new_refunds(bill, rest, other, len(table))
            if len(table) == 1 + len(refunds):
                yield "move", tuple(replace(row, person=1 - row.person) for row in table.values())
        if bill.is_valid and refunds:
            yield from self.refund_changes(self.dice.choice(refunds), rest)
        if self.naming != "nothing" or "refund" not in self.kinds:
            yield "second bill", (replace(other, person=bill.person),)
            yield "equal bill", (replace(other, day=bill.day, yuan=bill.yuan, person=bill.person),)
        if len(self.steps) == 1:
            yield "reused key", (replace(other, key=bill.key),)
            yield "new key", (replace(bill, key="X"),)

    def bill_changes(self, bill: Row, rest: int, other: Row) -> Iterator[tuple[str, Step]]:
        deducted = bill.yuan - rest
        earlier = {row.yuan for step in self.steps for row in step if row.name == bill.name}
        for yuan in (other.yuan, *sorted(earlier - {bill.yuan})):
            if yuan > deducted:
                yield "amount", (replace(bill, yuan=yuan),)
        if bill.day < 20:
            yield "day", (replace(bill, day=other.day),)
        yield "void", (replace(bill, state="void"),)
        yield "delete", (replace(bill, state="deleted"),)
        if 0 < deducted < rest:
            kind = self.dice.choice(("net", "fallen"))
            yield kind, (replace(bill, yuan=rest, is_net=kind == "net"),)

    def new_refunds(self, bill: Row, rest: int, other: Row, n: int) -> Iterator[tuple[str, Step]]:
        name = "RSTUVWYZ"[n - 1]
        refund = Row(name, bill.key if self.naming == "keyed" else name, 20 + n, -rest, bill.name,
                     bill.key if self.naming == "named" else "", person=bill.person)
        yield "full refund", (refund,)
        for yuan in (self.part(), 1010):  # the second one makes equal refunds common
            if yuan < rest:
                yield "refund", (replace(refund, yuan=-yuan),)
        if rest == bill.yuan:
            first = self.dice.choice((refund, replace(bill, state="void")))
            yield "settled again", (first, replace(other, day=refund.day, person=bill.person))

    def refund_changes(self, refund: Row, rest: int) -> Iterator[tuple[str, Step]]:
        if not refund.is_valid:
            if -refund.yuan <= rest:
                yield "revised refund", (replace(refund, state="valid"),)
            return
        if (yuan := self.part()) < rest - refund.yuan:
            yield "revised refund", (replace(refund, yuan=-yuan),)
        yield "revised refund", (replace(refund, state="void"),)
        yield "delete", (replace(refund, state="deleted"),)
        if self.naming == "named":
            yield "day", (replace(refund, day=refund.day + 1),)
        if self.naming == "keyed" and -refund.yuan < rest and len(self.steps) == 2:
            yield "refund twice", (replace(refund, name=refund.name + "2"),)

    def part(self) -> int:
        return self.dice.randrange(1110, 7000, 100)
