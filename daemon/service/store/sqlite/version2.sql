-- version2.sql - the migration from the database of release 1.0 (schema.sql) to that of 2.0. A new
-- database is made by running all migrations.

-- A person's texts are bundled, and no longer limited by the month.
ALTER TABLE receiver DROP COLUMN month;
ALTER TABLE receiver DROP COLUMN in_month;
ALTER TABLE receiver DROP COLUMN digests;
ALTER TABLE receiver DROP COLUMN had_questions;
ALTER TABLE receiver ADD COLUMN reminded_at INTEGER; -- time of the last reminder text
UPDATE receiver SET reminded_at = 0;

-- An alert follows changes of staff, and no request for a step takes its place.
ALTER TABLE notice ADD COLUMN has_alert INTEGER;   -- flag: got the latest alert, or is due to get it
ALTER TABLE notice ADD COLUMN has_request INTEGER; -- flag: a request for a step follows this notice
UPDATE notice SET has_alert = 1, has_request = 0;

-- Officers are texted about emergencies that cannot become alerts.
ALTER TABLE county ADD COLUMN emergencies_at INTEGER;    -- when the next such text is due
ALTER TABLE county ADD COLUMN emergencies_after INTEGER; -- it covers the review items after this one
UPDATE county SET emergencies_after = 0;

-- The county is notified of a subscription that fails, and sees each feed's open refusals.
ALTER TABLE feed ADD COLUMN disconnected INTEGER; -- a subscription has been failing for an hour
UPDATE feed SET disconnected = 0;
CREATE INDEX rejected_open ON rejected(feed) WHERE ended = 0;

-- The times of a case's first alert (struct sw_first_alert), each 0 until it is known.
ALTER TABLE cases ADD COLUMN first_raised INTEGER;
ALTER TABLE cases ADD COLUMN first_accepted INTEGER;
ALTER TABLE cases ADD COLUMN first_delivered INTEGER;
ALTER TABLE cases ADD COLUMN first_level TEXT;
UPDATE cases SET first_raised = 0, first_accepted = 0, first_delivered = 0, first_level = 'none';

-- The visit budget no longer holds alerts, so those in the backlog leave now. Only the cases of
-- go-live stay: they joined it in its first ten minutes, and no alert was sent before it began.
UPDATE notice SET waits = 'turn', holder = NULL
WHERE waits = 'storm' AND EXISTS (
    SELECT 1 FROM storm s, cases c
    WHERE s.number = notice.holder + 1 AND s.rule = '*backlog' AND c.number = notice.number
        AND (c.visit_wanted > s.at + 600000000
            OR s.at > (SELECT min(sent) FROM notice WHERE sent > 0)));
-- Their cadres may have changed while they waited.
UPDATE county SET handover_at = (SELECT max(since) FROM notice)
WHERE EXISTS (SELECT 1 FROM notice WHERE waits = 'turn');
DROP TABLE visit_count;
ALTER TABLE cases DROP COLUMN visit_wanted;

-- A retraction corrects cases forwards, and needs no copies of them.
DROP TABLE case_checkpoint;
ALTER TABLE cases ADD COLUMN news_at INTEGER;        -- when the case last had news
ALTER TABLE cases ADD COLUMN cost_event INTEGER;     -- the event's key, if that was only one cost
ALTER TABLE cases ADD COLUMN known_score REAL;       -- the score before that cost
UPDATE cases SET news_at = 0, cost_event = 0, known_score = 0;

ALTER TABLE cases ADD COLUMN need_at INTEGER;  -- when a visit last found need
ALTER TABLE cases ADD COLUMN help_due INTEGER; -- the deadline that a measure has met
UPDATE cases SET need_at = 0, help_due = 0;

-- The rest of the backlog is a storm, and each storm drains by its own timer.
UPDATE storm SET rule = '*go-live' WHERE rule = '*backlog';
ALTER TABLE storm ADD COLUMN drain_at INTEGER; -- time at which its next cases leave
UPDATE storm SET drain_at = at;
ALTER TABLE county DROP COLUMN storm_review;
ALTER TABLE county DROP COLUMN storms_reviewed;
ALTER TABLE county DROP COLUMN review_part;

-- An unsent text about a storm refers to it, so that it can be worded when it is sent.
UPDATE notice SET holder = (
    SELECT max(number) - 1 FROM storm WHERE at <= notice.since AND rule IS NOT '*go-live')
WHERE notice = 'storm';
DELETE FROM notice WHERE notice IN ('backlog', 'long_wait') OR (notice = 'storm' AND holder IS NULL);

-- What people owe on a case (engine/cases/duties.h). Its deadline is computed from these rows.
CREATE TABLE duty (
    number      INTEGER NOT NULL,
    kind        TEXT NOT NULL, -- step, or the visit for a yellow, orange or red alert
    level       TEXT,          -- the level whose time and reminders apply
    raised      INTEGER,       -- time at which the duty arose
    since       INTEGER,       -- time from which it counts, or 0 while its notice is held
    pace        TEXT,          -- unit of the next two: days, or microseconds of wall or work time
    allowed     INTEGER,       -- 0 if there is no limit
    paused      INTEGER,       -- what past pauses have added
    stages_done INTEGER,       -- percentage up to which reminders have been sent
    is_announced INTEGER,      -- flag: an alert has asked for the visit
    PRIMARY KEY (number, kind)
) STRICT, WITHOUT ROWID;

-- A running deadline becomes a duty in clock time, which ends at the same instant. It is taken to
-- have had at least a day, because reminders come at fractions of that time.
UPDATE cases SET deadline = 0, clock_paused = 0, late = 0 WHERE clock_runs = 0 OR state = 'closed';
UPDATE cases SET clock_began = deadline - 86400000000
WHERE deadline > 0 AND (deadline - clock_began < 86400000000 OR (level = 'red' AND verdict = ''));
INSERT INTO duty
SELECT number,
    CASE WHEN new_alert = 0 AND state NOT IN ('open', 'acknowledged', 'unreached', 'passed_up')
        THEN 'step' WHEN level IN ('orange', 'red') THEN level ELSE 'yellow' END,
    level, clock_began,
    CASE WHEN clock_paused > 0 AND clock_until IS NULL THEN 0 ELSE clock_began END,
    'wall', CASE WHEN deadline > 0 THEN deadline - clock_began ELSE 0 END, 0, stages_done, 0
FROM cases WHERE state <> 'closed' AND origin <> 'routine' AND clock_began > 0;
-- A public notice runs beside a new alert. Any other step begins after the visit, as in 1.0.
INSERT INTO duty
SELECT number, 'step', level, posted_at, posted_at, 'wall', posted_until - posted_at, 0, 0, 0
FROM cases WHERE new_alert = 1 AND notice_ends IS NOT NULL AND state IN ('notice', 'exit_notice');
UPDATE cases SET deadline = 0, clock_paused = 0 WHERE clock_paused > 0 AND clock_until IS NULL;
UPDATE cases SET clock_until = 0 WHERE clock_paused = 0;
ALTER TABLE cases DROP COLUMN clock_began;
ALTER TABLE cases DROP COLUMN clock_spent;
ALTER TABLE cases DROP COLUMN clock_runs;
ALTER TABLE cases DROP COLUMN clock_pace;
ALTER TABLE cases DROP COLUMN stages_done;
ALTER TABLE cases DROP COLUMN new_alert;
-- One account's reversal of an event yet to arrive is now held instead. What it pins stays pinned.
UPDATE edit SET kind = 'other', record = 0 WHERE kind IN ('ahead', 'paired');
