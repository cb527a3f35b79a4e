"""main.py SEED LEDGERS - plays the histories of ledgers.t, and judges the families' costs.

ledger.py knows the truth, history.py what is sent, and evidence.py what that shows. A decidable
history must end with the true costs. One with two readings may end lower only if a question is open
or a row is listed as refused. One that looks like another history is only counted.
"""
import os
import sys
from collections.abc import Iterable
from random import Random

from county import County
from evidence import Clarity, find_doubts, truthful_answer
from history import (DATED, MISHAPS, PLAIN, UNDATED, History, Phase, cut_for_upgrade,
                     draw_history, draw_twin)
from known import known_failures
from ledger import Costs, refunded, table_after, true_costs
from report import Trial, check, note, print_counts, show_costs
from sender import SPARE_FAMILY, Sender

CHECKS = {
    "known": "the listed short histories end right",
    "decidable": "a history whose deliveries decide its costs ends with the true ones",
    "unasked": "a history with two readings does not end too low without a question or a refusal",
    "twin": "with dates or numbers, the order of arrival changes no cost",
    "answer": "truthful answers give the true costs",
    "resend": "a resend undoes no answer",
    "restart": "a restart from the log changes no cost",
}


def draw_histories(dice: Random, count: int) -> list[History]:
    """Returns the known failures, the drawn histories and their twins, each with a family."""
    wanted = os.environ.get("ROUTE", "")
    plans = [(route, mishap) for route in MISHAPS for mishap in MISHAPS[route]
             if route.name.startswith(wanted)]
    histories = [history for history in known_failures() if history.route.name.startswith(wanted)]
    for n in range(count):
        route, mishap = plans[n % len(plans)]
        # Most of a short run's time goes into files, and each further date needs many of them.
        is_short = count <= 2000 and route.form == "file"
        longest = 5 if not is_short else 4 if route in (DATED, UNDATED) else 3
        histories.append(draw_history(dice, route, mishap, longest))
        if twin := draw_twin(dice, histories[-1]):
            histories.append(twin)
    family = SPARE_FAMILY + 1
    for history in histories:
        history.family = family
        family += len(history.households)
    return histories


def truth_at_upgrade(history: History) -> Costs:
    """Returns the costs by the early deliveries, read in the sender's order."""
    early = [each for each in history.deliveries if each.phase == Phase.EARLY]
    roles = {"true"} if any(each.role == "retraction" for each in early) else {"true", "wrong"}
    return true_costs(each.rows for each in sorted(early, key=lambda each: each.step)
                      if each.role in roles)


def ends_with_refunded_bill(history: History) -> bool:
    table = table_after(history.ledger)
    return history.route == PLAIN and any(
        not row.bill and refunded(table, row) == row.yuan for row in history.deliveries[-1].rows)


class Judge:
    def __init__(self, histories: list[History]) -> None:
        self.trials = {history: Trial(history, find_doubts(history)) for history in histories}
        self.county = County()
        self.sender = Sender(self.county, histories)
        self.county.register([SPARE_FAMILY, *(n for each in histories for n in each.households)])

    def costs(self, histories: Iterable[History]) -> dict[History, Costs]:
        found = {}
        for history in histories:
            yuan = [self.county.cost(n, history.route.is_list) for n in history.households]
            found[history] = (yuan[0], sum(yuan[1:]))
        return found

    def refused_families(self) -> set[int]:
        return self.county.refused_families(history.family for history in self.trials)

    def expect(self, key: str, wanted: dict[History, Costs]) -> None:
        """Records a fault under the key for each family that does not have the wanted costs."""
        for history, costs in self.costs(wanted).items():
            if costs != wanted[history]:
                result = f"counts {show_costs(costs)}, and not {show_costs(wanted[history])}"
                self.trials[history].faults[key] = result

    def send(self, phase: Phase) -> None:
        self.sender.send({history: [each for each in history.deliveries if each.phase == phase]
                          for history in self.trials})

    def upgrade(self, dice: Random) -> None:
        for history in self.trials:
            cut_for_upgrade(dice, history)
        self.send(Phase.EARLY)
        before = self.costs(each for each in self.trials if each.deliveries[0].phase == Phase.EARLY)
        refused = self.refused_families()
        for history, costs in before.items():  # the log lacks what the older release has refused
            is_right = costs == truth_at_upgrade(history) and history.family not in refused
            self.trials[history].is_excused = not is_right
        self.county.ask_script("upgrade")
        self.expect("upgrade", before)

    def deliver(self) -> None:
        self.send(Phase.ON_TIME)
        self.county.ask_script("restart")
        self.county.ask_script(f"wait {2 * 86400}")
        self.sender.restart_counter()
        self.send(Phase.LATE)

    def judge_costs(self) -> None:
        questions, refused = self.county.questions(), self.refused_families()
        for history, costs in self.costs(self.trials).items():
            trial, result = self.trials[history], f"counts {show_costs(costs)}"
            trial.costs, trial.is_refused = costs, history.family in refused
            trial.questions = [kind for n in history.households for _, kind in questions.get(n, [])]
            if trial.is_judged_as(Clarity.DECIDABLE) and costs != history.truth:
                trial.faults["decidable"] = result
            if trial.is_judged_as(Clarity.TWO_READINGS) and trial.is_too_low and trial.is_silent:
                trial.faults["unasked"] = result
            if trial.faults and history.mishap.startswith("known"):
                trial.faults["known"] = result
            first = self.trials[history.original or history]
            if costs != first.costs and not trial.is_excused and not first.is_excused:
                trial.faults["twin"] = f"{result}, but F{first.history.family} counts " \
                                       f"{show_costs(first.costs)} ({first.history.mishap})"

    def answer_questions(self) -> list[Trial]:
        """Answers what can be answered truthfully, and returns the trials that are then clear."""
        asked = [trial for trial in self.trials.values() if trial.questions and not trial.is_excused
                 and not trial.is_judged_as(Clarity.HIDDEN)]
        clear = []
        for _ in range(12):  # an answer may end another question of the family, or raise one
            questions, pending, asked = self.county.questions(), asked, []
            for trial in pending:
                waiting = [each for n in trial.history.households for each in questions.get(n, [])]
                if not waiting:
                    clear.append(trial)
                    continue
                review, kind = waiting[0]
                approve = truthful_answer(trial.history, trial.doubts, kind)
                if approve is not None:
                    self.county.answer(review, approve)
                    trial.answers.append("approved" if approve else "declined")
                    asked.append(trial)
        for trial in asked:
            trial.faults["answer"] = "the questions do not end"
        return clear

    def judge_answers(self) -> None:
        clear = self.answer_questions()
        self.expect("answer", {trial.history: trial.history.truth for trial in clear})
        right = [trial.history for trial in clear if "answer" not in trial.faults]
        self.sender.send({history: [each for each in history.deliveries if each.role == "true"][-1:]
                          for history in right})
        # A bill that followed its full refund, and comes again, may have been charged again.
        asked = self.county.questions()
        right = [each for each in right
                 if each.family not in asked or not ends_with_refunded_bill(each)]
        self.expect("resend", {history: history.truth for history in right})

    def judge_restart(self) -> None:
        # `explain` takes longer in a larger county, so `db verify` has to vouch for the rest.
        before = {history: trial.costs for history, trial in list(self.trials.items())[:3000]}
        before |= self.costs(history for history in before if self.trials[history].answers)
        self.county.ask_script("restart")
        self.expect("restart", before)


def main(seed: int, count: int) -> None:
    dice = Random(seed)
    judge = Judge(draw_histories(dice, count))
    if os.environ.get("UPGRADE_FROM"):
        CHECKS["upgrade"] = "the upgrade changes no cost"
        judge.upgrade(dice)
    judge.deliver()
    judge.judge_costs()
    judge.judge_answers()
    judge.judge_restart()
    trials = list(judge.trials.values())
    for key, name in CHECKS.items():
        check(trials, key, name)
    note(f"SEED={seed} LEDGERS={count}")
    print_counts(trials)
    print("end")


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]))
