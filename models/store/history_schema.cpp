// The schema of history.db: what was measured. It is a file of its own, with its own thread and size: what is written every few seconds shall not stand before
// the audit trail, and may be deleted. A step that was released never changes: a new one is added below it.
#include "models/store/database.h"

namespace models::store {

const QList<Migration>& historyMigrations() {
    static const QList<Migration> all{
        {1, R"sql(
            -- Which cluster stood behind a key when it was measured last: another one of the same name begins with an empty history.
            CREATE TABLE cluster (key TEXT PRIMARY KEY, cluster_id TEXT NOT NULL) STRICT;
            CREATE TABLE series (
                id INTEGER PRIMARY KEY, cluster TEXT NOT NULL, quantity TEXT NOT NULL, scope TEXT NOT NULL, entity TEXT NOT NULL,
                UNIQUE (cluster, quantity, scope, entity)
            ) STRICT;
            -- Level 0 is as measured, each next one is folded from the one below. A slot is the time divided by the level's step; what was not measured has no row.
            CREATE TABLE sample (
                series INTEGER NOT NULL, level INTEGER NOT NULL, slot INTEGER NOT NULL,
                low REAL NOT NULL, high REAL NOT NULL, total REAL NOT NULL, count INTEGER NOT NULL,
                PRIMARY KEY (series, level, slot)
            ) STRICT, WITHOUT ROWID;
            -- What happened. on_chart: charts carry it as a mark.
            CREATE TABLE event (
                id INTEGER PRIMARY KEY, cluster TEXT NOT NULL, time_ms INTEGER NOT NULL, kind TEXT NOT NULL, severity INTEGER NOT NULL, broker INTEGER NOT NULL,
                topic TEXT NOT NULL, group_id TEXT NOT NULL, title TEXT NOT NULL, detail TEXT NOT NULL, since_ms INTEGER NOT NULL, on_chart INTEGER NOT NULL
            ) STRICT;
            CREATE INDEX event_by_time ON event(cluster, time_ms);
            -- When the end of a partition's log stood at an offset that some group has not got past, for lag in time.
            CREATE TABLE log_end (
                cluster TEXT NOT NULL, topic TEXT NOT NULL, partition INTEGER NOT NULL, offset INTEGER NOT NULL, time_ms INTEGER NOT NULL, kept_ms INTEGER NOT NULL,
                PRIMARY KEY (cluster, topic, partition, offset)
            ) STRICT, WITHOUT ROWID;
        )sql"},
        // docs/developers/formats.md describes the blobs.
        // The rows of `sample` are converted, and then deleted, by models/series.
        {2, R"sql(
            -- Where the pieces of a series begin, and where they end without those in the journal.
            ALTER TABLE series ADD COLUMN start_ms INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE series ADD COLUMN end_ms INTEGER NOT NULL DEFAULT 0;
            UPDATE series SET
                start_ms = coalesce((SELECT min(slot) FROM sample WHERE series = id AND level = 4) * 3600000, 0),
                end_ms = coalesce((SELECT max(slot) FROM sample WHERE series = id AND level = 0) * 1000 + 1000,
                                  (SELECT max(slot) FROM sample WHERE series = id AND level = 1) * 10000 + 10000,
                                  (SELECT max(slot) FROM sample WHERE series = id AND level = 2) * 60000 + 60000,
                                  (SELECT max(slot) FROM sample WHERE series = id AND level = 3) * 900000 + 900000,
                                  (SELECT max(slot) FROM sample WHERE series = id AND level = 4) * 3600000 + 3600000, 0);
            UPDATE series SET start_ms = coalesce((SELECT min(slot) * 1000 FROM sample
                WHERE series = id AND level = 0 AND slot < start_ms / 1000 + 3600), start_ms);
            -- The newest pieces of all series of a cluster, in one row for each write.
            CREATE TABLE journal (
                id INTEGER PRIMARY KEY, cluster TEXT NOT NULL, start_ms INTEGER NOT NULL, end_ms INTEGER NOT NULL, data BLOB NOT NULL
            ) STRICT;
            -- Older pieces of a cluster that are thinned together. Tier 0 is as measured.
            CREATE TABLE block (
                id INTEGER PRIMARY KEY, cluster TEXT NOT NULL, tier INTEGER NOT NULL, start_ms INTEGER NOT NULL, end_ms INTEGER NOT NULL
            ) STRICT;
            -- The pieces of one series in one block. The ID is that of the block times 2^32, plus that of the series.
            CREATE TABLE chunk (id INTEGER PRIMARY KEY, data BLOB NOT NULL) STRICT;
            -- These two belong to models/timeline. The end of a problem is 0 while it is open.
            CREATE TABLE timeline (cluster TEXT PRIMARY KEY, saved_ms INTEGER NOT NULL, data BLOB NOT NULL) STRICT;
            CREATE TABLE problem (cluster TEXT NOT NULL, id INTEGER NOT NULL, end_ms INTEGER NOT NULL, data TEXT NOT NULL, PRIMARY KEY (cluster, id)) STRICT, WITHOUT ROWID;
            -- What models/past has read of a topic or a group. Kafka's ID of the cluster is the key, so that commands share it.
            CREATE TABLE past (
                cluster_id TEXT NOT NULL, kind TEXT NOT NULL, name TEXT NOT NULL, saved_ms INTEGER NOT NULL, data BLOB NOT NULL,
                PRIMARY KEY (cluster_id, kind, name)
            ) STRICT;
        )sql"},
        {3, R"sql(
            -- These two belong to models/inventory. A part is what was last seen of the topics, the ACLs, the quotas, or the settings of one topic or broker.
            CREATE TABLE inventory (cluster TEXT NOT NULL, part TEXT NOT NULL, seen_ms INTEGER NOT NULL, data BLOB NOT NULL, PRIMARY KEY (cluster, part)) STRICT;
            -- An ID is never given out again, because users name it to undo a change. Changes of one act are merged.
            CREATE TABLE cluster_change (
                id INTEGER PRIMARY KEY AUTOINCREMENT, cluster TEXT NOT NULL, act TEXT NOT NULL, to_ms INTEGER NOT NULL, data BLOB NOT NULL
            ) STRICT;
            CREATE INDEX cluster_change_by_time ON cluster_change(cluster, to_ms);
        )sql"},
    };
    return all;
}

} // namespace models::store
