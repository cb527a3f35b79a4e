-- Computes a household's twelve-month burden after each of its costs, and writes those that reach
-- the shipped yellow_line. It is a part of the score of the shipped rules (see ../README.md).

CREATE TABLE household (
    id STRING PRIMARY KEY NOT ENFORCED,
    income DECIMAL(12, 2),
    since AS TIMESTAMP '1970-01-01 00:00:00.000',
    WATERMARK FOR since AS since
) WITH ('connector' = 'filesystem', 'path' = '../incomes.csv', 'format' = 'csv',
        'csv.null-literal' = '');

-- The file is sorted by recordedtime, so no event is late. All these times are in one zone.
CREATE TABLE event (
    type STRING,
    subject STRING,
    recordedtime STRING,
    data ROW<self_paid DECIMAL(12, 2), amount DECIMAL(12, 2), loss DECIMAL(12, 2)>,
    recorded AS CAST(REPLACE(LEFT(COALESCE(recordedtime, '1970-01-01T00:00:00'), 19), 'T', ' ')
                     AS TIMESTAMP(3)),
    WATERMARK FOR recorded AS recorded - INTERVAL '1' SECOND
) WITH ('connector' = 'filesystem', 'path' = 'events.jsonl', 'format' = 'json',
        'json.ignore-parse-errors' = 'true');

CREATE TABLE alert (household STRING, costs DECIMAL(14, 2))
WITH ('connector' = 'filesystem', 'path' = 'alerts', 'format' = 'csv',
      'csv.write-bigdecimal-in-scientific-notation' = 'false');

-- A person's id begins with the household's.
CREATE VIEW cost AS
SELECT SUBSTRING(SPLIT_INDEX(subject, '/', 1), 1, 17) AS id, recorded,
       CASE type WHEN 'medical.bill' THEN data.self_paid
                 WHEN 'medical.refund' THEN -data.amount
                 WHEN 'edu.fee' THEN data.self_paid
                 WHEN 'disaster.loss' THEN data.loss
                 WHEN 'farm.loss' THEN data.amount END AS amount
FROM event;

CREATE VIEW total AS
SELECT id, recorded, SUM(amount) OVER (
           PARTITION BY id ORDER BY recorded
           RANGE BETWEEN INTERVAL '365' DAY(3) PRECEDING AND CURRENT ROW) AS costs
FROM cost WHERE id IS NOT NULL AND amount IS NOT NULL;

-- The first condition follows from the second. It spares the join most rows.
INSERT INTO alert
SELECT total.id, costs
FROM total JOIN household FOR SYSTEM_TIME AS OF total.recorded ON household.id = total.id
WHERE costs >= 0.12 * 4000
  AND costs >= 0.12 * GREATEST(4000, income * 0.25 + LEAST(income * 0.6, 50000));
