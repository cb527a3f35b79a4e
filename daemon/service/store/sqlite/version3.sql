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

-- Unread replies are one kind of review item, and an unconfirmed lead is a report. The keys are
-- those of engine/replies/replies.h.
UPDATE review_item SET kind = 'report', key = 2 WHERE kind = 'lead';
UPDATE review_item SET kind = 'unread', key = 3 WHERE kind IN ('unclear', 'refused');
UPDATE review_item SET kind = 'unread', key = 4 WHERE kind = 'stranger';
