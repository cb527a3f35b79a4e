-- schema.sql - version 4 of the database. migrate.c runs this file to create a new database, and
-- PostgreSQL's tables are derived from the result (../postgres/transfer.c).
--
-- tests/unit/schema_sql.c fails if the tables differ from the engine's descriptions of its rows.
--
-- Times are microseconds since 1970 UTC, and days are counted from 1970-01-01 in the county's time
-- zone. A flag is 0 or 1. In the engine's columns, NULL means "never" or "none".
-- The log has no index, because every index would slow down ingestion.
--
-- TEXT is only for ids and codes. Free text has the type ANY. Except in `meta`, such a column is
-- encrypted, and an erasure removes the erased names from it; the comments describe its decrypted
-- value. sealed.awk lists these columns for the program, and reads two tags after the type:
--
--   /* own rule */     ../sql/erase.c has a rule of its own for the value, or leaves it unchanged
--   /* bound to C */   the value is decrypted with its row's column C, and also has its own rule
--
-- Every page has a checksum (page_sums.c), so another program may read this database, but whatever
-- it writes counts as damage.

-- ---- The log and the database itself ------------------------------------------------------------

-- Facts about this file, as name and value. `id` is 32 random hex digits and ties snapshots and the
-- marks file to the database. `key_fingerprint` identifies the pseudonym key; `key` is the key
-- itself, until it has been moved to its own file. `restored` is the time at which this file was
-- restored from a backup.
CREATE TABLE meta (
    name  TEXT PRIMARY KEY,
    value ANY NOT NULL
) STRICT, WITHOUT ROWID;

-- The keys that encrypt columns, each wrapped by a key of the key file. There is more than one only
-- while a rotation is encrypting older values again.
CREATE TABLE data_key (
    id      INTEGER PRIMARY KEY, -- new values are encrypted with the highest
    wrapped BLOB NOT NULL
) STRICT;

-- A single row with the database's owner and the end of the log. Every commit updates it on the
-- condition that `epoch` and `pos` have the expected values. This is the fence that stops a former
-- owner from writing. The n_ columns count the inputs ever accepted, by kind.
CREATE TABLE service (
    id                INTEGER PRIMARY KEY,        -- always 0
    epoch             INTEGER NOT NULL,           -- rises each time an owner opens the database
    pos               INTEGER NOT NULL,           -- seq of the last input in the log
    n_event           INTEGER NOT NULL DEFAULT 0,
    n_reply           INTEGER NOT NULL DEFAULT 0,
    n_delivery_report INTEGER NOT NULL DEFAULT 0,
    n_tick            INTEGER NOT NULL DEFAULT 0,
    n_rules           INTEGER NOT NULL DEFAULT 0,
    n_backfill        INTEGER NOT NULL DEFAULT 0, -- starts and ends of backfill
    n_outage          INTEGER NOT NULL DEFAULT 0,
    n_restored        INTEGER NOT NULL DEFAULT 0,
    n_upgrade         INTEGER NOT NULL DEFAULT 0, -- program upgrades
    n_refusals        INTEGER NOT NULL DEFAULT 0  -- changes in a feed's rejection rate
) STRICT;

-- The log: every accepted input, in order. Rows are only appended, except that retention deletes
-- old ones and an erasure redacts bodies.
CREATE TABLE event (
    seq  INTEGER PRIMARY KEY, -- position in the log, from 1
    now  INTEGER NOT NULL,    -- the county's time at which the input was applied
    kind INTEGER NOT NULL,    -- enum sw_input_kind, which also describes `body`
    body ANY /* bound to seq */ NOT NULL -- pseudonymised text
) STRICT;

-- The names, identity numbers, phones, addresses and village groups that pseudonyms stand for. A row
-- is written with the first input that has the value, and deleted by the erasure or purge that
-- removes the last one. The index on `token` is in memory (base/directory.h): on disk, its random
-- keys would make an import rewrite one page for every value.
CREATE TABLE identity (
    id    INTEGER PRIMARY KEY,
    token BLOB NOT NULL, -- the kind (enum sw_personal) and the 12 bytes of the pseudonym's HMAC
    value ANY /* bound to token */ NOT NULL
) STRICT;

-- The retention purges, one row per month in which rows were deleted. It accounts for the gaps in
-- the log.
CREATE TABLE purge (
    month TEXT PRIMARY KEY, -- such as 2026-11
    until INTEGER NOT NULL, -- the log may have gaps up to this seq
    n     INTEGER NOT NULL, -- log rows deleted
    pos   INTEGER NOT NULL  -- end of the log at the purge; snapshots up to here are invalid
) STRICT, WITHOUT ROWID;

-- The packed rule files of every ruleset that was ever active, by digest. The legends that steps
-- cite for their words are here too (struct sw_legend_row). No row is ever changed or deleted.
CREATE TABLE bundle (
    digest TEXT PRIMARY KEY,
    body   ANY /* own rule */ NOT NULL
) STRICT;

-- One row for each time that a ruleset became active.
CREATE TABLE activation (
    number  INTEGER PRIMARY KEY,
    seq     INTEGER NOT NULL,         -- the input that activated the ruleset
    at      INTEGER NOT NULL,
    digest  TEXT NOT NULL,            -- refers to `bundle`
    version TEXT NOT NULL DEFAULT '', -- as declared by the rule files
    origin  TEXT NOT NULL DEFAULT '', -- start, reload or rollback
    person  ANY NOT NULL DEFAULT '',  -- the person responsible
    reason  ANY NOT NULL DEFAULT '',
    preview TEXT NOT NULL DEFAULT ''  -- totals of the preview
) STRICT;

-- A single row with the engine's county-wide state.
CREATE TABLE county (
    id                   INTEGER NOT NULL,
    today                INTEGER, -- the engine's current day
    version              TEXT,    -- fingerprint and version of the program that decided last
    upgrade_day          INTEGER, -- day on which an upgrade re-evaluates all households
    rules_since          INTEGER, -- day on which the active ruleset was activated
    next_case            INTEGER, -- lower bound of the next case number
    backfill             INTEGER, -- 1 during a backfill, 2 during a guided go-live
    outage               INTEGER, -- flag: an outage is in progress, so no notifications are sent
    restored             INTEGER, -- time of the latest restore
    restored_from        INTEGER, -- inputs after this time were lost by the restore
    restored_holds       INTEGER, -- flag: messages are held until a person releases them
    message_offset       INTEGER, -- is added to the ids of messages; rises with each restore
    spread               INTEGER, -- day of an area event whose households are still being evaluated
    spread_is_statement  INTEGER, -- flag: that event is a statement
    alerts_counted       INTEGER, -- day for which `alert_count` is being counted
    rules_changed        INTEGER, -- flag: held notices must be checked against new rules
    handover_at          INTEGER, -- time at which new owners are to be notified of their cases
    owners_counted       INTEGER, -- time at which households without an owner are to be counted
    owners_missing       INTEGER, -- result of the last such count
    owners_changed       INTEGER, -- flag: owners have changed since that count
    owners_missing_since INTEGER, -- since when some households have had no owner
    alive                INTEGER, -- when the weekly sign of life is due
    weekly_at            INTEGER, -- when the next part of this week's texts is due
    weekly_area          INTEGER, -- areas whose weekly texts are done
    unstarted_case       INTEGER, -- while a backfill is ending, the next case to start; otherwise 0
    remind_at            INTEGER, -- when today's reminders of review items are due
    last_review          INTEGER, -- the number of the newest review item
    applications_at      INTEGER, -- when today's messages about applications are due
    last_application     INTEGER, -- number of the newest application
    codes_today          INTEGER, -- codes granted to applicants today
    answers_today        INTEGER, -- calls for help answered today
    emergencies_at       INTEGER, -- when to text officers about emergencies that raised no alert
    emergencies_after    INTEGER, -- that text covers the review items after this one
    PRIMARY KEY (id)
) STRICT, WITHOUT ROWID;

-- ---- Intake -------------------------------------------------------------------------------------

-- Rejected inputs, stored so that a person can inspect, retry or drop them. The table is limited to
-- the newest 100 000 rows and 64 MiB, but always retains the newest 500 rows of each feed.
CREATE TABLE rejected (
    id       INTEGER PRIMARY KEY,
    at       INTEGER NOT NULL,
    endpoint TEXT NOT NULL,              -- where the input was received
    reason   TEXT NOT NULL,              -- reason code
    text     ANY NOT NULL,               -- explanation for people
    body     ANY NOT NULL,               -- the pseudonymised input, possibly shortened
    sender   TEXT NOT NULL DEFAULT '',   -- the authenticated feed, if any
    feed     TEXT NOT NULL DEFAULT '',   -- the sender, or else the feed of the event's type
    is_whole INTEGER NOT NULL DEFAULT 0, -- flag: `body` is complete and can be retried
    kind     INTEGER NOT NULL DEFAULT 1, -- enum sw_input_kind; 0 for a table's row
    ended    INTEGER NOT NULL DEFAULT 0, -- time of the successful retry or the drop; 0 while open
    note     ANY NOT NULL DEFAULT '',    -- the person who dropped it, and the reason
    row_key  INTEGER NOT NULL DEFAULT 0, -- of a table's row: a keyed hash of its cells
    import   INTEGER NOT NULL DEFAULT 0  -- of a table's row: its file's id; 0 if several had it
) STRICT;
CREATE INDEX rejected_feed ON rejected(feed);
CREATE INDEX rejected_event ON rejected(ended) WHERE row_key = 0 AND ended = 0 AND feed <> '';
CREATE INDEX rejected_open ON rejected(feed) WHERE ended = 0;
CREATE UNIQUE INDEX rejected_row ON rejected(row_key) WHERE row_key <> 0 AND ended = 0;

-- The last week's crashes of the county's daemons (loop/crashes.c). Only PostgreSQL uses it.
CREATE TABLE crash (
    at          INTEGER PRIMARY KEY,
    fingerprint INTEGER NOT NULL, -- a keyed hash of what the daemon was doing
    work        INTEGER NOT NULL  -- the key of a piece of the engine's work; 0 for an input
) STRICT;

-- The number of inputs ever rejected, by reason code.
CREATE TABLE refusal (
    reason TEXT PRIMARY KEY,
    n      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- The missing sequence numbers of each publisher that numbers its events.
CREATE TABLE gaps (
    feed      TEXT NOT NULL,
    publisher TEXT NOT NULL,
    missing   TEXT NOT NULL,    -- ranges, such as 3,17-19,501-
    open      INTEGER NOT NULL, -- count of missing numbers below the final open range
    lost      INTEGER NOT NULL, -- count of numbers that were given up
    PRIMARY KEY (feed, publisher)
) STRICT, WITHOUT ROWID;

-- The pending events (those waiting for their subject to be registered) for which a task has asked
-- a person to investigate. The events themselves are replayed from the log.
CREATE TABLE asked (
    event INTEGER NOT NULL, -- identifies the pending event
    task  INTEGER,          -- hash of the subject and the event type
    PRIMARY KEY (event)
) STRICT, WITHOUT ROWID;

-- The problems of each feed. A column from `silent` to `amounts`, or `refused`, holds the day on
-- which that problem began, or 0.
CREATE TABLE feed (
    feed       TEXT NOT NULL,
    silent     INTEGER, -- no events for one and a half periods
    late       INTEGER, -- no batch was closed within the period
    short      INTEGER, -- a batch has fewer rows than it declared
    long       INTEGER, -- a batch has more rows than it declared
    sum        INTEGER, -- a batch's amounts differ from its declared sum
    many       INTEGER, -- far more rows than usual
    few        INTEGER, -- far fewer rows than usual
    amounts    INTEGER, -- amounts are at least ten times the usual, or a tenth
    times      INTEGER, -- the factor of that deviation
    is_less    INTEGER, -- flag: the amounts are smaller, not larger
    unreported INTEGER, -- bit set of the problems not yet reported to the county
    refused    INTEGER, -- a quarter or more of recent events were rejected
    PRIMARY KEY (feed)
) STRICT, WITHOUT ROWID;

-- ---- Evaluation ---------------------------------------------------------------------------------

-- The evaluation state of households and areas.
CREATE TABLE subject (
    id           TEXT NOT NULL, -- household/ID or area/CODE
    due          INTEGER,       -- next day on which time alone can change the result
    level        TEXT,
    removal      TEXT,          -- how a cause was retracted since the last evaluation, if one was
    coping_since INTEGER,       -- day on which people reported that the household copes
    spent        INTEGER,       -- hundredths of points that have been added since that day
    found_on     INTEGER,       -- day of the last finding
    found_level  TEXT,          -- the level that this finding covers
    is_denied    INTEGER,       -- flag: the finding was "wrong record"
    PRIMARY KEY (id)
) STRICT, WITHOUT ROWID;

-- The state of one rule for one subject. There is no row if the rule never mattered.
CREATE TABLE hit (
    subject TEXT NOT NULL,
    rule    TEXT NOT NULL,
    n       INTEGER, -- order among the subject's hits
    state   TEXT,    -- off, waiting, on, kept, held or carried
    points  REAL,
    since   INTEGER, -- day on which the condition became true, or became a hit
    ended   INTEGER, -- day on which the condition became false, or the hit ended
    asked   INTEGER, -- day of the last task for this hit; 0 if never
    noted   INTEGER, -- day on which the case recorded this cause; 0 if never
    task    INTEGER, -- enum sw_hit_task
    named   INTEGER, -- flag: a notification has named this cause
    -- the keys of its troubles, and how many records report them
    trouble1 INTEGER DEFAULT 0,
    trouble2 INTEGER DEFAULT 0,
    trouble3 INTEGER DEFAULT 0,
    trouble4 INTEGER DEFAULT 0,
    reports  INTEGER DEFAULT 0,
    PRIMARY KEY (subject, rule)
) STRICT, WITHOUT ROWID;

-- The recent changes of the four tables above, in order (persisted.c). A key's newest entry
-- replaces its row in the table, or removes it if the flag `deleted` is set. They are empty
-- after a clean stop.
CREATE TABLE subject_journal (
    entry INTEGER PRIMARY KEY, deleted INTEGER NOT NULL,
    id TEXT, due INTEGER, level TEXT, removal TEXT,
    coping_since INTEGER, spent INTEGER, found_on INTEGER, found_level TEXT, is_denied INTEGER
) STRICT;
CREATE TABLE hit_journal (
    entry INTEGER PRIMARY KEY, deleted INTEGER NOT NULL,
    subject TEXT, rule TEXT, n INTEGER, state TEXT, points REAL, since INTEGER, ended INTEGER,
    asked INTEGER, noted INTEGER, task INTEGER, named INTEGER,
    trouble1 INTEGER DEFAULT 0, trouble2 INTEGER DEFAULT 0, trouble3 INTEGER DEFAULT 0,
    trouble4 INTEGER DEFAULT 0, reports INTEGER DEFAULT 0
) STRICT;

-- Events that the engine itself added to a household's history, where rules can read them. They are
-- decisions, so they are loaded from here and not derived from the log.
CREATE TABLE own_event (
    seq           INTEGER NOT NULL, -- the input that caused the event
    n             INTEGER NOT NULL, -- order within that input
    household     TEXT,
    type          TEXT,             -- such as alert.raised, case.cleared or measure.logged
    id            ANY,              -- distinguishes events of one type
    value         ANY,              -- the level, outcome, measure or kind of household
    score         REAL,
    at            INTEGER,
    is_retraction INTEGER,          -- flag: retracts the event with this type and id
    PRIMARY KEY (seq, n)
) STRICT, WITHOUT ROWID;

-- Requests for a person to verify a household's situation or to act on it. At most one is open per
-- household and rule.
CREATE TABLE task (
    id        INTEGER PRIMARY KEY,
    household TEXT NOT NULL,
    rule      TEXT NOT NULL,
    text      ANY NOT NULL,
    opened    INTEGER NOT NULL,
    closed    INTEGER,                   -- NULL while the task is open
    area      TEXT NOT NULL DEFAULT '',  -- area code; empty if unknown
    -- flag: hidden from lists, as one of a possible flood of tasks
    unseen    INTEGER NOT NULL DEFAULT 0
) STRICT;
CREATE UNIQUE INDEX task_open ON task(household, rule) WHERE closed IS NULL;

-- ---- Cases --------------------------------------------------------------------------------------

-- The current state of every case. The columns up to `due` are for lists and reports. The engine
-- loads those after `redacted`, and some of the first group, at a start.
CREATE TABLE cases (
    number        INTEGER PRIMARY KEY,        -- the number by which people refer to the case
    household     TEXT NOT NULL,              -- household id; empty for a case about an area
    area          TEXT NOT NULL,              -- area code
    place         ANY /* own rule */ NOT NULL,  -- name of the place, for lists
    name          ANY /* own rule */ NOT NULL,  -- pseudonym of the head's name, for lists
    state         TEXT NOT NULL,
    level         TEXT NOT NULL,
    outcome       TEXT NOT NULL,
    owner         TEXT NOT NULL,              -- cadre id; empty if there is no owner
    causes        ANY /* own rule */ NOT NULL,  -- JSON array of {rule, label, points, text}
    rules         TEXT NOT NULL,              -- digest of the ruleset that evaluated it last
    score         REAL NOT NULL,
    opened        INTEGER NOT NULL,
    updated       INTEGER NOT NULL,
    due           INTEGER NOT NULL DEFAULT 0, -- the deadline shown in lists; 0 if there is none
    redacted      INTEGER NOT NULL DEFAULT 0, -- the last step whose text retention has deleted
    subject       TEXT,                       -- household/ID or area/CODE
    deadline      INTEGER,                    -- the engine's own copy of the deadline
    wakes         INTEGER,                    -- next time at which the case's timer fires
    clock_paused  INTEGER,                    -- start of the current pause; 0 if not paused
    clock_until   INTEGER,                    -- time at which the pause ends by itself
    escalated_to  TEXT,                       -- area to which the case was last escalated
    late          INTEGER,                    -- flag: the case is overdue
    acting        TEXT, -- cadre doing the owner's work: the owner or a substitute
    notified      TEXT,                       -- cadre last notified of being the acting one
    alerted_level TEXT,                       -- level of the last alert
    alerted_at    INTEGER, -- time of the last alert; 0 if none, or if it was retracted
    steps         INTEGER,                    -- number of steps
    previous      INTEGER,                    -- number of the case of which this one is a relapse
    proposer      TEXT,                       -- cadre who made the last proposal
    proposal      TEXT,                       -- the one that stands: denial, entry, release or empty
    approver1     TEXT,                       -- cadre who gave the first of its approvals
    approver2     TEXT,
    approver3     TEXT,
    approver4     TEXT,
    approver5     TEXT,
    checked_by    TEXT,                       -- cadre who checked the assets for the last entry
    moved_by      TEXT,                       -- cadre who last moved or merged the household
    verdict       TEXT,                       -- result of the visit: true, false or empty
    verdict_by    TEXT,                       -- cadre who reported that result
    seen_points   INTEGER,                    -- weighted score at that visit, in hundredths
    asked_of      TEXT,                       -- cadre who was asked to explain a one-digit reply
    asked         INTEGER,                    -- the workflow event of that digit
    cleared       INTEGER,                    -- day of clearance
    closed        INTEGER,                    -- day of closing
    checks        INTEGER,                    -- follow-up checks passed since clearance
    reason        INTEGER,                    -- index of the reason in the workflow
    task          INTEGER,                    -- flag: a task asks where the ended household is
    route         TEXT,                       -- the case's route in people.yaml
    role          TEXT,                       -- the owner's role
    nearest       TEXT, -- roles of a lower level than this cannot own the case
    has_owner     INTEGER,                    -- flag: an owner has been searched for
    asked1        TEXT,                       -- first of up to five informants asked
    vote1         TEXT,                       -- that informant's vote
    asked2        TEXT,
    vote2         TEXT,
    asked3        TEXT,
    vote3         TEXT,
    asked4        TEXT,
    vote4         TEXT,
    asked5        TEXT,
    vote5         TEXT,
    entry_due     INTEGER,                    -- last day allowed for the entry into monitoring
    notice_ends   INTEGER,                    -- last day of the public notice
    posted_at     INTEGER,                    -- start of the newest entry's or exit's notice, or 0
    posted_until  INTEGER,                    -- its end, or 0
    has_objection INTEGER,                    -- 1 while the steps show an objection as waiting
    heard_late    INTEGER,                    -- 1 once a late objection has been dealt with
    origin        TEXT,                       -- alert, routine or exit
    -- the first alert (struct sw_first_alert); each time is 0 until it is known
    first_raised    INTEGER,
    first_accepted  INTEGER,
    first_delivered INTEGER,
    first_level     TEXT,
    news_at       INTEGER,                    -- when the case last had news
    cost_event    INTEGER,                    -- the event's key, if that news was only one cost
    need_at       INTEGER,                    -- when a visit last found need
    help_due      INTEGER,                    -- the deadline that a measure has met
    cause         TEXT,                       -- the rule that texts and lists name
    peak_level    TEXT,                       -- the highest level at which a visit was owed
    correction    TEXT                        -- what has ended a cause since the last alert
) STRICT;
CREATE INDEX cases_open ON cases(number) WHERE state <> 'closed';

-- What people owe on a case (engine/cases/duties.h). Its deadline is computed from these rows.
CREATE TABLE duty (
    number        INTEGER NOT NULL,
    kind          TEXT NOT NULL, -- step, or the visit for a yellow, orange or red alert
    level         TEXT,          -- the level whose time and reminders apply
    raised        INTEGER,       -- time at which the duty arose
    since         INTEGER,       -- time from which it counts, or 0 while its notice is held
    pace          TEXT,          -- unit of the next two: days, or microseconds of wall or work time
    allowed       INTEGER,       -- 0 if there is no limit
    paused        INTEGER,       -- what past pauses have added
    stages_done   INTEGER,       -- percentage up to which reminders have been sent
    is_announced  INTEGER,       -- flag: an alert has asked for the visit
    PRIMARY KEY (number, kind)
) STRICT, WITHOUT ROWID;

-- Today's score of a case, which lists show in place of `cases.score`. It can move without a step,
-- so no step vouches for it. The journal works like that of `hit`.
CREATE TABLE case_score (
    number    INTEGER NOT NULL,
    score_now REAL,
    PRIMARY KEY (number)
) STRICT, WITHOUT ROWID;
CREATE TABLE case_score_journal (
    entry INTEGER PRIMARY KEY, deleted INTEGER NOT NULL,
    number INTEGER, score_now REAL
) STRICT;

-- The append-only record of decisions in cases.
CREATE TABLE step (
    id      INTEGER PRIMARY KEY,        -- position in the record, from 1
    number  INTEGER NOT NULL REFERENCES cases(number),
    at      INTEGER NOT NULL,
    kind    TEXT NOT NULL,              -- such as raised, risen, eased or replied
    actor   ANY /* own rule */ NOT NULL,  -- cadre, feed or "engine"
    text    ANY /* own rule */ NOT NULL,
    seq     INTEGER NOT NULL DEFAULT 0, -- the input that caused the step
    data    ANY /* own rule */ NOT NULL DEFAULT '' -- evidence as a JSON object; may be empty
) STRICT;
CREATE INDEX step_case ON step(number);
-- The steps that the monthly report reads. It grows only at its end, so it is cheap to write.
CREATE INDEX step_outline ON step(id, number, at, kind)
    WHERE kind <> 'message' AND kind <> 'receipt' AND kind <> 'sent' AND kind <> 'not_sent'
    AND kind <> 'deferred' AND kind <> 'held' AND kind <> 'released' AND kind <> 'question'
    AND kind <> 'reminded' AND kind <> 'overdue' AND kind <> 'escalated'
    AND kind <> 'changed' AND kind <> 'lowered' AND kind <> 'eased' AND kind <> 'cause_gone';

-- Who did what to whom: logins, views, commands, and the changes to each household.
CREATE TABLE audit_record (
    seq     INTEGER PRIMARY KEY, -- rises in the order of the log
    at      INTEGER NOT NULL,
    kind    TEXT NOT NULL,       -- KIND of the event type page.KIND, or 'changed'
    subject TEXT NOT NULL,
    person  ANY NOT NULL,        -- the user
    data    ANY NOT NULL         -- a JSON object
) STRICT;
CREATE INDEX audit_record_kind ON audit_record(kind);
CREATE INDEX audit_record_subject ON audit_record(kind, subject);

-- ---- Notifications ------------------------------------------------------------------------------

-- A decision that one receiver is to be notified, usually about a case. The row remains after
-- sending, and records that the receiver knows of the case.
CREATE TABLE notice (
    id          INTEGER NOT NULL,
    number      INTEGER, -- case number; NULL if it is about no case
    receiver    TEXT,    -- cadre/ID or team/ID
    notice      TEXT,    -- kind of notice, such as alert or copy
    waits       TEXT,    -- the reason for waiting, such as quiet, budget or storm
    since       INTEGER, -- time of the decision
    sent        INTEGER, -- time at which the alert was sent; 0 if never
    level       TEXT,    -- level at which the receiver was notified
    answers     INTEGER, -- flag: a reply was requested, so this is not just a copy
    until       INTEGER, -- end of the wait; NULL if a person must end it
    holder      INTEGER, -- number of the storm that holds it
    rule        TEXT,    -- the cause to be named
    sent_rule   TEXT,    -- the cause that was named in the alert
    place       TEXT,    -- notices with one cause and place are merged into one message
    text        ANY,     -- the text of a notice that is about no case
    by_time     INTEGER, -- flag: caused by time passing or a rule change, not an event
    by_standard INTEGER, -- flag: caused by a change of parameters
    of_disaster INTEGER, -- flag: caused by an event over an area
    waited      INTEGER, -- flag: it was delayed, so it may be out of date
    missed      INTEGER, -- flag: it fell due during an outage
    knows       INTEGER, -- what the receiver has heard: 0 nothing, 1 only a question, 2 an alert
    replied     INTEGER, -- what the confirmation that the receiver is owed has to say; 0 if none
    has_request INTEGER, -- flag: a request for a step follows this notice
    passed_guard INTEGER, -- flag: the storm guard has seen this news
    message     INTEGER, -- the last message that carried it, or 0
    news_message INTEGER, -- the last message that gave the receiver the latest news, or 0
    losses      INTEGER, -- how many of its messages with news were lost in a row
    PRIMARY KEY (id)
) STRICT, WITHOUT ROWID;

-- The message counters of each cadre, by which texts are bundled.
CREATE TABLE receiver (
    cadre         TEXT NOT NULL,
    day           INTEGER, -- the day that the daily counters refer to
    in_day        INTEGER, -- messages on that day
    had_overdue   INTEGER, -- flag: was sent the digest of overdue cases that day
    weekly_on     INTEGER, -- day of the last weekly text
    replied_at    INTEGER, -- time of the last reply
    last_reply    INTEGER, -- keyed hash of its text; 0 once the same words would be a new answer
    responses     TEXT,    -- such a hash for each response on that day to a reply that was not applied
    reminded_at   INTEGER, -- time of the last reminder text
    PRIMARY KEY (cadre)
) STRICT, WITHOUT ROWID;

-- The number of alerts per day, rule and place, by which storms are detected.
CREATE TABLE alert_count (
    day      INTEGER NOT NULL,
    rule     TEXT NOT NULL, -- rule name, or * for all
    place    TEXT NOT NULL, -- area code, or * for all
    n        INTEGER,
    held     INTEGER,       -- alerts that a storm holds back
    released INTEGER,       -- flag: a person has confirmed these alerts
    PRIMARY KEY (day, rule, place)
) STRICT, WITHOUT ROWID;

-- An unusual flood of alerts, which is held until it has drained or a person releases it.
CREATE TABLE storm (
    number    INTEGER NOT NULL,
    at        INTEGER,
    ended     INTEGER,
    rule      TEXT,    -- NULL for a storm over all rules
    by        ANY,     -- the person who released it
    reason    ANY,
    usual     INTEGER, -- alerts on a usual day
    bound     INTEGER, -- alerts that would have been sent without review
    held      INTEGER, -- cases held
    state     TEXT,
    drain_at  INTEGER, -- time at which its next cases leave
    PRIMARY KEY (number)
) STRICT, WITHOUT ROWID;

-- ---- Messages and replies -----------------------------------------------------------------------

-- The outbox and its history: one text to one recipient through one gateway. The engine loads
-- `course`, `case_stage`, `lost` and `channel_until` to follow unconfirmed messages.
CREATE TABLE message (
    id            INTEGER PRIMARY KEY,       -- (seq << 20) + n for the message "seq-n"
    number        INTEGER REFERENCES cases(number), -- the first case that it is about, or NULL
    kind          TEXT NOT NULL,             -- such as alert, rise or withdrawn
    gateway       TEXT NOT NULL,
    receiver      ANY /* own rule */ NOT NULL, -- pseudonym of a phone; empty for a webhook
    body          ANY /* own rule */ NOT NULL, -- text, or a webhook's JSON; "~N" once redacted
    created       INTEGER NOT NULL,
    expires       INTEGER NOT NULL,
    -- 0 pending, 1 sending, 2 final
    state         INTEGER NOT NULL DEFAULT 0 CHECK (state IN (0, 1, 2)),
    attempts      INTEGER NOT NULL DEFAULT 0,
    next_at       INTEGER NOT NULL,          -- time of the next attempt, or end of the lease
    detail        ANY NOT NULL DEFAULT '',   -- latest text from the gateway or a delivery report
    status        TEXT,                      -- delivery status; NULL if there is none yet
    status_at     INTEGER,                   -- time of that status
    course        TEXT,                      -- under_way, finished or dead (a dead letter)
    case_stage    TEXT, -- state of its case at creation: unanswered, answered or ended
    lost          TEXT,                      -- the delivery status with which it failed
    channel_until INTEGER,                   -- time at which this channel is given up
    rank          INTEGER NOT NULL DEFAULT 1 -- 0 urgent, 1 alert, 2 reminder
) STRICT;
CREATE INDEX message_case ON message(number) WHERE number IS NOT NULL;
CREATE INDEX message_status ON message(status) WHERE status IS NOT NULL;
CREATE INDEX message_waiting ON message(id) WHERE state <> 2;

-- The engine's index of sent messages, which links delivery reports to cases and phones. A message
-- about several cases has one row for each.
CREATE TABLE sent (
    message  INTEGER NOT NULL, -- refers to `message`
    n        INTEGER NOT NULL, -- order of the rows of one message
    number   INTEGER,          -- case number, or NULL
    phone    TEXT,
    day      INTEGER,
    rank     INTEGER,          -- how far its delivery status has advanced; 0 if not yet sent
    segments INTEGER,          -- bit set of the SMS segments that have arrived
    needs_number INTEGER,      -- flag: a reply to it must say which case it means
    is_answered INTEGER,       -- flag: the receiver has since replied about this case
    lost_at  INTEGER,          -- when it was lost on its last channel; 0 if it is not lost
    PRIMARY KEY (message, n)
) STRICT, WITHOUT ROWID;

-- A gateway's own id for a message. A delivery report can arrive before the gateway's response has
-- linked that id to a message; the report then waits here.
CREATE TABLE message_ref (
    name     TEXT NOT NULL, -- the gateway's id
    message  INTEGER,       -- refers to `message`; 0 if not known yet
    day      INTEGER,
    segments INTEGER,       -- bit set of the segments reported meanwhile
    status   TEXT,          -- delivery status reported meanwhile
    detail   ANY,
    PRIMARY KEY (name)
) STRICT, WITHOUT ROWID;

-- The gateways that a person has paused, with the time and the reason.
CREATE TABLE gateway_pause (
    gateway TEXT NOT NULL,
    since   INTEGER,
    PRIMARY KEY (gateway)
) STRICT, WITHOUT ROWID;

-- The reachability of cadres' phone numbers.
CREATE TABLE phone (
    phone     TEXT NOT NULL,
    since     INTEGER, -- time of the first of the consecutive failures; 0 if none
    failures  INTEGER, -- consecutive delivery failures
    detail    ANY,     -- the carrier's code for the latest failure
    delivered INTEGER, -- time of the latest delivery; 0 if never
    answered  INTEGER, -- time of the latest reply; 0 if never
    PRIMARY KEY (phone)
) STRICT, WITHOUT ROWID;

-- Proposals and reports that wait for a person, and those that ended within the last month.
CREATE TABLE review_item (
    number         INTEGER NOT NULL,
    kind           TEXT,
    state          TEXT,
    key            INTEGER, -- a hash by which the kind finds the item again
    count          INTEGER, -- how many rows or families it is about
    revision       INTEGER,
    area           TEXT,
    household      TEXT,
    at             INTEGER,
    decided        INTEGER,
    author         TEXT,    -- an account; for a person, also the cadre and the phone's pseudonym
    author_cadre   TEXT,
    author_phone   TEXT,
    approver       TEXT,    -- the first of two, if the author is not a person
    approver_cadre TEXT,
    approver_phone TEXT,
    decider        TEXT,
    decider_cadre  TEXT,
    decider_phone  TEXT,
    against        TEXT,    -- the cadre to whose decision it objects
    details        ANY,     -- the kind's own JSON object
    text           ANY,     -- what the author wrote
    answer         ANY,     -- what the decider wrote
    PRIMARY KEY (number)
) STRICT, WITHOUT ROWID;

-- The rows of a review item that reports what one account has changed.
CREATE TABLE reported_change (
    item     INTEGER NOT NULL,
    position INTEGER NOT NULL,
    subject  TEXT, -- household/ID or area/CODE; NULL for the whole county
    cadre    TEXT, -- who has gained a phone or post by it
    phone    TEXT, -- the pseudonym of that cadre's phone
    what     ANY,
    PRIMARY KEY (item, position)
) STRICT, WITHOUT ROWID;

-- The last reminder of review items that each person got.
CREATE TABLE review_reminder (
    cadre   TEXT NOT NULL,
    day     INTEGER,
    ignored INTEGER, -- how many reminders in a row had changed nothing
    count   INTEGER, -- how many items were waiting
    oldest  INTEGER, -- when the oldest of them arrived
    PRIMARY KEY (cadre)
) STRICT, WITHOUT ROWID;

-- Families' own applications for help.
CREATE TABLE application (
    number      INTEGER NOT NULL,
    event_key   INTEGER, -- hash of the id of its event; 0 if it came by SMS
    at          INTEGER,
    village     TEXT,
    name        ANY,     -- pseudonym
    phone       ANY,     -- pseudonym, or empty
    kind        ANY,     -- the kind of hardship
    text        ANY,
    proxy       INTEGER, -- somebody applied on the family's behalf
    has_code    INTEGER, -- the budget allowed a code
    verified    INTEGER, -- the code was entered
    state       TEXT,    -- unconfirmed, waiting, accepted, closed, dismissed, expired or contact
    name_known  INTEGER, -- the name matched one household or several
    household   TEXT,    -- until it is accepted, the one that the name matched
    case_number INTEGER,
    phone_owner TEXT,    -- what the visit found: unchecked, family or other
    result      TEXT,
    reason      ANY,
    decided_by  TEXT,    -- the cadre who gave the result
    result_due  INTEGER, -- the result has yet to be sent
    answered    INTEGER, -- the phone has had a message about a result
    PRIMARY KEY (number)
) STRICT, WITHOUT ROWID;
