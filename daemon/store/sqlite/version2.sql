-- version2.sql - the migration from the database of release 1.0 (schema.sql) to that of 2.0. A new
-- database is made by running both files.

-- A person's texts are bundled, and no longer limited by the month.
ALTER TABLE receiver DROP COLUMN month;
ALTER TABLE receiver DROP COLUMN in_month;
ALTER TABLE receiver DROP COLUMN digests;
ALTER TABLE receiver DROP COLUMN had_questions;
ALTER TABLE receiver ADD COLUMN reminded_at INTEGER; -- time of the last reminder text
UPDATE receiver SET reminded_at = 0;

-- Officers are texted about emergencies that cannot become alerts.
ALTER TABLE county ADD COLUMN emergencies_at INTEGER;    -- when the next such text is due
ALTER TABLE county ADD COLUMN emergencies_after INTEGER; -- it covers the review items after this one
UPDATE county SET emergencies_after = 0;

-- The times of a case's first alert (struct sw_first_alert), each 0 until it is known.
ALTER TABLE cases ADD COLUMN first_raised INTEGER;
ALTER TABLE cases ADD COLUMN first_accepted INTEGER;
ALTER TABLE cases ADD COLUMN first_delivered INTEGER;
ALTER TABLE cases ADD COLUMN first_level TEXT;
UPDATE cases SET first_raised = 0, first_accepted = 0, first_delivered = 0, first_level = 'none';
