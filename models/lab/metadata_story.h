#pragma once
// The metadata log as sentences: "Broker 2 became the leader of orders-1". Records that say the same about many
// partitions at once are folded into one event. Every record belongs to at least one event. Pure.

#include "models/base/summary.h"

#include <QHash>
#include <QSet>
#include <functional>

namespace models::lab {

class MetadataFields;

/// As the lab's call "metadata-log" lists it.
struct MetadataRecord {
    qint64 offset = 0;
    qint64 atMs = 0;
    QString type; ///< "TopicRecord", "Control" or "Unknown"
    QString text;
};

struct MetadataEvent {
    using Wording = std::function<QString(const MetadataEvent&)>;
    qint64 number = 0; ///< It counts the events in their order.
    Wording wording;
    bool isTrouble = false;
    QList<MetadataRecord> records = {}; ///< At least one.
    QStringList partitions = {};        ///< "orders-1"
    QString topic = {};                 ///< Empty unless all partitions belong to it.

    /// It is worded when it is asked for, so that an export is English.
    [[nodiscard]] QString sentence() const { return wording(*this); }
    /// Whether each word occurs in the sentence, a partition's name or a record's type.
    [[nodiscard]] bool matches(const QStringList& words) const;
    /// An event only ever changes by getting more records.
    bool operator==(const MetadataEvent& other) const {
        return number == other.number && records.size() == other.records.size();
    }
};

class MetadataStory {
public:
    /// The oldest events are dropped when there are more records than this.
    static constexpr qsizetype kRecordsMax = 20'000;

    /// Names a topic whose own record may no longer be in the log.
    void nameTopic(const QString& id, const QString& name) { m_topicNames.insert(id, name); }
    /// Records come in the order of their offsets.
    void add(const MetadataRecord& record);
    /// Oldest first.
    [[nodiscard]] const QList<MetadataEvent>& events() const { return m_events; }
    [[nodiscard]] Summary summary() const;

private:
    using Wording = MetadataEvent::Wording;
    void addEvent(const MetadataRecord& record, Wording wording, bool isTrouble = false);
    /// Adds the record to the open event with this key, or opens one.
    MetadataEvent& fold(const QString& key, const MetadataRecord& record, Wording wording, bool isTrouble = false);
    void closeFolds();
    void dropOldestEvents();
    /// These return false for a record that they do not word.
    bool addTopicRecord(const MetadataRecord& record, const MetadataFields& fields);
    bool addPartitionChange(const MetadataRecord& record, const MetadataFields& fields);
    bool addBrokerRecord(const MetadataRecord& record, const MetadataFields& fields);
    bool addAclRecord(const MetadataRecord& record, const MetadataFields& fields);
    [[nodiscard]] QString topicOf(const MetadataFields& fields) const;

    QList<MetadataEvent> m_events;
    qsizetype m_keptRecords = 0;
    QHash<QString, qsizetype> m_folds; ///< The positions of the events that may still get records.
    QSet<QString> m_foldedPartitions;  ///< A second change of one of them starts new events, to keep the order.
    QHash<QString, QString> m_topicNames;
    QHash<QString, QList<int>> m_inSync; ///< By topic ID and partition.
    QHash<QString, std::function<QString()>> m_acls;
    qint64 m_nextOffset = 0;
    qint64 m_lastMs = 0;
    bool m_hasGaps = false;
    qint64 m_elections = 0, m_leaderChanges = 0, m_fencings = 0;
};

} // namespace models::lab
