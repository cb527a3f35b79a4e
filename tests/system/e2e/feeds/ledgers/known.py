"""Lists short histories that are hard to get right, so that every run has them."""
from dataclasses import replace

from history import (CAPTURE, DATED, EVENTS, PLAIN, READS, SEQUENCE, STATED, UNDATED, Delivery,
                     History, Phase, Route, in_order)
from ledger import Row, Step

A = Row("A", "A", 10, 20000)


def refund(yuan: int, name: str = "R") -> Row:
    return Row(name, name, 21, -yuan, bill="A", names="A")


def void(row: Row) -> Row:
    return replace(row, state="void")


def deleted(row: Row) -> Row:
    return replace(row, state="deleted")


def history(number: int, route: Route, *rows: Row | Step, late: int | None = None) -> History:
    """Sends the steps in order, except for the one with the index `late`."""
    ledger: list[Step] = [(step,) if isinstance(step, Row) else step for step in rows]
    sent = in_order(route, ledger)
    if late is not None:
        sent.append(replace(sent.pop(late), phase=Phase.LATE))
    return History(route, f"known failure {number}", ledger, sent)


def with_wrong_file(right: History, *rows: Row) -> History:
    """Puts a wrong file before the last delivery, and retracts it at the end."""
    wrong = replace(right.deliveries[-1], rows=rows, role="wrong")
    right.deliveries[-1:] = [wrong, right.deliveries[-1], replace(wrong, role="retraction")]
    return right


def charged_again() -> list[History]:
    """Returns two histories of a bill that is charged again after a refund that names nothing."""
    back = replace(refund(20000), names="")
    resent = history(15, PLAIN, A, back, replace(A, is_net=True))
    resent.deliveries += [replace(each, phase=Phase.LATE) for each in resent.deliveries]
    return [resent, history(16, SEQUENCE, A, replace(back, yuan=-5010),
                            replace(back, name="S", key="S", yuan=-14990),
                            replace(A, yuan=19000, is_net=True))]


def known_failures() -> list[History]:
    file_first = history(14, CAPTURE, A, replace(A, name="B", key="B"))
    file_first.deliveries[0] = Delivery(UNDATED, 0, (A,))
    keyed = replace(refund(1000), key="A", names="")
    void_by_key = history(17, SEQUENCE, A, keyed, void(A), late=0)
    void_by_key.mishap = "blank cells"
    return [
        *(history(1, route, A, refund(20000), void(refund(20000))) for route in (DATED, CAPTURE)),
        history(2, STATED, A, refund(4000), refund(1000)),
        history(3, STATED, A, refund(15000), refund(5000, "S"), void(refund(15000))),
        history(4, READS, A, refund(4000), deleted(refund(4000))),
        history(5, STATED, A, refund(1000), void(refund(1000)), late=0),
        history(5, CAPTURE, A, refund(1000), deleted(refund(1000)), late=0),
        history(6, STATED, A, refund(4000), void(refund(4000)), late=1),
        history(7, STATED, A, replace(A, yuan=30000), refund(1000), late=1),
        history(8, CAPTURE, A, refund(1000), refund(1000, "S"), late=0),
        history(9, DATED, A, void(A), A, late=1),
        history(10, SEQUENCE, A, void(A), late=0),
        with_wrong_file(history(11, EVENTS, A, replace(A, yuan=21000)),
                        replace(A, key="A1W", yuan=1000, names="A0")),
        with_wrong_file(history(12, UNDATED, (A, refund(3000))),
                        replace(A, yuan=200000), refund(30000)),
        with_wrong_file(history(13, DATED, A, void(A), A), replace(A, yuan=2000)),
        file_first,
        *charged_again(),
        void_by_key,
    ]
