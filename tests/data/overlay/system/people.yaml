# The default roles and one route. Nobody is asked before a visit, and no weekly sign of life is sent.
routes:
  - route: 一般
    owner: [cadre, team, township, county]
    notify: [cadre, team]
    ask: []
bad_number_after: 3
