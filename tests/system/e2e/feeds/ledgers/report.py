"""Holds what became of each history, and prints failures and counts for ledgers.t to pass on."""
import os
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field

from evidence import Clarity, Doubt, clarity
from history import Delivery, History, Phase
from ledger import Costs, Row, table_after


@dataclass
class Trial:
    history: History
    doubts: list[Doubt]
    is_excused: bool = False  # the older release was wrong at the upgrade, or had refused a row
    costs: Costs = (0, 0)  # after the last delivery
    questions: list[str] = field(default_factory=list)  # the kinds that were open then
    is_refused: bool = False
    answers: list[str] = field(default_factory=list)
    faults: dict[str, str] = field(default_factory=dict)  # the result, for each check that failed

    def is_judged_as(self, wanted: Clarity) -> bool:
        return not self.is_excused and clarity(self.doubts) == wanted

    @property
    def is_too_low(self) -> bool:
        return any(got < true for got, true in zip(self.costs, self.history.truth))

    @property
    def is_too_high(self) -> bool:
        return self.costs != self.history.truth and not self.is_too_low

    @property
    def is_silent(self) -> bool:
        return not self.questions and not self.is_refused

    @property
    def has_revised_refund(self) -> bool:
        ledger = self.history.ledger
        return any(row.bill and row != table_after(ledger)[row.name]
                   for step in ledger for row in step)


def note(text: str) -> None:
    print(f"note |{text}")


def show_costs(costs: Costs) -> str:
    return f"{costs[0]}" + (f" and {costs[1]} for the other family" if costs[1] else "")


def show_row(row: Row) -> str:
    words = [row.name, f"{row.yuan}", f"day {row.day}", row.key != row.name and f"key {row.key}",
             row.names and f"names {row.names}", not row.is_valid and row.state,
             row.person and "other family", row.is_net and "(its refunds are spent)"]
    return " ".join(str(word) for word in words if word)


def show_delivery(delivery: Delivery) -> str:
    when = {Phase.EARLY: "early", Phase.ON_TIME: "", Phase.LATE: "late"}[delivery.phase]
    role = {"true": "", "blank": "blank amount: ", "wrong": "wrong file: "}.get(delivery.role)
    rows = "retraction" if role is None else role + "; ".join(map(show_row, delivery.rows))
    return f"{when:5} {delivery.route.name}, step {delivery.step}: {rows}"


def check(trials: list[Trial], key: str, name: str) -> None:
    """Reports one check, with the shortest histories that fail it."""
    failed = [trial for trial in trials if key in trial.faults]
    failed.sort(key=lambda trial: sum(len(each.rows) for each in trial.history.deliveries))
    print(f"check {int(bool(failed))} {name}")
    if failed:
        note(f"{len(failed)} histories fail")
    for trial in failed[:int(os.environ.get("SHOWN", 5))]:
        history = trial.history
        note(f"F{history.family}: {history.route.name}; {history.mishap}; "
             f"{clarity(trial.doubts).value}")
        for delivery in history.deliveries:
            note("    " + show_delivery(delivery))
        seen = [*trial.questions, *trial.answers, *["refused"] * trial.is_refused] or ["silent"]
        note(f"    true {show_costs(history.truth)}; {trial.faults[key]} ({', '.join(seen)})")


COLUMNS: dict[str, Callable[[Trial], bool]] = {
    "decidable": lambda trial: trial.is_judged_as(Clarity.DECIDABLE),
    "too low": lambda trial: "decidable" in trial.faults and trial.is_too_low,
    "too high": lambda trial: "decidable" in trial.faults and trial.is_too_high,
    "no revised refund": lambda trial: "decidable" in trial.faults and not trial.has_revised_refund,
    "two readings": lambda trial: trial.is_judged_as(Clarity.TWO_READINGS),
    "low unasked": lambda trial: "unasked" in trial.faults,
    "high unasked": lambda trial: (trial.is_judged_as(Clarity.TWO_READINGS) and trial.is_too_high
                                   and trial.is_silent),  # counted, but no failure
    "answered": lambda trial: bool(trial.answers),
    "then wrong": lambda trial: "answer" in trial.faults or "resend" in trial.faults,
    "twin differs": lambda trial: "twin" in trial.faults,
    "hidden": lambda trial: trial.is_judged_as(Clarity.HIDDEN),
    "excused": lambda trial: trial.is_excused,
}


def print_counts(trials: list[Trial]) -> None:
    routes: dict[str, list[Trial]] = defaultdict(list)
    mishaps: dict[str, list[Trial]] = defaultdict(list)
    for trial in trials:
        routes[trial.history.route.name].append(trial)
        mishaps[trial.history.mishap.rstrip(" 0123456789")].append(trial)
    note(f"{'route or mishap':30}" + "  ".join(COLUMNS))
    for name, group in (*sorted(routes.items()), ("ALL", trials), *sorted(mishaps.items())):
        note(f"{name:30}" + "  ".join(f"{sum(map(counts, group)):{len(title)}}"
                                      for title, counts in COLUMNS.items()))
