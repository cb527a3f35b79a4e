# Texts go out at once and at any hour, in the default wording: there is no introduction, and there
# are no quiet hours, budgets or storms. A test that needs one of those keys appends it.
deadline:
  yellow: {days: 10}
  orange: {days: 5}
  red: {hours: 24}
clocks:
  all: [{at: 50, do: remind}, {at: 100, do: remind}, {at: 100, do: escalate}]
