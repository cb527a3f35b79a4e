"""Decides how much of its truth a history shows, and what a person would learn by asking.

This module computes no costs. It only looks for the ways in which a careful reader of the
deliveries could be left in doubt.
"""
from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum
from itertools import combinations
from typing import NamedTuple

from history import RESTARTED, Delivery, History
from ledger import Row, refunded, table_after


class Clarity(Enum):
    DECIDABLE = "decidable"
    TWO_READINGS = "two readings"
    HIDDEN = "indistinguishable"  # the deliveries look like those of another ledger


class Said(NamedTuple):
    delivery: Delivery
    row: Row


@dataclass(frozen=True)
class Doubt:
    kind: str  # of the review item that would ask about it
    approve: bool  # the truthful answer


HIDDEN = Doubt("hidden", False)


def effect(row: Row) -> tuple[int, int] | None:
    return (row.person, row.yuan) if row.is_valid else None


def are_ordered(a: Delivery, b: Delivery) -> bool:
    return a.route.order != "" and a.route.order == b.route.order


def last_version(said: list[Said], truth: Row) -> Iterator[Doubt]:
    """Compares the ways to read the versions of one row that the sender has not put in order.

    The last to arrive is true if nothing was resent. The last that was new is true if every repeat
    was a resend. A void that came first is true if it overtook its row.
    """
    rows = [row for delivery, row in said if not any(
        are_ordered(delivery, other) and other.step > delivery.step for other, _ in said)]
    distinct = {(effect(row), row.is_valid and row.day): row for row in rows}
    readings = {effect(rows[-1]), effect(list(distinct.values())[-1])}
    if not rows[0].is_valid:
        readings.add(None)
    if said[0].delivery.route == RESTARTED and len(distinct) < len(rows):
        readings.update(map(effect, rows))  # one run of the counter may repeat part of another
    if effect(truth) not in readings:
        yield HIDDEN
    elif len(readings) > 1:
        yield Doubt("changed_back", effect(rows[-1]) == effect(truth))


def spent_refunds(said: list[Said], bill: Row, table: dict[str, Row]) -> Iterator[Doubt]:
    """Looks for a bill that may include its refunds, or may have been charged again after them."""
    deducted = refunded(table, bill)
    versions = [n for n, (_, row) in enumerate(said) if row.name == bill.name]
    refunds = [n for n, (_, row) in enumerate(said) if row.bill == bill.name]
    if not versions or not deducted:
        return
    amounts = {said[n].row.yuan for n in versions}
    last = said[versions[-1]].delivery
    is_shown = False
    if any(yuan + deducted in amounts for yuan in amounts):
        is_shown = True
        yield Doubt("refund_included", bill.is_net)
    if deducted in amounts and last.route.form == "message":
        if any(are_ordered(said[n].delivery, last) for n in refunds):
            is_shown = True
        elif len(versions) > 1 and versions[-1] > refunds[-1]:
            is_shown = True
            yield Doubt("changed_back", bill.is_net)
    if bill.is_net and not is_shown:
        yield HIDDEN


def repeated_refunds(said: list[Said]) -> Iterator[Doubt]:
    """Looks for two messages with an equal refund under the key of its bill."""
    refunds = [(delivery, row) for delivery, row in said if row.bill == row.key and row.is_valid
               and delivery.route.form == "message"]
    for (first, a), (second, b) in combinations(refunds, 2):
        is_resend = are_ordered(first, second) and first.step == second.step
        if (a.key, a.day, a.yuan) == (b.key, b.day, b.yuan) and not is_resend:
            yield Doubt("changed_back", a.name != b.name)


def look_alikes(said: list[Said]) -> Iterator[Doubt]:
    """Looks for equal bills under two keys, and for one key with another day and another amount."""
    bills = [(delivery, row) for delivery, row in said if not row.bill]
    for (first, a), (second, b) in combinations(bills, 2):
        if {first.route.form, second.route.form} <= {"change", "read"}:
            continue  # a database's key is the bill
        if a.key == b.key and a.day != b.day and a.yuan != b.yuan:
            yield Doubt("same_record", a.name == b.name)
        if a.key != b.key and (a.day, a.yuan) == (b.day, b.yuan):
            yield Doubt("same_record", a.name == b.name)


def find_doubts(history: History) -> list[Doubt]:
    """Returns one doubt for each question that the history can raise."""
    if history.route.form == "event":
        return []  # each event names the one that it replaces
    said = [Said(delivery, row) for delivery in history.deliveries if delivery.role == "true"
            for row in delivery.rows]
    table = table_after(history.ledger)
    doubts = [*set(repeated_refunds(said)), *set(look_alikes(said))]
    for name, row in table.items():
        if versions := [each for each in said if each.row.name == name]:
            doubts += last_version(versions, row)
        if not row.bill:
            doubts += spent_refunds(said, row, table)
    return doubts


def clarity(doubts: list[Doubt]) -> Clarity:
    if HIDDEN in doubts:
        return Clarity.HIDDEN
    return Clarity.TWO_READINGS if doubts else Clarity.DECIDABLE


def truthful_answer(history: History, doubts: list[Doubt], kind: str) -> bool | None:
    """Returns whether to approve a question, or None if it is unclear which row it is about."""
    answers = {doubt.approve for doubt in doubts if doubt.kind == kind}
    if not answers and kind == "same_record":
        if sum(not row.bill for row in table_after(history.ledger).values()) == 1:
            return True
        if all(delivery.route.form not in ("file", "message") for delivery in history.deliveries):
            return False
    if not answers and kind == "refund_included":
        return False
    return answers.pop() if len(answers) == 1 else None
