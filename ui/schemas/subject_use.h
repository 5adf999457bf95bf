#pragma once
// Finds out who uses one subject: the topics whose latest messages have its schemas, and the consumer groups that read
// them. Interface thread; the topics are read elsewhere.

#include "models/base/error.h"
#include "models/registry/schema_usage.h"

#include <QMap>
#include <QObject>

namespace models::session {
class ClusterSession;
}

namespace ui::schemas {

struct TopicUse {
    QString topic;
    std::optional<models::Result<models::registry::TopicSample>> sample = {}; ///< Empty until it has been read.
    QMap<int, qint64> counts = {};                                            ///< Of the versions that it has.
};

struct SubjectReaders {
    QMap<QString, QStringList> topicsByGroup = {};
    QStringList topics = {};
    bool isComplete = false; ///< The cluster has listed all of its groups.

    /// Sentences that name the groups. The flags say whether readers of each version may be harmed, and one is set.
    [[nodiscard]] QString describe(int earlier, bool harmsEarlier, int later, bool harmsLater) const;
    /// The sentence for a subject without known groups.
    [[nodiscard]] QString whyNoGroups() const;
    /// Sentences about what Samsa cannot see.
    [[nodiscard]] QString doubt() const;
};

class SubjectUse : public QObject {
    Q_OBJECT
public:
    SubjectUse(models::session::ClusterSession* session, QObject* parent);

    /// `topics` belong to the subject by their names or through other schemas. Topics that are named after one of them,
    /// such as its dead letters, are read too.
    void setTopics(const QStringList& topics);
    /// Reads the topics again.
    void refresh();
    /// The topics of setTopics(), and then the related ones in which one of `versions` was found.
    [[nodiscard]] QList<TopicUse> uses(const QList<models::registry::SchemaVersion>& versions) const;
    [[nodiscard]] SubjectReaders readersOf(const QList<TopicUse>& uses) const;
    /// Whether this topic has been or will be read. Only the first few of a subject are.
    [[nodiscard]] bool isSampled(const QString& topic) const { return m_sampled.contains(topic); }

signals:
    void changed();

private:
    void readNext();

    models::session::ClusterSession* m_session;
    QStringList m_topics, m_sampled;
    QHash<QString, models::Result<models::registry::TopicSample>> m_samples;
    bool m_isReading = false;
};

} // namespace ui::schemas
