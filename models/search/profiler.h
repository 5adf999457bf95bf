#pragma once
// What the committed messages of a topic are like, after masking. One worker calls run(), which blocks. Any thread may
// call stop().

#include "models/base/plain_table.h"
#include "models/operations/context.h"
#include "models/search/field_tally.h"
#include "models/search/time_histogram.h"
#include "models/serdes/decoder.h"

namespace models::search {

struct ProfileOrder {
    QString topic;
    qint64 sampleSize = 20'000; ///< It reads about so many of the newest offsets, or all of them for 0.
    serdes::Choice key = {}, value = {};
    QString field = {}; ///< It is counted even in a topic with too many fields.
};

struct Profile {
    qint64 messages = 0;
    qint64 offsets = 0; ///< Of the whole topic.
    bool isSample = false;
    bool isMasked = false;
    qint64 tombstones = 0;
    qint64 withheld = 0;   ///< Of the messages. Their fields are not counted.
    QStringList gaps = {}; ///< Clauses that say what could not be read or counted.
    TimeHistogram times = {};
    QMap<int, qint64> offsetsByPartition = {};
    QMap<qint64, qint64> sizes = {};    ///< Messages by the power of four that their key and value do not exceed.
    QMap<QString, qint64> formats = {}; ///< Values by their format and schema.
    QList<FieldCounts> fields = {};

    /// Says whether it read a sample or everything.
    [[nodiscard]] QString scopeText() const;
    [[nodiscard]] PlainTable fieldTable() const;                    ///< The key of a row is the field's path.
    [[nodiscard]] PlainTable valueTable(const QString& path) const; ///< The key of a row is the value's JSON.
    /// The formats, the sizes and the partitions, each with its share.
    [[nodiscard]] PlainTable shapeTable() const;
};

class Profiler {
public:
    explicit Profiler(ProfileOrder order);
    ~Profiler();
    Profiler(const Profiler&) = delete;
    Profiler& operator=(const Profiler&) = delete;

    Result<Profile> run(const operations::Context& context);
    void stop();

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace models::search
