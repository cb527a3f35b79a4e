-- version3.sql - the migration from the database of release 2.0 to that of 3.0.

-- A visit records that a merge brought it. Release 2.0 did not, so mark each visit that is above
-- the level of a case that has moved or has absorbed another.
ALTER TABLE duty ADD COLUMN is_from_merge INTEGER; -- flag: no retraction lowers this visit
UPDATE duty SET is_from_merge = 0;
UPDATE duty SET is_from_merge = 1
WHERE kind IN ('orange', 'red') AND EXISTS (
    SELECT 1 FROM cases c, step s
    WHERE c.number = duty.number AND c.level NOT IN (duty.level, 'red')
        AND s.number = c.number AND s.kind IN ('joined', 'moved'));

-- A family that a reply does not mention gets no vote.
ALTER TABLE notice DROP COLUMN rest_copes;

-- A notice's `knows` is 0 for nothing, 1 for only a question, and 2 for an alert. A notice records
-- its last message, so that it can be repeated if that is lost.
UPDATE notice SET knows = 2 WHERE knows = 1 AND only_asked = 0;
ALTER TABLE notice DROP COLUMN only_asked;
ALTER TABLE notice ADD COLUMN passed_guard INTEGER; -- flag: the storm guard has seen this news
ALTER TABLE notice ADD COLUMN message INTEGER;      -- the last message that carried it, or 0
ALTER TABLE notice ADD COLUMN losses INTEGER;       -- how many of its messages were lost in a row
UPDATE notice SET passed_guard = waited, message = 0, losses = 0;

-- No storm holds a red alert.
ALTER TABLE storm DROP COLUMN red;

-- Unread replies are one kind of review item, and an unconfirmed lead is a report. The keys are
-- those of engine/replies/replies.h.
UPDATE review_item SET kind = 'report', key = 2 WHERE kind = 'lead';
UPDATE review_item SET kind = 'unread', key = 3 WHERE kind IN ('unclear', 'refused');
UPDATE review_item SET kind = 'unread', key = 4 WHERE kind = 'stranger';

-- A subject records its last finding: the day, the level that it covers, and whether it was "wrong
-- record". A finding of release 2.0 covers the present level, and denies nothing.
ALTER TABLE subject ADD COLUMN found_on INTEGER;
ALTER TABLE subject ADD COLUMN found_level TEXT;
ALTER TABLE subject ADD COLUMN is_denied INTEGER;
UPDATE subject SET found_on = coping_since, is_denied = 0,
    found_level = CASE WHEN coping_since IS NULL THEN 'none' ELSE level END;
ALTER TABLE subject_journal ADD COLUMN found_on INTEGER;
ALTER TABLE subject_journal ADD COLUMN found_level TEXT;
ALTER TABLE subject_journal ADD COLUMN is_denied INTEGER;
UPDATE subject_journal SET found_on = coping_since, is_denied = 0,
    found_level = CASE WHEN coping_since IS NULL THEN 'none' ELSE level END;
ALTER TABLE shadow_subject ADD COLUMN found_on INTEGER;
ALTER TABLE shadow_subject ADD COLUMN found_level TEXT;
ALTER TABLE shadow_subject ADD COLUMN is_denied INTEGER;
UPDATE shadow_subject SET found_on = coping_since, is_denied = 0,
    found_level = CASE WHEN coping_since IS NULL THEN 'none' ELSE level END;
ALTER TABLE shadow_subject_journal ADD COLUMN found_on INTEGER;
ALTER TABLE shadow_subject_journal ADD COLUMN found_level TEXT;
ALTER TABLE shadow_subject_journal ADD COLUMN is_denied INTEGER;
UPDATE shadow_subject_journal SET found_on = coping_since, is_denied = 0,
    found_level = CASE WHEN coping_since IS NULL THEN 'none' ELSE level END;
UPDATE subject SET found_on = c.need_at / 86400000000 FROM cases c
WHERE c.subject = subject.id AND c.closed IS NULL AND c.need_at > 0 AND found_on IS NULL;
UPDATE subject_journal SET found_on = c.need_at / 86400000000 FROM cases c
WHERE c.subject = subject_journal.id AND c.closed IS NULL AND c.need_at > 0 AND found_on IS NULL;

-- A hit records the keys of its troubles, and how many records report them. The first evaluation
-- fills them in.
ALTER TABLE hit ADD COLUMN trouble1 INTEGER DEFAULT 0;
ALTER TABLE hit ADD COLUMN trouble2 INTEGER DEFAULT 0;
ALTER TABLE hit ADD COLUMN trouble3 INTEGER DEFAULT 0;
ALTER TABLE hit ADD COLUMN trouble4 INTEGER DEFAULT 0;
ALTER TABLE hit ADD COLUMN reports INTEGER DEFAULT 0;
ALTER TABLE hit_journal ADD COLUMN trouble1 INTEGER DEFAULT 0;
ALTER TABLE hit_journal ADD COLUMN trouble2 INTEGER DEFAULT 0;
ALTER TABLE hit_journal ADD COLUMN trouble3 INTEGER DEFAULT 0;
ALTER TABLE hit_journal ADD COLUMN trouble4 INTEGER DEFAULT 0;
ALTER TABLE hit_journal ADD COLUMN reports INTEGER DEFAULT 0;
ALTER TABLE shadow_hit ADD COLUMN trouble1 INTEGER DEFAULT 0;
ALTER TABLE shadow_hit ADD COLUMN trouble2 INTEGER DEFAULT 0;
ALTER TABLE shadow_hit ADD COLUMN trouble3 INTEGER DEFAULT 0;
ALTER TABLE shadow_hit ADD COLUMN trouble4 INTEGER DEFAULT 0;
ALTER TABLE shadow_hit ADD COLUMN reports INTEGER DEFAULT 0;
ALTER TABLE shadow_hit_journal ADD COLUMN trouble1 INTEGER DEFAULT 0;
ALTER TABLE shadow_hit_journal ADD COLUMN trouble2 INTEGER DEFAULT 0;
ALTER TABLE shadow_hit_journal ADD COLUMN trouble3 INTEGER DEFAULT 0;
ALTER TABLE shadow_hit_journal ADD COLUMN trouble4 INTEGER DEFAULT 0;
ALTER TABLE shadow_hit_journal ADD COLUMN reports INTEGER DEFAULT 0;

ALTER TABLE cases ADD COLUMN cause TEXT; -- the rule that texts and lists name

-- A case records that a cause has grown too old while its visit was owed. Release 2.0 did not, so
-- mark each open case that has no level left.
ALTER TABLE cases ADD COLUMN has_aged_cause INTEGER; -- flag: the end of other causes leaves it open
UPDATE cases SET has_aged_cause = CASE WHEN closed IS NULL AND level = 'none' THEN 1 ELSE 0 END;

-- A weekly sign of life replaces the monthly drill, and a lost connection is a review item.
ALTER TABLE county RENAME COLUMN drill TO alive;
ALTER TABLE feed DROP COLUMN disconnected;
